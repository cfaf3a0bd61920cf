import { SqlError } from '../sql/sql-error.js';
import type { ErrorClass } from '../sql/error-class.js';
import { checkConnection } from '../sql/check-arguments.js';
import type { Session } from '../session/session.js';
import { retry } from './retry.js';
import type { RetryOptions } from './retry.js';

/** Options of {@link runSqlTransaction}. */
export interface SqlTransactionOptions extends Omit<RetryOptions, 'shouldRetry' | 'worthwhile'> {
  /** The statement that starts the transaction. Default `BEGIN`. */
  readonly begin?: string | undefined;
}

/**
 * The outcome of a transaction.
 *
 * `unknown` means that COMMIT was interrupted or its connection broke, so the transaction may have committed. Running
 * it again could apply it twice. Check the data first, for example for a row that the transaction wrote.
 */
export type SqlTransactionOutcome<T> =
  | { readonly end: 'committed'; readonly value: T }
  | { readonly end: 'unknown'; readonly error: unknown };

/** Error classes after which the transaction has had no effect and may succeed on a retry. */
const transient: ReadonlySet<ErrorClass> = new Set(['lock-timeout', 'conflict', 'schema-changed', 'busy']);

/**
 * Runs `work` between BEGIN and COMMIT. Retries the whole transaction after a deadlock, write conflict, lock wait
 * timeout, schema change or busy server.
 *
 * Rejects with any other error after rolling back, and with RetriesExhaustedError.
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
      if (isUndetermined(error)) return { end: 'unknown', error };
      await rollBack(session);
      throw error;
    }
  };
  return retry(once, { ...options, shouldRetry: isTransient });
}

function isTransient(error: unknown): boolean {
  return error instanceof SqlError && transient.has(error.class);
}

/**
 * Whether a COMMIT that failed with this error may have been applied. After a connection error, the response may have
 * been lost. TiDB also closes the connection when it does not know a commit's outcome itself.
 */
function isUndetermined(error: unknown): boolean {
  return !(error instanceof SqlError) || error.class === 'connection' || error.class === 'interrupted';
}

async function rollBack(session: Session): Promise<void> {
  try {
    await session.query('ROLLBACK');
  } catch (error) {
    // Losing the connection also rolls the transaction back.
    if (!(error instanceof SqlError && error.class === 'connection')) throw error;
  }
}
