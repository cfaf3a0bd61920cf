import { SqlError } from '@tikv-client/sql-session';
import type { SqlResult, SqlValue } from '@tikv-client/sql-session';
import { isStatementTimeout } from '@tikv-client/sql-session/internal';

/** Formats a result for a golden file: tab-separated column names and rows, or the number of changed rows. */
export function formatAnswer({ columns, rows, affectedRows, warnings }: SqlResult, sorted: boolean): string {
  const notes = warnings === 0 ? [] : [`warnings: ${warnings}`];
  if (columns.length === 0) return [`changed: ${affectedRows}`, ...notes].join('\n');
  const lines = rows.map((row) => columns.map((column) => formatValue(row[column] ?? null)).join('\t'));
  return [columns.join('\t'), ...(sorted ? lines.toSorted() : lines), ...notes].join('\n');
}

/**
 * Formats an error as its number and SQLSTATE. It omits the message, which differs between server versions. It rethrows
 * anything that is not the server's response, such as the client's timeout.
 */
export function formatError(error: unknown): string {
  if (isStatementTimeout(error)) throw error;
  if (error instanceof SqlError) return `error ${error.errno} ${error.sqlState}`;
  throw error;
}

function formatValue(value: SqlValue): string {
  if (value === null) return 'NULL';
  if (value instanceof Uint8Array) return `0x${Buffer.from(value).toString('hex')}`;
  // Keep each row on one line, and keep the string 'NULL' distinct from NULL.
  const text = String(value).replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('\t', '\\t');
  return text === 'NULL' || text === '' ? `'${text}'` : text;
}
