import { describeValue } from '@tikv-client/sql-schedule/internal';
import type { OrderEvent } from '@tikv-client/sql-schedule/internal';
import { SqlError } from '@tikv-client/sql-session';
import type { SqlResult, SqlValue } from '@tikv-client/sql-session';
import { withoutClock } from './clock-values.js';
import { shapeOf } from './query-shape.js';
import type { QueryShape } from './query-shape.js';

/** A result set whose values are equal if they count as equal. */
export interface ResultSet extends QueryShape {
  readonly width: number;
  readonly rows: readonly (readonly string[])[];
}

/** An event, with the parts of its result that are compared. */
export interface Observation extends OrderEvent {
  /** The kind of result: `waits`, `succeeds`, `skipped`, or an error with its number. */
  readonly kind: string;
  /** A count of affected rows is a set with one value. Empty if there is no result to compare. */
  readonly sets: readonly ResultSet[];
  /** Whether the result depends on the time or the connection, so that a schedule cannot expect it. */
  readonly isVolatile: boolean;
}

/** One run of an order on each server. */
export type Round = readonly [readonly Observation[], readonly Observation[]];

const connectionClosed = 2006;
const connectionLost = 2013;

/** Normalizes an event that happened at about `now`, in milliseconds since the Unix epoch. */
export function observe(event: OrderEvent, now: number): Observation {
  const { outcome, wait, line: { sql = '' } = {} } = event;
  const bare = { ...event, kind: 'succeeds', sets: [], isVolatile: false };
  if (outcome === undefined) return { ...bare, kind: wait === undefined ? 'skipped' : 'waits' };
  if (!outcome.ok) {
    const errno = outcome.error instanceof SqlError ? outcome.error.errno : 0;
    // Which of these two the client reports depends only on when it notices the closed socket.
    return { ...bare, kind: `error ${errno === connectionClosed ? connectionLost : errno}` };
  }
  const { result } = outcome;
  if (result.columns.length === 0)
    return { ...bare, sets: [{ ...shapeOf('', []), width: 1, rows: [[`${result.affectedRows} changed`]] }] };
  // Even the number of these rows depends on the server's other clients.
  if (/\bprocesslist\b/i.test(sql)) return { ...bare, isVolatile: true };
  const sets = [result, ...(result.moreResults ?? [])].map((set) => normalize(sql, set, now));
  const isVolatile = sets[0]!.volatileColumns.length > 0 || withoutClock(event.result, now) !== undefined;
  return { ...bare, sets, isVolatile };
}

function normalize(sql: string, { columns, rows }: Pick<SqlResult, 'columns' | 'rows'>, now: number): ResultSet {
  const shape = shapeOf(sql, columns);
  const cell = (value: SqlValue): string =>
    describeValue(typeof value === 'string' ? canonicalJson(withoutClock(value, now) ?? value) : value);
  return {
    ...shape,
    width: columns.length,
    rows: rows.map((row) =>
      columns.map((name, at) => (shape.volatileColumns.includes(at) ? '~' : cell(row[name] ?? null))),
    ),
  };
}

/** Removes the spacing and the key order of a JSON object or array. Returns any other text as it is. */
function canonicalJson(text: string): string {
  if (!/^\s*[[{]/.test(text)) return text;
  // Numbers become tagged strings, because parsing would round them.
  const tagged = text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi, (token) =>
    token.startsWith('"') ? `"s${token.slice(1)}` : `"n${token}"`,
  );
  try {
    return JSON.stringify(JSON.parse(tagged), (_, value: unknown) =>
      typeof value !== 'object' || value === null || Array.isArray(value)
        ? value
        : Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1))),
    );
  } catch {
    return text;
  }
}
