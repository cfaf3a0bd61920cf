import { isDeepStrictEqual } from 'node:util';
import { SqlError } from '@tikv-client/sql-session';
import type { ErrorClass, SqlResult, SqlValue } from '@tikv-client/sql-session';
import type { SourceLine } from './result.js';
import { show } from './show.js';

/** Where an expectation failed. */
export interface FailureOrigin {
  readonly source?: SourceLine | undefined;
  /** The statement as it was sent, and the name of the session that sent it. */
  readonly sent?: { readonly session: string; readonly statement: string } | undefined;
}

/** An answer was not what the test expects. */
export class ExpectationError extends Error {
  override readonly name = 'ExpectationError';
  readonly expected: string;
  readonly actual: string;
  readonly origin?: FailureOrigin | undefined;

  constructor(what: string, expected: string, actual: string, origin?: FailureOrigin) {
    super(`${what}: expected ${expected}, got ${actual}`);
    this.expected = expected;
    this.actual = actual;
    this.origin = origin;
  }
}

/** Something that may stand still because another session holds what it needs. */
interface Blockable {
  blocked(): Promise<boolean>;
}

/** Assertions about a server's answers. They count themselves: a test that made none has shown nothing. */
export class Expectations {
  #held = 0;

  /** How many were made and held. */
  get held(): number {
    return this.#held;
  }

  /** Equal in every part, types included: `'1'` is not `1`. Throws ExpectationError, like all of these. */
  equal<T>(actual: T, expected: T, what: string): void {
    if (!isDeepStrictEqual(actual, expected)) throw new ExpectationError(what, show(expected), show(actual));
    this.#held += 1;
  }

  holds(condition: boolean, what: string): void {
    if (!condition) throw new ExpectationError(what, 'that it holds', 'that it does not');
    this.#held += 1;
  }

  /** The rows in this order, each a list of its values in the order of the columns. */
  rows(result: SqlResult, expected: readonly (readonly SqlValue[])[], what: string): void {
    this.equal<unknown>(valuesOf(result), expected, what);
  }

  /** The one value of an answer with one row and one column. */
  value(result: SqlResult, expected: SqlValue, what: string): void {
    this.rows(result, [[expected]], what);
  }

  /** How many rows a statement changed. */
  affected(result: SqlResult, rows: number, what: string): void {
    this.equal(result.affectedRows, rows, `${what}: rows changed`);
  }

  /**
   * The server refuses, with this number or class (`conflict`, `connection`: the same on all servers), or one of these where more than one is
   * right. Returns its error.
   */
  async refused(
    answer: Promise<unknown>,
    which: number | ErrorClass | readonly (number | ErrorClass)[],
    what: string,
  ): Promise<SqlError> {
    const wanted = typeof which === 'object' ? which : [which];
    const expected = `error ${wanted.join(' or ')}`;
    const error = await answer.then(
      () => undefined,
      (reason: unknown) => reason,
    );
    if (error === undefined) throw new ExpectationError(what, expected, 'no error');
    if (!(error instanceof SqlError)) throw error;
    if (!wanted.includes(error.errno) && !wanted.includes(error.class))
      throw new ExpectationError(what, expected, error.message);
    this.#held += 1;
    return error;
  }

  /** The statement waits for another session. */
  async blocked(step: Blockable, what: string): Promise<void> {
    this.equal(await step.blocked(), true, `${what}: waits`);
  }
}

function valuesOf(result: SqlResult): SqlValue[][] {
  return result.rows.map((row) => result.columns.map((column) => row[column] ?? null));
}
