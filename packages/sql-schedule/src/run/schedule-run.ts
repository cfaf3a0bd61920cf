import type { Clock } from '@tikv-client/runtime';
import type { IsolationLevel, SessionEvent, SqlValue } from '@tikv-client/sql-session';
import type { Permission } from '../sandbox/permissions.js';

/** Options of {@link runSchedule} and {@link recordSchedule}. */
export interface RunScheduleOptions {
  /** An existing empty schema to work in. Default: a temporary schema that is dropped afterwards. */
  readonly database?: string | undefined;
  /** The isolation level of every session. Default: the server's. */
  readonly isolation?: IsolationLevel | undefined;
  /** Session variables by name. Lines can depend on them with `when name=value`. */
  readonly settings?: Readonly<Record<string, string | number>> | undefined;
  /** The statement timeout in milliseconds. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** Cancels the run. */
  readonly signal?: AbortSignal | undefined;
  /** Called with every event of every session. */
  readonly observe?: ((event: SessionEvent) => void) | undefined;
  /** The clock for timeouts and schema names. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** The changes that the schedule may make outside its own schemas. Default: none. */
  readonly allow?: readonly Permission[] | undefined;
  /** Called for each check that holds, also in a run that fails later. */
  readonly onCheck?: (() => void) | undefined;
  /** Called when a line's statement ends, with the details that the schedule syntax leaves out. */
  readonly onResult?: ((details: ResultDetails) => void) | undefined;
  /** Called for each warning, also in a run that fails later. */
  readonly onWarning?: ((warning: ScheduleWarning) => void) | undefined;
  /**
   * Receives each statement that will drop a schema or restore a global variable, so that a caller that abandons the
   * run can still clean up. It does not receive the rollbacks of prepared XA transactions.
   */
  readonly onUndo?: ((statement: string) => void) | undefined;
  /** Called for each clean-up step that fails. Such a failure never rejects the run. */
  readonly onCleanupFailure?: ((failure: string) => void) | undefined;
}

/** The parts of a statement's result that a recorded schedule does not hold. */
export interface ResultDetails {
  /** The line number, starting at 1. */
  readonly line: number;
  /** The names of the columns. Empty if the statement returned no result set. */
  readonly columns: readonly string[];
  /** The server's error, if the statement failed. Its message has the schedule's names for temporary schemas. */
  readonly error?: { readonly code: number; readonly message: string } | undefined;
}

/** A reason to doubt that a line tests its stated expectation. */
export interface ScheduleWarning {
  /** The line number, starting at 1. */
  readonly line: number;
  /** The description of the problem. */
  readonly message: string;
}

/** The result of a schedule that passed. */
export interface ScheduleRun {
  /** The schedule's leading comment. */
  readonly title: string;
  /** The executed lines with their actual results, in schedule syntax. */
  readonly text: string;
  /** The number of results that were compared. */
  readonly answers: number;
  /** The results of lines that had no expectation, in order of arrival. */
  readonly found: readonly FoundAnswer[];
  /** The values captured by `$name` placeholders. */
  readonly values: ReadonlyMap<string, SqlValue>;
  /** The warnings raised during the run. */
  readonly warnings?: readonly ScheduleWarning[] | undefined;
  /** The clean-up steps that failed, one line each. */
  readonly cleanupFailures?: readonly string[] | undefined;
}

/** A result to be written into a schedule's text. */
export interface FoundAnswer {
  /** The number of the line that it belongs to or follows. */
  readonly line: number;
  /** The result in schedule syntax. */
  readonly text: string;
  /** Whether it completes a blocked statement, and therefore needs a separate line that starts with its session. */
  readonly late: boolean;
}

/** A statement as it was sent, and the name of its connection. */
export interface SentStatement {
  /** The connection's name. */
  readonly session: string;
  /** The SQL text, after schema names and placeholders were substituted. */
  readonly statement: string;
}

/** The error for a result that differs from the schedule's expectation. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
  /** The number of the failed line. */
  readonly line: number;
  /** The expected result, in schedule syntax. */
  readonly expected: string;
  /** The actual result, in schedule syntax. */
  readonly actual: string;
  /** The server's message for an unexpected error. Otherwise empty. */
  readonly explanation: string;
  /** The results collected before the failure for lines that had no expectation. */
  readonly found: readonly FoundAnswer[];
  /** The failed line, without its expectation. */
  readonly text?: string | undefined;
  /** The statement that was sent for the failed line, if any. */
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
      `${title === '' ? 'schedule' : title}\nline ${number}: ${text}\n  expected: ${expected}\n  actual: ${actual}${explanation}\nso far:\n${so}`,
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
