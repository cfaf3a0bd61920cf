import { isDeepStrictEqual } from 'node:util';
import { SqlError } from '@tikv-client/sql-session';
import type { ErrorClass, SqlResult, SqlValue } from '@tikv-client/sql-session';
import type { SourceLine } from './result.js';
import { show } from './show.js';

/** Where an expectation failed. */
export interface FailureOrigin {
  /** The failed line of a schedule or plugin. */
  readonly source?: SourceLine | undefined;
  /** The statement as it was sent, and the name of the session that sent it. */
  readonly sent?: { readonly session: string; readonly statement: string } | undefined;
}

/** The error for a failed assertion. */
export class ExpectationError extends Error {
  override readonly name = 'ExpectationError';
  /** The expected value, as text. */
  readonly expected: string;
  /** The actual value, as text. */
  readonly actual: string;
  /** The source line and statement that failed, if known. */
  readonly origin?: FailureOrigin | undefined;

  constructor(what: string, expected: string, actual: string, origin?: FailureOrigin) {
    super(`${what}: expected ${expected}, got ${actual}`);
    this.expected = expected;
    this.actual = actual;
    this.origin = origin;
  }
}

/** A started statement that may be blocked by another session. */
interface Blockable {
  /** Resolves to whether the statement waits for a lock. */
  blocked(): Promise<boolean>;
}

/**
 * Assertions about a server's results. Each throws ExpectationError on failure, and `what` names the checked value in
 * its message. Passed assertions are counted, because a test without any fails.
 */
export class Expectations {
  #held = 0;

  /** The number of assertions that have passed. */
  get held(): number {
    return this.#held;
  }

  /** Asserts deep, strict equality: `'1'` does not equal `1`. */
  equal<T>(actual: T, expected: T, what: string): void {
    if (!isDeepStrictEqual(actual, expected)) throw new ExpectationError(what, show(expected), show(actual));
    this.#held += 1;
  }

  /** Asserts that a condition is true. */
  holds(condition: boolean, what: string): void {
    if (!condition) throw new ExpectationError(what, 'true', 'false');
    this.#held += 1;
  }

  /** Asserts a result's rows and their order. Each row is an array of values in column order. */
  rows(result: SqlResult, expected: readonly (readonly SqlValue[])[], what: string): void {
    this.equal<unknown>(valuesOf(result), expected, what);
  }

  /** Asserts that a result is one row with one column that has this value. */
  value(result: SqlResult, expected: SqlValue, what: string): void {
    this.rows(result, [[expected]], what);
  }

  /** Asserts the number of rows that a statement changed. */
  affected(result: SqlResult, rows: number, what: string): void {
    this.equal(result.affectedRows, rows, `${what}: rows changed`);
  }

  /** Asserts that a statement fails with this error number or class, or with any of several. Returns the error. */
  async rejects(
    result: Promise<unknown>,
    which: number | ErrorClass | readonly (number | ErrorClass)[],
    what: string,
  ): Promise<SqlError> {
    const wanted = typeof which === 'object' ? which : [which];
    const expected = `error ${wanted.join(' or ')}`;
    const error = await result.then(
      () => undefined,
      (reason: unknown) => reason,
    );
    if (error === undefined) throw new ExpectationError(what, expected, 'no error');
    if (!(error instanceof SqlError)) throw error;
    if (!wanted.includes(error.errno) && !wanted.includes(error.class))
      throw Object.assign(new ExpectationError(what, expected, error.message), { cause: error });
    this.#held += 1;
    return error;
  }

  /** @deprecated Use `rejects`. */
  refused(
    result: Promise<unknown>,
    which: number | ErrorClass | readonly (number | ErrorClass)[],
    what: string,
  ): Promise<SqlError> {
    return this.rejects(result, which, what);
  }

  /** Asserts that a statement waits for another session. */
  async blocked(step: Blockable, what: string): Promise<void> {
    this.equal(await step.blocked(), true, `${what}: waits`);
  }
}

function valuesOf(result: SqlResult): SqlValue[][] {
  return result.rows.map((row) => result.columns.map((column) => row[column] ?? null));
}
