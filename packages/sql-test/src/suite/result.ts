export type Outcome = 'passed' | 'failed' | 'skipped';

/** What became of one test: plain data, ready for JSON. Times are milliseconds since `startedAt`. */
export interface TestResult {
  readonly id: string;
  readonly suite: string;
  readonly title: string;
  readonly tags: readonly string[];
  readonly outcome: Outcome;
  /** One line: why it was skipped, or what failed first. */
  readonly reason?: string | undefined;
  readonly failure?: TestFailure | undefined;
  /** How many were made and held. A test that makes none has failed. */
  readonly assertions: number;
  /** Set when it ran with fewer rows than it is meant for. */
  readonly belowNominalSize?: { readonly nominalRows: number; readonly rows: number } | undefined;
  readonly steps: readonly StepResult[];
  /** What the test measured or wants to be known, a line each. */
  readonly notes: readonly string[];
  /** Reasons to doubt the outcome, one line each, such as an expectation that this server cannot verify. */
  readonly warnings?: readonly string[] | undefined;
  /** Clean-up steps that failed, one line each. They leave something on the server, but do not change the outcome. */
  readonly cleanupFailures?: readonly string[] | undefined;
  /** What its sessions asked, in the order of asking. */
  readonly statements: readonly StatementRecord[];
  /** How many more there were than are kept. */
  readonly statementsLeftOut: number;
  /** What a plugin printed, its last part. */
  readonly output?: string | undefined;
  /** Gives the test the same random numbers again. */
  readonly seed: string;
  /** Since the Unix epoch. */
  readonly startedAt: number;
  readonly durationMs: number;
}

export interface TestFailure {
  /**
   * `assertion`: an answer was wrong. `error`: something threw. `timeout`: it took too long. `crash`: its process ended under it.
   * `teardown` occurs only in older result files: see `TestResult.cleanupFailures`.
   */
  readonly kind: 'assertion' | 'error' | 'timeout' | 'crash' | 'teardown';
  readonly message: string;
  /** When, where that is known: undoing what the test did comes after it. */
  readonly atMs?: number | undefined;
  /** Titles of the steps that were under way, outermost first. */
  readonly steps: readonly string[];
  /** As text, for assertions. */
  readonly expected?: string | undefined;
  readonly actual?: string | undefined;
  readonly stack?: string | undefined;
  /** The line of the test's own file, where it has one. */
  readonly place?: string | undefined;
  /** The failed line of a schedule or plugin. */
  readonly source?: SourceLine | undefined;
  /** The index of the failed statement in `TestResult.statements`, if it is known. */
  readonly statement?: number | undefined;
}

export interface SourceLine {
  readonly file?: string | undefined;
  /** Counted from 1. */
  readonly line: number;
  readonly text: string;
}

export interface StepResult {
  readonly title: string;
  /** 0 for a step of the test itself, 1 for a step inside one. */
  readonly depth: number;
  readonly outcome: 'passed' | 'failed';
  readonly startedMs: number;
  readonly durationMs: number;
}

export interface StatementRecord {
  /** The session's name. */
  readonly session: string;
  /** Shortened when it is long. */
  readonly statement: string;
  readonly startedMs: number;
  /** Undefined when the test ended before the answer came. */
  readonly durationMs?: number | undefined;
  readonly rows?: number | undefined;
  readonly affectedRows?: number | undefined;
  readonly errno?: number | undefined;
  readonly error?: string | undefined;
  /** In the notation of schedules, shortened when it is long: `(1, 'a'), (2, 'b')`, `1 changed`, `waits, then error 1213`. */
  readonly answer?: string | undefined;
  /** Of the whole answer: equal in every run, and on every server, that answers the same. */
  readonly fingerprint?: string | undefined;
}
