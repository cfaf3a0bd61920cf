// Compares one result in a pasted bug report with one result of this server.
import type { Expectation } from '../syntax/expectation.js';
import type { Literal } from '../syntax/literal.js';
import { hideQuoted, unquote } from '../syntax/quoted-text.js';
import type { Reading, ReportedResult } from './model.js';

/** `unknown` has the reason why a difference proves nothing. */
export type Agreement = 'same' | 'different' | { readonly unknown: string };

/** TiDB's number for every error that has none of its own. */
const genericError = 1105;
const plan = /^(?:explain|trace|desc(?:ribe)?\s+(?:analyze|format|select|with|insert|update|delete))\b/i;
const volatile =
  /^(?:admin\s+show|show\s+(?:table\s+\S+\s+(?:regions|next_row_id)|table\s+status|stats_|analyze|(?:full\s+)?processlist|(?:global\s+|session\s+)?(?:status|bindings)))|\b(?:now|sysdate|curdate|curtime|connection_id|(?:tidb_)?version|user)\s*\(|\b(?:unix_timestamp\s*\(\s*\)|current_(?:time|date)|utc_(?:time|date)|tidb_current_ts|tidb_last_)/i;

const random = /\b(?:rand|uuid\w*)\s*\(|\bauto_random\b/i;
const currentTime = /\b(?:now|sysdate|curdate)\s*\(|\bcurrent_(?:timestamp|date)\b/i;
const date = /^'?[12]\d{3}-\d\d-\d\d/;

/** The reporter's expectation only shows whether the bug is in an error's message. */
export function compareResult(
  reported: ReportedResult,
  actual: Expectation,
  sql: string,
  { expected, steps }: Pick<Reading, 'expected' | 'steps'>,
): Agreement {
  if (reported.type === 'waits') return actual.type === 'waits' ? 'same' : 'different';
  if (reported.type === 'error') {
    if (actual.type !== 'error' || actual.which !== reported.code) return 'different';
    const needsMessage =
      reported.code === genericError || expected.some((one) => one.type === 'error' && one.code === reported.code);
    return !needsMessage || isSameMessage(reported.message, actual.text) !== false
      ? 'same'
      : { unknown: 'the number is the same, but the message is not' };
  }
  if (reported.type === 'changed') {
    const rows = actual.type === 'done' ? 0 : actual.type === 'changed' ? actual.rows : undefined;
    return rows === reported.rows ? 'same' : 'different';
  }
  if (actual.type !== 'rows') return 'different';
  if (hasRows(reported, actual.rows, sql)) return 'same';
  if (reported.type === 'value' && actual.rows.some((row) => row.length > 1))
    return { unknown: 'the remark has one value, but the query has several columns' };
  if (plan.test(sql)) return { unknown: 'plans differ between versions and with statistics' };
  const uses = (pattern: RegExp): boolean => steps.some((step) => pattern.test(step.sql));
  const hasDates =
    reported.type === 'rows' &&
    reported.rows.length === actual.rows.length &&
    reported.rows.flat().some((cell) => date.test(cell)) &&
    actual.rows.flat().some(({ text }) => date.test(text));
  return volatile.test(sql) || uses(random) || (hasDates && uses(currentTime))
    ? { unknown: 'the result depends on the time, the server or chance' }
    : 'different';
}

/**
 * Whether two messages are equal, apart from what differs between runs: schema names, timestamps and ids. The reported one
 * may be cut short. Undefined if either is unknown.
 */
export function isSameMessage(reported: string | undefined, actual: string | undefined): boolean | undefined {
  if (reported === undefined || actual === undefined) return undefined;
  const [start = '', whole = ''] = [reported, actual].map((text) =>
    text
      .slice(0, 1000)
      .toLowerCase()
      .replaceAll(/(?<![\w$])[a-z_$][\w$]*\.(?=[a-z_])|0x[\da-f]+|\d{5,}|\[\w+:\d+\]|[^\p{L}\d]/gu, ''),
  );
  return whole.startsWith(start);
}

/** Whether a grid's header names these columns. A driver appends the position to a name that is repeated. */
export function isSameHeader(header: readonly string[], columns: readonly string[]): boolean {
  const plain = (name = ''): string =>
    name
      .toLowerCase()
      .replaceAll(/:\d+$|[\s`]/g, '')
      .slice(0, 60);
  return header.length === columns.length && header.every((name, at) => plain(name) === plain(columns[at]));
}

/** Whether the comparison could not tell two reported results apart. */
export function looksAlike(a: ReportedResult, b: ReportedResult, sql: string): boolean {
  if (a.type === 'error' && b.type === 'error')
    return a.code === b.code && isSameMessage(a.message, b.message) !== false;
  if (a.type === 'changed' && b.type === 'changed') return a.rows === b.rows;
  if (a.type !== 'rows' || b.type !== 'rows') return false;
  const [first, second] = [a, b].map(({ rows }) => {
    const texts = rows.map((row) => row.join('|'));
    return (isOrdered(sql) ? texts : texts.toSorted()).join('\n');
  });
  return first === second;
}

/** Without an ORDER BY outside all parentheses, a server may return rows in any order. */
function isOrdered(sql: string): boolean {
  let depth = 0;
  for (const [token] of hideQuoted(sql).matchAll(/[()]|\border\s+by\b/gi)) {
    if (token === '(') depth++;
    else if (token === ')') depth--;
    else if (depth === 0) return true;
  }
  return false;
}

function hasRows(
  reported: ReportedResult & { readonly type: 'rows' | 'count' | 'value' },
  rows: readonly (readonly Literal[])[],
  sql: string,
): boolean {
  if (reported.type === 'count') return rows.length === reported.rows;
  if (reported.type === 'value') {
    const [only, ...others] = rows.flat().map(asPrinted);
    // A reporter does not type the zeros at the end of a decimal.
    const plain = (text = ''): string => (/^-?\d+\.\d+$/.test(text) ? text.replace(/\.?0+$/, '') : text);
    return others.length === 0 && plain(only) === plain(reported.text);
  }
  const unmatched = [...rows];
  const needsOrder = isOrdered(sql);
  for (const row of reported.rows) {
    const at = unmatched.findIndex(
      (cells) => cells.length === row.length && cells.every((cell, place) => isSameCell(row[place] ?? '', cell)),
    );
    if (at < 0 || (needsOrder && at > 0)) return false;
    unmatched.splice(at, 1);
  }
  return unmatched.length === 0;
}

function isSameCell(reported: string, cell: Literal): boolean {
  // The driver parses a floating-point number, so its spelling is lost. A decimal arrives as text, and keeps its scale.
  if (cell.kind === 'number' && reported !== '' && /[.e]/i.test(reported + cell.text))
    return Number(reported) === Number(cell.text);
  if (cell.kind === 'null') return /^(?:NULL|<null>)$/.test(reported);
  const actual = asPrinted(cell);
  if (!actual.includes('$schema')) return normalized(reported) === normalized(actual);
  // `$schema` matches any name, because the reporter used a different schema.
  const parts = actual.split('$schema').map((part) => part.replaceAll(/\W/g, String.raw`\$&`));
  return new RegExp(`^${parts.join(String.raw`\w+`)}$`).test(reported);
}

function asPrinted({ kind, text }: Literal): string {
  if (kind === 'bytes') return `0x${text.slice(2, -1)}`;
  return kind === 'text' ? unquote(text).trim() : text;
}

/** Clients print bytes as hexadecimal or as text, and pasting loses the indentation of a cell's further lines. */
function normalized(cell: string): string {
  const bytes = /^0x(?:[\da-f]{2})*$/i.test(cell) ? Buffer.from(cell.slice(2), 'hex') : Buffer.from(cell);
  return bytes.toString('latin1').replaceAll(/\n +/g, '\n');
}
