import { SqlError } from '@tikv-client/sql-session';
import type { LockWait, SqlResult, SqlValue, StepOutcome } from '@tikv-client/sql-session';
import { errorClasses, isStatementTimeout } from '@tikv-client/sql-session/internal';
import { describeValue, parseRows, sameValue } from './literal.js';
import type { Literal, ShowText } from './literal.js';
import { hideQuoted, quote, unquote } from './quoted-text.js';

/** One result that a line accepts. */
export type Expectation =
  | { readonly type: 'done' }
  /** Matches any result. It has no syntax and is used while recording. */
  | { readonly type: 'anything' }
  | { readonly type: 'skipped' }
  | { readonly type: 'changed'; readonly rows: number }
  | { readonly type: 'rows'; readonly rows: readonly (readonly Literal[])[] }
  /** `which` is a number or a class. The server's message must contain `text`. */
  | { readonly type: 'error'; readonly which: number | string; readonly text?: string | undefined }
  | { readonly type: 'waits'; readonly behind: readonly string[]; readonly kind: string | undefined };

/**
 * Parses the text after an arrow: `1 changed`, `(1, 'a'), (2, 'b')`, `waits for A (row)`, `error 1062 or error
 * conflict`.
 */
export function parseExpectations(text: string): Expectation[] {
  const ends = [...hideQuoted(text).matchAll(/ or |$/g)].map(({ index }) => index);
  return ends.map((end, place) => parseOne(text.slice(place === 0 ? 0 : (ends[place - 1] ?? 0) + 4, end).trim()));
}

function parseOne(text: string): Expectation {
  if (text === 'done') return { type: 'done' };
  if (text === 'skipped') return { type: 'skipped' };
  if (text === 'no rows') return { type: 'rows', rows: [] };
  const changed = /^(\d+) changed$/.exec(text);
  if (changed !== null) return { type: 'changed', rows: Number(changed[1]) };
  if (text.startsWith('error ')) return parseError(text);
  const waits = /^waits(?: for ([\w, ]+?))?(?: \((row|table|metadata|global|named)\))?$/.exec(text);
  if (waits !== null) return { type: 'waits', behind: waits[1]?.split(/, */) ?? [], kind: waits[2] };
  return { type: 'rows', rows: parseRows(text) };
}

/** Parses `error 1062`, `error conflict` or `error 1105 'part of the message'`. */
function parseError(text: string): Expectation {
  const [, which, quoted] = /^error (\d+|[a-z-]+)(?: +('(?:[^'\\]|\\.|'')+'))?$/.exec(text) ?? [];
  if (which === undefined)
    throw new SyntaxError(
      `${text}: expected an error number or class, optionally with a part of the message, as in error 1062 'Duplicate entry'`,
    );
  const isNumber = /^\d/.test(which);
  if (!isNumber && !errorClasses.includes(which))
    throw new SyntaxError(`error ${which}: expected an error number or class (${errorClasses.join(', ')})`);
  return { type: 'error', which: isNumber ? Number(which) : which, ...(quoted && { text: unquote(quoted) }) };
}

/** Whether an outcome matches one of the expectations. Newly captured placeholders are added to `values`. */
export function fits(
  outcome: StepOutcome,
  expected: readonly Expectation[],
  values: Map<string, SqlValue>,
  shown?: ShowText,
): boolean {
  return expected.some((one) => {
    if (one.type === 'anything') return true;
    if (one.type === 'error') return !outcome.ok && errorFits(outcome.error, one, shown);
    if (!outcome.ok) return false;
    if (one.type === 'done') return true;
    if (one.type === 'changed') return outcome.result.affectedRows === one.rows;
    return one.type === 'rows' && sameRows(outcome.result, one.rows, values, shown);
  });
}

function errorFits(
  error: unknown,
  { which, text = '' }: Expectation & { readonly type: 'error' },
  shown?: ShowText,
): boolean {
  if (!(error instanceof SqlError) || (error.errno !== which && error.class !== which)) return false;
  return [error.serverMessage, shown?.(error.serverMessage)].some((message) => message?.includes(text));
}

/** Whether a lock wait matches one of the expectations. `nameOf` maps a connection to its session. */
export function waitFits(
  wait: LockWait,
  expected: readonly Expectation[],
  nameOf: (serverId: number) => string | undefined,
): boolean {
  return expected.some((one) => {
    if (one.type !== 'waits') return one.type === 'anything';
    // If the server's lock views name no blocker, any blocker matches here. The caller checks it with a BlockerCheck.
    const known = wait.blockers.map(nameOf);
    const behind = one.behind.length === 0 || known.length === 0 || one.behind.every((name) => known.includes(name));
    return behind && (one.kind === undefined || wait.kind === 'unknown' || wait.kind === one.kind);
  });
}

function sameRows(
  result: SqlResult,
  rows: readonly (readonly Literal[])[],
  values: Map<string, SqlValue>,
  shown?: ShowText,
): boolean {
  if (result.columns.length === 0 || result.rows.length !== rows.length) return false;
  return rows.every((row, place) => {
    const got = valuesOf(result, place);
    return row.length === got.length && row.every((literal, at) => sameValue(literal, got[at] ?? null, values, shown));
  });
}

function valuesOf({ columns, rows }: SqlResult, place: number): SqlValue[] {
  return columns.map((name) => rows[place]?.[name] ?? null);
}

/** Whether an outcome is a result or an error of the server, as opposed to the client's timeout or cancellation. */
export function isResponse(outcome: StepOutcome): boolean {
  return outcome.ok || (outcome.error instanceof SqlError && !isStatementTimeout(outcome.error));
}

/** Formats an outcome in schedule syntax. The lack of a response has no syntax, and starts with `no response`. */
export function describeOutcome(outcome: StepOutcome, shown: ShowText = (text) => text): string {
  if (!outcome.ok) {
    const { error } = outcome;
    if (isStatementTimeout(error)) return error.serverMessage;
    return error instanceof SqlError ? `error ${error.errno}` : `no response: ${String(error)}`;
  }
  const { result } = outcome;
  if (result.columns.length === 0) return `${result.affectedRows} changed`;
  if (result.rows.length === 0) return 'no rows';
  const [first] = result.columns;
  const describe = (value: SqlValue): string => describeValue(typeof value === 'string' ? shown(value) : value);
  if (result.rows.length === 1 && result.columns.length === 1) return describe(result.rows[0]?.[first ?? ''] ?? null);
  return result.rows.map((_, place) => `(${valuesOf(result, place).map(describe).join(', ')})`).join(', ');
}

export function describeWait(wait: LockWait, nameOf: (serverId: number) => string | undefined): string {
  const names = wait.blockers.map(nameOf).filter((name) => name !== undefined);
  const behind = names.length === 0 ? '' : ` for ${names.join(', ')}`;
  return `waits${behind}${wait.kind === 'unknown' ? '' : ` (${wait.kind})`}`;
}

export function describeExpectations(expected: readonly Expectation[]): string {
  return expected.map(describeOne).join(' or ');
}

function describeOne(expected: Expectation): string {
  switch (expected.type) {
    case 'anything':
    case 'done':
    case 'skipped':
      return expected.type;
    case 'changed':
      return `${expected.rows} changed`;
    case 'error':
      return `error ${expected.which}${expected.text === undefined ? '' : ` ${quote(expected.text)}`}`;
    case 'waits': {
      const behind = expected.behind.length === 0 ? '' : ` for ${expected.behind.join(', ')}`;
      return `waits${behind}${expected.kind === undefined ? '' : ` (${expected.kind})`}`;
    }
    case 'rows': {
      const rows = expected.rows.map((row) => row.map(({ text }) => text));
      if (rows.length === 0) return 'no rows';
      // Use the format of `describeOutcome`, so that expected and actual results are easy to compare.
      return rows.length === 1 && rows[0]?.length === 1
        ? `${rows[0][0]}`
        : rows.map((row) => `(${row.join(', ')})`).join(', ');
    }
  }
}
