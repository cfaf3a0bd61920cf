import type { Clock } from '@tikv-client/runtime';
import type { IsolationLevel, SessionEvent, SqlValue } from '@tikv-client/sql-session';
import type { Permission } from '../sandbox/permissions.js';

export interface RunScheduleOptions {
  /** An empty schema to work in. Default: one of its own, dropped in the end. */
  readonly database?: string | undefined;
  /** Of every session. Default: the server's. */
  readonly isolation?: IsolationLevel | undefined;
  /** Session variables, by name; lines may ask for them with `when name=value`. */
  readonly settings?: Readonly<Record<string, string | number>> | undefined;
  /** How long a statement may take. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly observe?: ((event: SessionEvent) => void) | undefined;
  readonly clock?: Clock | undefined;
  /** What the schedule may change outside its own schemas. Default: nothing. */
  readonly allow?: readonly Permission[] | undefined;
  /** Called for each check that holds, also in a run that fails later. */
  readonly onCheck?: (() => void) | undefined;
  /** Called for each warning, also in a run that fails later. */
  readonly onWarning?: ((warning: ScheduleWarning) => void) | undefined;
  /** Receives each statement that the run will undo a change with, for a caller that may abandon the run. */
  readonly onUndo?: ((statement: string) => void) | undefined;
  /** Called for each clean-up step that fails. Such a failure never rejects the run. */
  readonly onCleanupFailure?: ((failure: string) => void) | undefined;
}

/** A reason to doubt that a line tests what it says. */
export interface ScheduleWarning {
  readonly line: number;
  readonly message: string;
}

/** What a schedule did: its lines with the answers that came, in the language itself. */
export interface ScheduleRun {
  readonly title: string;
  readonly text: string;
  /** How many were compared. */
  readonly answers: number;
  /** Answers that came where none was written, in the order in which they came. */
  readonly found: readonly FoundAnswer[];
  /** What names in the schedule stand for. */
  readonly values: ReadonlyMap<string, SqlValue>;
  readonly warnings?: readonly ScheduleWarning[] | undefined;
  /** The clean-up steps that failed, one line each. */
  readonly cleanupFailures?: readonly string[] | undefined;
}

/** An answer to be written into the text of a schedule. */
export interface FoundAnswer {
  /** The line after which it belongs. */
  readonly line: number;
  readonly text: string;
  /** It answers what waited: a line of its own, which begins with its session. */
  readonly late: boolean;
}

/** A statement as it was sent, and the name of its connection. */
export interface SentStatement {
  readonly session: string;
  readonly statement: string;
}

/** A server answered otherwise than a schedule says. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
  readonly line: number;
  readonly expected: string;
  readonly actual: string;
  /** How the server explained a refusal that nobody expected; else empty. */
  readonly explanation: string;
  /** What came until then where no answer was written. */
  readonly found: readonly FoundAnswer[];
  /** The failed line, without its expectation. */
  readonly text?: string | undefined;
  readonly sent?: SentStatement | undefined;

  constructor(
    title: string,
    { number, text }: { number: number; text: string },
    expected: string,
    actual: string,
    {
      so,
      found = [],
      explanation = '',
      sent,
    }: { so: string; found?: readonly FoundAnswer[]; explanation?: string; sent?: SentStatement | undefined },
  ) {
    super(
      `${title === '' ? 'schedule' : title}\nline ${number}: ${text}\n  expected: ${expected}\n  answered: ${actual}${explanation}\nso far:\n${so}`,
    );
    this.line = number;
    this.expected = expected;
    this.actual = actual;
    this.explanation = explanation;
    this.found = found;
    this.text = text;
    this.sent = sent;
  }
}
