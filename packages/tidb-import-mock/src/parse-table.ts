import { unsupported, ServerError } from './server-error.js';
import type { Column, Kind, Partition, TableShape, Value } from './table.js';
import type { Words } from './words.js';

const kinds: Readonly<Record<string, Kind>> = {
  INT: 'integer',
  BIGINT: 'integer',
  TINYINT: 'integer',
  DECIMAL: 'decimal',
  VARCHAR: 'text',
  CHAR: 'text',
  TEXT: 'text',
  DATE: 'date',
};

/** Parses the text after CREATE TABLE. CHECK is parsed but not enforced, as in TiDB by default. Throws ServerError. */
export function parseTable(words: Words): TableShape {
  const name = words.name();
  const columns: Column[] = [];
  let key: string[] = [];
  words.list(() => {
    if (words.skip('PRIMARY', 'KEY')) key = words.list(() => words.name());
    else if (words.skip('CHECK')) words.skipParentheses();
    else {
      const { column, isKey } = parseColumn(words);
      if (isKey) key = [column.name];
      columns.push(column);
    }
  });
  const ranges = words.skip('PARTITION', 'BY', 'RANGE') ? parseRanges(words) : undefined;
  words.end();
  if (ranges !== undefined && key.length > 0 && !key.includes(ranges.column))
    throw new ServerError(1503, "A CLUSTERED INDEX must include all columns in the table's partitioning function");
  // Primary key columns are implicitly NOT NULL.
  const shaped = columns.map((column) => (key.includes(column.name) ? { ...column, nullable: false } : column));
  return { name, columns: shaped, key, ranges };
}

function parseColumn(words: Words): { column: Column; isKey: boolean } {
  const name = words.name();
  const type = words.name().toUpperCase();
  const kind = kinds[type];
  if (kind === undefined) throw unsupported(`columns of type ${type}`);
  const sizes = words.skip('(') ? words.commas(() => Number(words.take('number'))) : [];
  if (sizes.length > 0) words.expect(')');
  const length = kind === 'text' ? (sizes[0] ?? Infinity) : Infinity;
  let nullable = true;
  let autoIncrement = false;
  let isKey = false;
  let defaultValue: Value | undefined;
  while (true) {
    if (words.skip('NOT', 'NULL')) nullable = false;
    else if (words.skip('PRIMARY', 'KEY')) isKey = true;
    else if (words.skip('AUTO_INCREMENT')) autoIncrement = true;
    else if (words.skip('CHARACTER', 'SET')) words.name();
    else if (words.skip('DEFAULT')) defaultValue = parseValue(words);
    else break;
  }
  return { column: { name, kind, length, nullable, autoIncrement, defaultValue }, isKey };
}

export function parseValue(words: Words): Value {
  if (words.skip('NULL')) return null;
  const text = words.tryTake('text');
  if (text !== undefined) return text;
  const sign = words.skip('-') ? -1 : 1;
  return sign * Number(words.take('number'));
}

function parseRanges(words: Words): { column: string; partitions: Partition[] } {
  const [column = ''] = words.list(() => words.name());
  const partitions = words.list(() => {
    words.expect('PARTITION');
    const name = words.name();
    words.expect('VALUES', 'LESS', 'THAN');
    if (words.skip('MAXVALUE')) return { name, lessThan: Infinity };
    const [lessThan = 0] = words.list(() => Number(words.take('number')));
    return { name, lessThan };
  });
  return { column, partitions };
}
