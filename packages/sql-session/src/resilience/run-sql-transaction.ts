import { SqlError } from '../sql/sql-error.js';
import type { ErrorClass } from '../sql/error-class.js';
import { checkConnection } from '../sql/check-arguments.js';
import type { Session } from '../session/session.js';
import { retry } from './retry.js';
import type { RetryOptions } from './retry.js';

export interface SqlTransactionOptions extends Omit<RetryOptions, 'worthwhile'> {
  /** Default `BEGIN`. */
  readonly begin?: string | undefined;
}

/**
 * How a transaction ended. `unknown`: the connection broke while COMMIT was under way, so it may be stored or not, and running it
 * again could do everything twice. Ask the data, for instance for a key that the transaction wrote.
 */
export type SqlTransactionOutcome<T> =
  | { readonly end: 'committed'; readonly value: T }
  | { readonly end: 'unknown'; readonly error: unknown };

/** Errors after which the same transaction may go through: it left nothing behind. */
const passing: ReadonlySet<ErrorClass> = new Set(['lock-timeout', 'conflict', 'schema-changed', 'busy']);

/**
 * Runs `work` between BEGIN and COMMIT, and all of it again after a deadlock, a conflict, a lock wait timeout or a schema change. Rejects
 * with what `work` throws, once it is rolled back, and with RetriesExhaustedError.
 */
export async function runSqlTransaction<T>(
  session: Session,
  work: (session: Session, attempt: number) => Promise<T>,
  { begin = 'BEGIN', ...options }: SqlTransactionOptions = {},
): Promise<SqlTransactionOutcome<T>> {
  checkConnection('session', session);
  const once = async (attempt: number): Promise<SqlTransactionOutcome<T>> => {
    await session.query(begin);
    let value: T;
    try {
      value = await work(session, attempt);
    } catch (error) {
      await rollBack(session);
      throw error;
    }
    try {
      await session.query('COMMIT');
      return { end: 'committed', value };
    } catch (error) {
      if (leavesOpen(error)) return { end: 'unknown', error };
      await rollBack(session);
      throw error;
    }
  };
  return retry(once, { ...options, worthwhile: isPassing });
}

/** Whether the same transaction may go through when it is run again. */
function isPassing(error: unknown): boolean {
  return error instanceof SqlError && passing.has(error.class);
}

/** Whether a COMMIT that failed so may have been stored. TiDB ends the connection when it does not know itself. */
function leavesOpen(error: unknown): boolean {
  return !(error instanceof SqlError) || error.class === 'connection' || error.class === 'interrupted';
}

async function rollBack(session: Session): Promise<void> {
  try {
    await session.query('ROLLBACK');
  } catch (error) {
    // With its connection the transaction has ended, too.
    if (!(error instanceof SqlError && error.class === 'connection')) throw error;
  }
}
