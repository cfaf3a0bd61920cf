import { unsupported } from './server-error.js';
import type { Kind, Row, Table, Value } from './table.js';
import type { Words } from './words.js';

export interface ResultColumn {
  readonly name: string;
  readonly kind: Kind | 'count';
}

export interface ResultSet {
  readonly columns: readonly ResultColumn[];
  readonly rows: readonly Row[];
}

type Item = { readonly name: string; readonly column: string; readonly total?: string };

/** Runs a SELECT of columns or aggregates from one table or partition, ordered by one column. Throws ServerError. */
export function select(words: Words, tableOf: (name: string) => Table): ResultSet {
  const items = words.commas(() => parseItem(words));
  words.expect('FROM');
  const table = tableOf(words.name());
  const rows = words.skip('PARTITION') ? table.partition(words.list(() => words.name())[0] ?? '') : table.rows;
  const order = words.skip('ORDER', 'BY') ? table.place(words.name()) : undefined;
  words.end();
  const all = items.flatMap((item) =>
    item.column === '*' && item.total === undefined
      ? table.shape.columns.map(({ name }): Item => ({ name, column: name }))
      : [item],
  );
  const totals = all.filter(({ total }) => total !== undefined).length;
  if (totals > 0 && totals < all.length) throw unsupported('aggregates together with plain columns');
  const columns = all.map((item) => resultColumn(item, table));
  if (totals > 0) return { columns, rows: [all.map((item) => totalOf(item, table, rows))] };
  const sorted = order === undefined ? rows : rows.toSorted((a, b) => compare(a[order], b[order]));
  const places = all.map(({ column }) => table.place(column));
  return { columns, rows: sorted.map((row) => places.map((place) => row[place] ?? null)) };
}

function parseItem(words: Words): Item {
  if (words.skip('*')) return { name: '*', column: '*' };
  const first = words.name();
  const column = words.skip('(') ? parseArgument(words) : undefined;
  const written = column === undefined ? first : `${first}(${column})`;
  const name = words.skip('AS') ? words.name() : written;
  return column === undefined ? { name, column: first } : { name, column, total: first.toUpperCase() };
}

function parseArgument(words: Words): string {
  const column = words.skip('*') ? '*' : words.name();
  words.expect(')');
  return column;
}

function resultColumn({ name, column, total }: Item, table: Table): ResultColumn {
  if (total === 'COUNT') return { name, kind: 'count' };
  if (total === 'SUM') return { name, kind: 'decimal' };
  return { name, kind: table.shape.columns[table.place(column)]?.kind ?? 'text' };
}

function totalOf({ column, total }: Item, table: Table, rows: readonly Row[]): Value {
  if (total === 'COUNT' && column === '*') return rows.length;
  const place = table.place(column);
  const values = rows.map((row) => row[place] ?? null).filter((value) => value !== null);
  if (total === 'COUNT') return values.length;
  if (values.length === 0) return null;
  if (total === 'SUM' && table.shape.columns[place]?.kind === 'integer')
    return String(values.reduce((sum, value) => sum + BigInt(value), 0n));
  if (total === 'MIN') return values.reduce((min, value) => (compare(value, min) < 0 ? value : min));
  if (total === 'MAX') return values.reduce((max, value) => (compare(value, max) > 0 ? value : max));
  throw unsupported(`${total} of this column`);
}

function compare(a: Value | undefined, b: Value | undefined): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  return String(a ?? '') < String(b ?? '') ? -1 : Number(a !== b);
}
