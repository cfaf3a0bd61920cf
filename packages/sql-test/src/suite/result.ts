/** The outcome of a test. */
export type Outcome = 'passed' | 'failed' | 'skipped';

/** The result of one test, as JSON-serializable data. Times within it are milliseconds since `startedAt`. */
export interface TestResult {
  /** The test's id. */
  readonly id: string;
  /** The suite that the test belongs to. */
  readonly suite: string;
  /** The test's title. */
  readonly title: string;
  /** The test's tags. */
  readonly tags: readonly string[];
  /** Whether the test passed, failed or was skipped. */
  readonly outcome: Outcome;
  /** The reason for a skip, or the first failure's message. */
  readonly reason?: string | undefined;
  /** The details of the failure, if the test failed. */
  readonly failure?: TestFailure | undefined;
  /** The number of assertions that passed. A test without any fails. */
  readonly assertions: number;
  /** The intended and actual row counts, if the run was scaled down. */
  readonly belowNominalSize?: { readonly nominalRows: number; readonly rows: number } | undefined;
  /** The steps, in the order in which they started. */
  readonly steps: readonly StepResult[];
  /** The test's notes, such as measurements, one line each. */
  readonly notes: readonly string[];
  /** Reasons to doubt the outcome, one line each, such as an expectation that this server cannot verify. */
  readonly warnings?: readonly string[] | undefined;
  /** Clean-up steps that failed, one line each. They leave something on the server, but do not change the outcome. */
  readonly cleanupFailures?: readonly string[] | undefined;
  /** What a search through the orders of a schedule covered and found. */
  readonly orders?: OrdersResult | undefined;
  /** The statements that its sessions sent, in order. */
  readonly statements: readonly StatementRecord[];
  /** The number of further statements that were not retained. */
  readonly statementsLeftOut: number;
  /** The last part of what the test printed, if it is a Python plugin. */
  readonly output?: string | undefined;
  /** The seed that reproduces the test's random numbers. */
  readonly seed: string;
  /** The start time, in milliseconds since the Unix epoch. */
  readonly startedAt: number;
  /** The duration in milliseconds, including teardown. */
  readonly durationMs: number;
}

/** The details of a failed test. */
export interface TestFailure {
  /**
   * The kind of failure. `assertion`: a result was wrong. `error`: something threw. `timeout`: the test took too long.
   * `crash`: its process exited. `teardown` occurs only in older result files: see `TestResult.cleanupFailures`.
   */
  readonly kind: 'assertion' | 'error' | 'timeout' | 'crash' | 'teardown';
  /** The error message. */
  readonly message: string;
  /** The time of the failure, if known. Teardown comes after it. */
  readonly atMs?: number | undefined;
  /** The titles of the steps in progress, outermost first. */
  readonly steps: readonly string[];
  /** The expected value of an assertion, as text. */
  readonly expected?: string | undefined;
  /** The actual value of an assertion, as text. */
  readonly actual?: string | undefined;
  /** The stack trace of an error. */
  readonly stack?: string | undefined;
  /** The failing `file:line` in the user's code, if any. */
  readonly place?: string | undefined;
  /** The failed line of a schedule (a multi-session test in text form) or a Python plugin. */
  readonly source?: SourceLine | undefined;
  /** The index of the failed statement in `TestResult.statements`, if it is known. */
  readonly statement?: number | undefined;
}

/** A line of a schedule or plugin. */
export interface SourceLine {
  /** The file's path, if the text came from a file. */
  readonly file?: string | undefined;
  /** The line number, starting at 1. */
  readonly line: number;
  /** The text of the line. */
  readonly text: string;
}

/** The result of one `t.step`. */
export interface StepResult {
  /** The step's title. */
  readonly title: string;
  /** The nesting depth: 0 for a top-level step. */
  readonly depth: number;
  /** Whether the step passed. A step that never finished has failed. */
  readonly outcome: 'passed' | 'failed';
  /** The start time, in milliseconds since the test started. */
  readonly startedMs: number;
  /** The duration in milliseconds. */
  readonly durationMs: number;
}

/** One statement that a test sent, with its result. */
export interface StatementRecord {
  /** The session's name. */
  readonly session: string;
  /** The SQL text, truncated if it is long. */
  readonly statement: string;
  /** The start time, in milliseconds since the test started. */
  readonly startedMs: number;
  /** The latency in milliseconds. Undefined if the test finished before the response arrived. */
  readonly durationMs?: number | undefined;
  /** The number of rows returned, if there was a result set. */
  readonly rows?: number | undefined;
  /** The number of rows changed. */
  readonly affectedRows?: number | undefined;
  /** The error number, if the statement failed with a SqlError. */
  readonly errno?: number | undefined;
  /** The error message, if the statement failed. */
  readonly error?: string | undefined;
  /**
   * The result in schedule syntax, truncated if it is long: `(1, 'a'), (2, 'b')`, `1 changed`, `waits, then error
   * 1213`.
   */
  readonly answer?: string | undefined;
  /** A hash of the whole result. Equal results have equal fingerprints in every run and on every server. */
  readonly fingerprint?: string | undefined;
}

/** The result of running a schedule's sessions in every order, on one server or on two. */
export interface OrdersResult {
  /** The result in one sentence, such as `the same in all 70 orders`. */
  readonly summary: string;
  /** The number of orders that keep each session's sequence, in decimal. Lock waits make some of them impossible. */
  readonly upperBound: string;
  /** The number of orders tried. */
  readonly tried: number;
  /** Whether every possible order was tried. */
  readonly isExhaustive: boolean;
  /** The names of the two servers, if two were compared. */
  readonly servers?: readonly [string, string] | undefined;
  /** The sessions' lines that were taken as preparation, and ran first in every order. */
  readonly preparation?: readonly string[] | undefined;
  /** For generated schedules: the features and isolation levels that were not used, each with the reason. */
  readonly leftOut?: readonly string[] | undefined;
  /** The groups of orders in which the servers did not agree: crashes and hangs, then differences by `category`. */
  readonly groups?: readonly OrderGroup[] | undefined;
}

/** The orders in which two servers first disagree at the same step, and in the same way, or one server fails a check. */
export interface OrderGroup {
  /**
   * `differs`: each server repeated its own result. `varies`: a server's result changed between runs. `unconfirmed`: a
   * statement stayed pending on one server only, but no lock view reported a wait, so it may just be slow. `crash`: a
   * server dropped all connections. `hang`: it did not finish the order in time. `wrong`: a single server failed a
   * check of `fuzzServer`.
   */
  readonly verdict: 'differs' | 'varies' | 'unconfirmed' | 'crash' | 'hang' | 'wrong';
  /** For `differs`: whether the servers differ in rows, in an error, or in a lock wait. */
  readonly category?: 'data' | 'error' | 'wait' | undefined;
  /** For generated schedules: what the group's differences have in common. It does not depend on the seed. */
  readonly signature?: string | undefined;
  /** The step, such as `B: UPDATE t SET v = 2`. */
  readonly step: string;
  /** The number of orders in the group. */
  readonly orders: number;
  /**
   * One order of the group, up to that step, with the result on each server. For `wrong`, the second result is the
   * expected one. For `differs` and `wrong`, the order has been shrunk.
   */
  readonly example: readonly { readonly step: string; readonly results: readonly [string, string] }[];
  /**
   * The example as a schedule. For `differs`, it expects the first server's results, and has been replayed. For `wrong`,
   * it expects consistent results.
   */
  readonly schedule?: string | undefined;
  /**
   * On one server, further findings that may have the same cause. For `wrong`, they fail the same check, and need
   * this group's features and more. For `crash`, they are the other schedules that were in flight.
   */
  readonly variants?: readonly OrderGroup[] | undefined;
  /** The file to which the schedule was written. */
  readonly file?: string | undefined;
}
