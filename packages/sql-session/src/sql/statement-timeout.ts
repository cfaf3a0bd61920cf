import { SqlError } from './sql-error.js';

/** ER_QUERY_INTERRUPTED, which a server also returns after another session's KILL. */
const interrupted = 1317;

/** The error for a statement that this client killed at its `timeoutMs`. */
export function statementTimeout(timeoutMs: number, statement: string): SqlError {
  const serverMessage = `no response within ${timeoutMs} ms, statement killed`;
  return new SqlError({ errno: interrupted, sqlState: '70100', serverMessage, statement });
}

/**
 * Whether an error is this client's timeout. It shows nothing about the server's result, and must never be saved as one.
 * The message identifies it, so that it is also recognized in a replay.
 */
export function isStatementTimeout(error: unknown): error is SqlError {
  return (
    error instanceof SqlError && error.errno === interrupted && error.serverMessage.startsWith('no response within')
  );
}
