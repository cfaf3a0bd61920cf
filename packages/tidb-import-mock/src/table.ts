import { ServerError } from './server-error.js';

export type Value = string | number | null;
export type Kind = 'integer' | 'decimal' | 'text' | 'date';

export interface Column {
  readonly name: string;
  readonly kind: Kind;
  /** The maximum number of characters in a text column. */
  readonly length: number;
  readonly nullable: boolean;
  readonly autoIncrement: boolean;
  readonly defaultValue: Value | undefined;
}

export interface Partition {
  readonly name: string;
  /** Infinity for MAXVALUE. */
  readonly lessThan: number;
}

export interface TableShape {
  readonly name: string;
  readonly columns: readonly Column[];
  /** The columns of the primary key. Empty if the table has none. */
  readonly key: readonly string[];
  readonly ranges: { readonly column: string; readonly partitions: readonly Partition[] } | undefined;
}

export type Row = readonly Value[];

/** Converts a value to its column's type. Throws ServerError for a value that strict mode rejects. */
function stored(column: Column, value: Value): Value {
  const { name, kind, length } = column;
  if (value === null) {
    if (column.nullable) return null;
    throw new ServerError(1048, `Column '${name}' cannot be null`);
  }
  const text = String(value);
  if (kind === 'integer') {
    if (/^-?\d+$/.test(text)) return Number(text);
    throw new ServerError(1366, `Incorrect int value: '${text}' for column '${name}'`);
  }
  if (kind === 'decimal' && !/^-?\d+(\.\d+)?$/.test(text))
    throw new ServerError(1366, `Incorrect decimal value: '${text}' for column '${name}'`);
  if (kind === 'date' && !/^\d{4}-\d\d-\d\d$/.test(text))
    throw new ServerError(1292, `Incorrect date value: '${text}' for column '${name}'`);
  if (Array.from(text).length > length) throw new ServerError(1406, `Data too long for column '${name}'`);
  return text;
}

export interface BatchOptions {
  /** Whether to drop a row with a duplicate key silently, as an import does. Default false, which rejects it. */
  readonly skipsDuplicates?: boolean;
}

/** Rows that are validated first and then added to a table atomically. */
export class Batch {
  readonly rows: Row[] = [];
  readonly #table: Table;
  readonly #skipsDuplicates: boolean;
  readonly #keys = new Set<string>();

  constructor(table: Table, { skipsDuplicates = false }: BatchOptions = {}) {
    this.#table = table;
    this.#skipsDuplicates = skipsDuplicates;
  }

  /** Validates and adds a row. An omitted column gets its default. Throws ServerError. */
  add(values: ReadonlyMap<string, Value>): void {
    const { shape } = this.#table;
    const row = shape.columns.map((column) => {
      const value = values.get(column.name);
      if (value !== undefined && !(value === null && column.autoIncrement)) return stored(column, value);
      if (column.autoIncrement) return this.#table.nextId();
      if (column.defaultValue === undefined && !column.nullable)
        throw new ServerError(1364, `Field '${column.name}' doesn't have a default value`);
      return column.defaultValue ?? null;
    });
    const key = this.#table.keyOf(row);
    if (key !== undefined && (this.#keys.has(key) || this.#table.keys.has(key))) {
      if (this.#skipsDuplicates) return;
      throw new ServerError(1062, `Duplicate entry '${key}' for key '${shape.name}.PRIMARY'`);
    }
    if (key !== undefined) this.#keys.add(key);
    this.rows.push(row);
  }
}

export class Table {
  readonly id: number;
  readonly shape: TableShape;
  readonly keys = new Set<string>();
  #rows: Row[] = [];
  #lastId = 0;

  constructor(id: number, shape: TableShape) {
    this.id = id;
    this.shape = shape;
  }

  get rows(): readonly Row[] {
    return this.#rows;
  }

  nextId(): number {
    this.#lastId += 1;
    return this.#lastId;
  }

  take({ rows }: Batch): void {
    for (const row of rows) {
      this.#rows.push(row);
      const key = this.keyOf(row);
      if (key !== undefined) this.keys.add(key);
    }
  }

  truncate(): void {
    this.#rows = [];
    this.keys.clear();
    this.#lastId = 0;
  }

  keyOf(row: Row): string | undefined {
    const { key } = this.shape;
    return key.length === 0 ? undefined : key.map((name) => String(row[this.place(name)])).join('-');
  }

  /** Returns a column's index. Throws ServerError if the column does not exist. */
  place(name: string): number {
    const place = this.shape.columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
    if (place < 0) throw new ServerError(1054, `Unknown column '${name}' in 'field list'`);
    return place;
  }

  /** The rows of one partition. */
  partition(name: string): readonly Row[] {
    const { ranges } = this.shape;
    const at = ranges?.partitions.findIndex((partition) => partition.name === name) ?? -1;
    const partition = ranges?.partitions[at];
    if (ranges === undefined || partition === undefined)
      throw new ServerError(1735, `Unknown partition '${name}' in table '${this.shape.name}'`);
    const from = ranges.partitions[at - 1]?.lessThan ?? -Infinity;
    const place = this.place(ranges.column);
    return this.#rows.filter((row) => Number(row[place]) >= from && Number(row[place]) < partition.lessThan);
  }
}
