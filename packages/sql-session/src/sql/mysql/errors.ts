import { SqlError } from '../sql-error.js';

interface DriverError extends Error {
  readonly code?: string;
  readonly errno?: number;
  readonly sqlState?: string;
  readonly sqlMessage?: string;
}

const lost = new Set(['PROTOCOL_CONNECTION_LOST', 'ECONNRESET', 'EPIPE', 'ETIMEDOUT', 'ECONNABORTED']);

/** An error of mysql2 by the server's number, or by the one that MySQL's own clients give. */
export function toSqlError(failure: unknown, statement: string, where: 'connecting' | 'running'): unknown {
  if (!(failure instanceof Error) || failure instanceof SqlError) return failure;
  const { code, errno, sqlState, sqlMessage, message } = failure as DriverError;
  const fields = { statement, cause: failure };
  if (sqlState !== undefined && errno !== undefined)
    return new SqlError({ ...fields, errno, sqlState, serverMessage: sqlMessage ?? message });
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
  // mysql2 says without a code that a connection had ended before.
  return /closed state/.test(message) ? client(2006) : failure;
}
