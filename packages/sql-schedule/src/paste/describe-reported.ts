import { quote } from '../syntax/quoted-text.js';
import type { ReportedResult } from './model.js';

/** Formats a reported result, in schedule syntax where that has a form for it. */
export function describeReported(result: ReportedResult): string {
  if (result.type === 'waits') return 'waits';
  if (result.type === 'error') return `error ${result.code}`;
  if (result.type === 'changed') return `${result.rows} changed`;
  if (result.type === 'count') return `${result.rows} ${result.rows === 1 ? 'row' : 'rows'}`;
  if (result.type === 'value') return result.text;
  const rows = result.rows.map((row) =>
    row.map((cell) => (/^(?:NULL|-?\d+(?:\.\d+)?)$/.test(cell) ? cell : quote(cell))),
  );
  if (rows.length === 0) return 'no rows';
  return rows.length === 1 && rows[0]?.length === 1
    ? rows.join('')
    : rows.map((row) => `(${row.join(', ')})`).join(', ');
}
