// The data that the stages of `readPaste` pass on. Every `line` is a line of the user's file, counted from 1.

export interface SourceLine {
  readonly line: number;
  readonly text: string;
}

/** The kind of a bug report's section. Text under any other heading counts as `steps`. */
export type Section = 'steps' | 'expected' | 'actual' | 'version';

export function isResult(section: Section): boolean {
  return section === 'expected' || section === 'actual';
}

/** A result that the reporter's client printed. Cells are text, because a terminal shows no types. */
export type ReportedResult =
  | { readonly type: 'rows'; readonly rows: readonly (readonly string[])[]; readonly columns?: readonly string[] }
  /** The only value of a result, as the reporter typed it in a remark. */
  | { readonly type: 'value'; readonly text: string }
  /** The number of rows that a query returned. */
  | { readonly type: 'count'; readonly rows: number }
  | { readonly type: 'changed'; readonly rows: number }
  | { readonly type: 'error'; readonly code: number; readonly message?: string }
  | { readonly type: 'waits' };

export type Reported = ReportedResult & {
  readonly line: number;
  /** Whether it is under a heading such as "What did you see instead", and so shows the bug itself. */
  readonly isActual?: boolean;
  /** Whether the report shows it without a statement. Its step is then provisional, and the run decides. */
  readonly isLone?: boolean;
  /** The fingerprint of its statement, if the result is lone only because several steps have that text. */
  readonly quotes?: string;
};

export function hasResult({ reported }: Pick<Step, 'reported'>): boolean {
  return reported.some(({ type }) => type !== 'waits');
}

/** A range of lines, including both ends. */
export interface Span {
  readonly line: number;
  readonly until: number;
}

export interface Ignored extends Span {
  readonly reason: string;
}

/** A statement as it is written, before it has a session. */
export interface Statement {
  readonly line: number;
  readonly until: number;
  /** On one line, without its delimiter. */
  readonly sql: string;
  /** The session named in front of it, or by its table column. */
  readonly label?: string | undefined;
  /** Whether it follows a client's prompt, such as `mysql>`. */
  readonly hasPrompt?: boolean | undefined;
  /** The comment or remark at the end of its line, without the comment marker. */
  readonly remark: string;
  readonly step?: number | undefined;
}

export interface Prerequisite {
  readonly session: string;
  /** The start of the statement, in lower case. */
  readonly verb: string;
}

/** The common representation of all layouts. Tokens are in file order. */
export type Token = { readonly line: number } & (
  | ({ readonly type: 'statement' } & Statement)
  /** Names the session of the statements below it. */
  | {
      readonly type: 'heading';
      readonly session: string;
      readonly step?: number | undefined;
      readonly mayBeComment?: boolean;
      /** The whole line, unless the heading is a command or a table's column. */
      readonly text?: string;
      /** A statement that the heading says another session has run, as in "After session 1 commits, in session 2:". */
      readonly follows?: Prerequisite | undefined;
    }
  | { readonly type: 'step'; readonly step: number }
  | { readonly type: 'section'; readonly section: Section }
  /** A fenced block or a table starts or ends. */
  | { readonly type: 'boundary'; readonly kind: 'open' | 'close' | 'table' }
  /**
   * Text that is not SQL. A `remark` starts with `-- remark:`, or follows a statement. The lines of `skipped` text are
   * not copied into the schedule.
   */
  | {
      readonly type: 'text';
      readonly kind: 'comment' | 'prose' | 'shell' | 'remark' | 'skipped';
      readonly text: string;
    }
  /** Belongs to the last statement of `session`, or else to the last statement. */
  | { readonly type: 'output'; readonly result: ReportedResult; readonly session?: string | undefined }
  | ({ readonly type: 'ignored'; readonly mayBeResult?: boolean } & Ignored)
);

/** A statement with its session. */
export interface Step {
  readonly line: number;
  readonly until: number;
  /** The session's name, or `setup` for a statement above the first named session. */
  readonly session: string;
  readonly sql: string;
  readonly remark: string;
  /** The step number that the reporter gave it. */
  readonly step: number | undefined;
  readonly reported: readonly Reported[];
}

/** A step that may still turn out to repeat another one, or to have no session. */
export interface Candidate extends Step {
  readonly section: Section;
  /** The number of its block. Each fenced block, table, section and stretch of text between them is one block. */
  readonly block: number;
  /** Whether its own line, its column or a heading directly above it names its session. */
  readonly isNamed: boolean;
  /** Why the step's session is not known. The step is rejected with this message unless it is dropped as a repeat. */
  readonly doubt: string | undefined;
}

export interface Note {
  readonly line: number;
  readonly text: string;
}

/** A line that may state a result, but is not among the steps' `reported` results. */
export interface Uncompared extends Note {
  /** Whether it is client output, as opposed to prose or a remark. */
  readonly isOutput: boolean;
  readonly isActual: boolean;
}

/** How a pasted report was read. */
export interface Reading {
  /** The setup, then the sessions' statements, in the order in which they run. */
  readonly steps: readonly Step[];
  /** Comments and prose, which become comments of the schedule. */
  readonly comments: readonly Note[];
  readonly ignored: readonly Ignored[];
  /** The ignored lines between the first and the last step, each with the reason and the start of its text. */
  readonly unused: readonly Ignored[];
  readonly uncompared: readonly Uncompared[];
  /** The output that the reporter expected. It only shows which differences matter to the reporter. */
  readonly expected: readonly ReportedResult[];
  /** The line of prose or code below the last step that may describe a further step. */
  readonly furtherStep: number | undefined;
  /** The line that calls the statements concurrent, if no two of them overlap in the schedule. */
  readonly untriedRace: number | undefined;
  /** Rules that were applied and that the user should check. */
  readonly warnings: readonly Note[];
}

/** Whether a label names a session, and is not a keyword of the schedule syntax. */
export function isSession(name: string): boolean {
  return !['setup', 'finally', 'always', 'needs'].includes(name);
}
