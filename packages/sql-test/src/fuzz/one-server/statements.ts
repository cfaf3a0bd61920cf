import { columnTypes } from './column-types.js';
import type { Tables } from './tables.js';
import type { Column, Condition, Insert, Read, Update, Write } from './test-case.js';

const tagColumns = { t: 'v', c: 'w' } as const;

/** Returns the queries of a read, which must have the same rows. The table scan is the first. */
export function queriesOf(tables: Tables, read: Read, isSorted: boolean): string[] {
  const { table, path } = read;
  // A server reads MAX with a descending scan.
  const shape = tables.has('descending-scans') ? read.shape : 'rows';
  const columns = read.columns.filter((column) => tables.hasColumn(column));
  const [key] = columns;
  if (key === undefined) return [];
  const other = table === 't' ? 'c' : 't';
  const joins = hasJoin(tables, read);
  if (joins) columns.push(tagColumns[other]);
  const isString = (column: Column): boolean => tables.typeOf(column) === 'string';
  // MIN and MAX may return any of the strings that a collation treats as equal.
  const aggregates = isString(key) ? `COUNT(*), COUNT(DISTINCT ${key})` : `MIN(${key}), MAX(${key})`;
  const sortKeys = [
    ...(shape === 'descending' ? [`${key} DESC`] : []),
    ...(isSorted && shape !== 'aggregate' ? columns.map((one) => (isString(one) ? `HEX(${one})` : one)) : []),
  ];
  const query = (hint: string, otherHint = ''): string =>
    `SELECT ${shape === 'aggregate' ? aggregates : columns.join(', ')} FROM ${tables.nameOf(table)}${hint}` +
    (joins ? ` LEFT JOIN ${tables.nameOf(other)}${otherHint} ON pid = id` : '') +
    whereOf(tables, read.where) +
    (sortKeys.length === 0 ? '' : ` ORDER BY ${sortKeys.join(', ')}`);
  const scan = query(' USE INDEX ()', ' USE INDEX ()');
  if (path === 'scan') return [scan];
  const isForced = path !== 'optimizer' && tables.indexes.some(({ name }) => name === path.name);
  const lock = read.locks && tables.has('locking-reads') ? ' FOR UPDATE' : '';
  return [scan, query(isForced ? ` FORCE INDEX (${path.name})` : '') + lock];
}

/** Returns the SQL of a write to a table that exists. */
export function statementOf(tables: Tables, write: Write): string {
  if (write.kind === 'insert') return insertOf(tables, write);
  const name = tables.nameOf(write.table);
  const join = hasJoin(tables, write) ? ` JOIN ${tables.nameOf('c')} ON pid = id` : '';
  const where = whereOf(tables, write.where);
  if (write.kind === 'delete') return `DELETE ${join && `${name} `}FROM ${name}${join}${where}`;
  const tags = (join === '' ? [tagColumns[write.table]] : ['v', 'w']).map((column) => `${column} = ${write.tag}`);
  return `UPDATE ${name}${join} SET ${[...assignmentOf(tables, write), ...tags].join(', ')}${where}`;
}

function insertOf(tables: Tables, { table, rows, onDuplicate }: Insert): string {
  const into = tables.into(table, rows);
  if (onDuplicate === 'ignore') return `INSERT IGNORE ${into}`;
  if (onDuplicate === 'replace' && tables.has('replace')) return `REPLACE ${into}`;
  // An upsert that conflicts on two unique keys may update either row.
  const isAmbiguous = tables.indexes.filter(({ isUnique }) => isUnique).length > 1;
  if (typeof onDuplicate === 'string' || isAmbiguous || !tables.has('upserts')) return `INSERT ${into}`;
  const columns = [onDuplicate.update, tagColumns[table]].filter((column) => tables.hasColumn(column));
  return `INSERT ${into} ON DUPLICATE KEY UPDATE ${columns.map((one) => `${one} = VALUES(${one})`).join(', ')}`;
}

function assignmentOf(tables: Tables, { change }: Update): string[] {
  if (change === undefined || !tables.hasColumn(change.column)) return [];
  const { column, to } = change;
  const type = tables.typeOf(column);
  if (to === 'upper') return type === 'string' ? [`${column} = UPPER(${column})`] : [];
  return [`${column} = ${to === 'derived' ? columnTypes[type].derive(column) : tables.literal(column, to)}`];
}

function hasJoin(tables: Tables, { joins }: Pick<Read, 'joins'>): boolean {
  return joins && tables.has('joins') && tables.all.includes('c');
}

function whereOf(tables: Tables, conditions: readonly Condition[]): string {
  return conditions
    .filter(({ column }) => tables.hasColumn(column))
    .map(({ connective, column, operator, values }, at) => {
      const [one, other] = values.map((value) => tables.literal(column, value));
      const start = ` ${at === 0 ? 'WHERE' : connective} ${column} ${operator}`;
      if (operator === 'IN') return `${start} (${one}, ${other})`;
      if (operator === 'BETWEEN') return `${start} ${one} AND ${other}`;
      return operator.startsWith('IS') ? start : `${start} ${one}`;
    })
    .join('');
}
