import { columnTypes } from './column-types.js';
import type { TypeName } from './column-types.js';
import type { FuzzFeature } from './features.js';
import { columnsOf, requiredColumns } from './test-case.js';
import type { Column, Index, Row, Table, TestCase, Value } from './test-case.js';

/** The CHECK constraint forbids this value, and the second range partition starts at it. No initial row has it. */
const boundary: Value = { rank: 4 };

/**
 * The tables of a case, as far as its features allow. Their copies, on which the replay runs, have the same constraints,
 * but neither partitions nor non-unique indexes. A bug in those therefore cannot affect both sides alike.
 */
export class Tables {
  readonly all: readonly Table[];
  readonly indexes: readonly Index[];
  readonly #case: TestCase;
  readonly #isCopy: boolean;

  constructor(testCase: TestCase, role: 'original' | 'copy') {
    this.#case = testCase;
    this.#isCopy = role === 'copy';
    this.all = this.hasColumn('pid') ? ['t', 'c'] : ['t'];
    this.indexes = testCase.indexes
      .map((index) => this.#restrict(index))
      .filter(
        ({ table, parts, isUnique }) => this.all.includes(table) && parts.length > 0 && (isUnique || !this.#isCopy),
      );
  }

  has(feature: FuzzFeature): boolean {
    return this.#case.features.includes(feature);
  }

  hasColumn(column: Column): boolean {
    const source = this.#sourceOf(column);
    if (source !== undefined && !(this.has('generated-columns') && this.hasColumn(source))) return false;
    return requiredColumns.includes(column) || this.#case.columns.includes(column);
  }

  nameOf(table: Table): string {
    return this.#isCopy ? `${table}_copy` : table;
  }

  typeOf(column: Column): TypeName {
    const source = column === 'pid' ? 'id' : this.#sourceOf(column);
    if (source !== undefined) return this.typeOf(source);
    const type = this.#case.design.types[column] ?? 'int';
    const { feature } = columnTypes[type];
    return feature === undefined || this.has(feature) ? type : 'int';
  }

  literal(column: Column, { rank, variant }: Value): string {
    if (variant === 'null' && this.has('nulls') && isNullable(column)) return 'NULL';
    const type = this.typeOf(column);
    const literal = columnTypes[type].literals[rank]!;
    if (type !== 'string' || !this.has('collations')) return literal;
    return variant === 'upper' ? literal.toUpperCase() : variant === 'padded' ? literal.replace(/'$/, " '") : literal;
  }

  /** The part of an INSERT from `INTO` to the last row. */
  into(table: Table, rows: readonly Row[]): string {
    const columns = columnsOf[table].filter((one) => this.hasColumn(one) && this.#sourceOf(one) === undefined);
    const tuples = rows.map(({ values, tag }) =>
      columns.map((one) => (values[one] === undefined ? tag : this.literal(one, values[one]))).join(', '),
    );
    return `INTO ${this.nameOf(table)} (${columns.join(', ')}) VALUES (${tuples.join('), (')})`;
  }

  create(): string[] {
    const { collation, referentialActions } = this.#case.design;
    return this.all.map((table) => {
      const columns = columnsOf[table].filter((column) => this.hasColumn(column));
      const parts = [
        ...columns.map((column) => this.#defineColumn(column)),
        ...this.indexes.filter((index) => index.table === table).map((index) => this.#defineIndex(index)),
      ];
      if (table === 't' && this.#check !== undefined) parts.push(`CHECK (${this.#check})`);
      if (table === 'c' && this.#hasForeignKey)
        parts.push(`FOREIGN KEY (pid) REFERENCES ${this.nameOf('t')} (id) ${referentialActions}`);
      const options = collation !== undefined && this.has('collations') ? ` COLLATE ${collation}` : '';
      return `CREATE TABLE ${this.nameOf(table)} (${parts.join(', ')})${options}${table === 't' ? this.#partitions : ''}`;
    });
  }

  fill(): string[] {
    const { rows } = this.#case;
    const hasParent = ({ values: { pid } }: Row): boolean =>
      pid === undefined || rows.some(({ values: { id } }) => id?.rank === pid.rank);
    return this.all.flatMap((table) => {
      const own = rows.filter((row) => row.table === table && hasParent(row));
      return own.length === 0 ? [] : [`INSERT ${this.into(table, own)}`];
    });
  }

  /** For each constraint, a query for the rows that violate it. None relies on the index that enforces it. */
  violationQueries(): string[] {
    const queries = this.indexes
      .filter(({ isUnique }) => isUnique)
      .map(({ parts }) => {
        const key = parts.map(({ column, prefix }) => (prefix === undefined ? column : `LEFT(${column}, ${prefix})`));
        const isComplete = parts.map(({ column }) => `${column} IS NOT NULL`).join(' AND ');
        return `SELECT COUNT(*) FROM t USE INDEX () WHERE ${isComplete} GROUP BY ${key.join(', ')} HAVING COUNT(*) > 1`;
      });
    if (this.#check !== undefined) queries.push(`SELECT k FROM t USE INDEX () WHERE NOT (${this.#check})`);
    if (this.#hasForeignKey)
      queries.push(
        'SELECT pid FROM c USE INDEX () WHERE pid IS NOT NULL AND pid NOT IN (SELECT id FROM t USE INDEX ())',
      );
    return queries;
  }

  get #check(): string | undefined {
    const applies = this.#case.design.hasCheck && this.has('check-constraints') && this.hasColumn('k');
    return applies ? `k <> ${this.literal('k', boundary)}` : undefined;
  }

  get #hasForeignKey(): boolean {
    const isPossible = this.hasColumn('pid') && this.indexes.some(({ name }) => name === 'PRIMARY');
    return isPossible && this.has('foreign-keys') && this.#case.design.referentialActions !== undefined;
  }

  get #partitions(): string {
    const { partitioning } = this.#case.design;
    if (partitioning === undefined || this.#isCopy || !this.has('partitions')) return '';
    const type = this.typeOf('id');
    if (partitioning === 'hash' || type === 'decimal')
      return ` PARTITION BY ${type === 'int' || type === 'unsigned' ? 'HASH' : 'KEY'} (id) PARTITIONS 3`;
    const limits = [this.literal('id', boundary), 'MAXVALUE'];
    return ` PARTITION BY RANGE COLUMNS (id) (${limits.map((limit, at) => `PARTITION p${at} VALUES LESS THAN (${limit})`).join(', ')})`;
  }

  #sourceOf(column: Column): Column | undefined {
    return column === 'g' ? this.#case.design.generated.from : column === 'h' ? 'pid' : undefined;
  }

  #restrict(index: Index): Index {
    const present = index.parts.filter(({ column }) => this.hasColumn(column));
    // A partitioned table needs `id` in each unique key.
    const main = present.find(({ column }) => column === 'id') ?? present[0];
    const parts = present
      .filter((part) => part === main || this.has('composite-keys'))
      .map(({ column, prefix, isDescending }) => ({
        column,
        prefix: this.has('prefix-keys') && this.typeOf(column) === 'string' ? prefix : undefined,
        isDescending: isDescending && this.has('descending-keys'),
      }));
    return { ...index, parts, isUnique: index.name === 'PRIMARY' || (index.isUnique && this.has('unique-keys')) };
  }

  #defineColumn(column: Column): string {
    const { sql, derive } = columnTypes[this.typeOf(column)];
    const source = this.#sourceOf(column);
    // A cascade may not change the source of a stored column.
    const storage = column === 'h' ? 'VIRTUAL' : this.#case.design.generated.storage;
    if (source !== undefined) return `${column} ${sql} AS (${derive(source)}) ${storage}`;
    return `${column} ${sql}${column === 'cid' ? ' PRIMARY KEY' : isNullable(column) ? '' : ' NOT NULL'}`;
  }

  #defineIndex({ name, isUnique, parts }: Index): string {
    const key = parts
      .map(
        ({ column, prefix, isDescending }) =>
          `${column}${prefix === undefined ? '' : `(${prefix})`}${isDescending ? ' DESC' : ''}`,
      )
      .join(', ');
    if (name !== 'PRIMARY') return `${isUnique ? 'UNIQUE ' : ''}KEY ${name} (${key})`;
    // Excluding one kind selects the other, because the server's default may be the excluded kind.
    const isClustered = this.has('clustered-keys') && (this.#case.design.isClustered || !this.has('nonclustered-keys'));
    return `PRIMARY KEY (${key})${isClustered ? ' CLUSTERED' : this.has('nonclustered-keys') ? ' NONCLUSTERED' : ''}`;
  }
}

function isNullable(column: Column): boolean {
  return column !== 'id' && column !== 'a';
}
