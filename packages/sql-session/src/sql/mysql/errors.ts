import { SqlError } from '../sql-error.js';

interface DriverError extends Error {
  readonly code?: string;
  readonly errno?: number;
  readonly sqlState?: string;
  readonly sqlMessage?: string;
}

const lost = new Set(['PROTOCOL_CONNECTION_LOST', 'ECONNRESET', 'EPIPE', 'ETIMEDOUT', 'ECONNABORTED']);

const needsTls =
  'this login needs TLS to protect the password: add ?tls=required to the URL, or ?tls=insecure to accept a certificate without verifying it';

/** Converts a mysql2 error to a SqlError with the server's error number, or the one that MySQL's own clients use. */
export function toSqlError(failure: unknown, statement: string, where: 'connecting' | 'running'): unknown {
  if (!(failure instanceof Error) || failure instanceof SqlError) return failure;
  const { code, errno, sqlState, sqlMessage, message } = failure as DriverError;
  const fields = { statement, cause: failure };
  if (sqlState !== undefined && errno !== undefined)
    return new SqlError({ ...fields, errno, sqlState, serverMessage: sqlMessage ?? message });
  // mysql2's advice names its own options.
  if (code === 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED')
    return new SqlError({ ...fields, errno: 2061, sqlState: 'HY000', serverMessage: needsTls });
  const client = (number: number): SqlError =>
    new SqlError({
      ...fields,
      errno: number,
      sqlState: 'HY000',
      serverMessage: message || (code ?? 'connection failed'),
    });
  if (code === 'ENOTFOUND' || code === 'EAI_AGAIN') return client(2005);
  if (where === 'connecting' && /^(?:HANDSHAKE_(?:NO_)?SSL|ERR_(?:OSSL|SSL|TLS))_/.test(code ?? ''))
    return client(2026);
  if (where === 'connecting') return client(code === 'PROTOCOL_CONNECTION_LOST' ? 2013 : 2003);
  if (code !== undefined && lost.has(code)) return client(2013);
  // mysql2 reports an already closed connection without a code.
  return /closed state/.test(message) ? client(2006) : failure;
}
