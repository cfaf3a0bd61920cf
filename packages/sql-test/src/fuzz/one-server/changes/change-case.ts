import type { Case } from '../case.js';

/**
 * A table, schema changes of it, and the statements that run in each of their states. As with a `TestCase`, it stays
 * valid whatever is removed from its lists. A change that the server rejects is a failed change, which is checked too.
 */
export interface ChangeCase extends Case {
  readonly partitioning: Partitioning | undefined;
  /** The parts of CREATE TABLE. A base column without a part is a nullable INT. */
  readonly parts: readonly Part[];
  readonly rows: readonly Row[];
  readonly alterations: readonly Alteration[];
  readonly steps: readonly ChangeStep[];
  /** Whether the session on the previous schema reads at READ COMMITTED instead of REPEATABLE READ. */
  readonly isReadCommitted: boolean;
}

/** The columns that every table has, and that writes set. They hold small integers, whatever their types. */
export const baseColumns = ['id', 'a', 'b', 'u'] as const;
export type BaseColumn = (typeof baseColumns)[number];
/** The columns that changes add and drop. */
export type ExtraColumn = 'x' | 'y';
export type Value = number | null;
/** An extra column without a value has its default. */
export type Row = Readonly<Record<BaseColumn, Value> & Partial<Record<ExtraColumn, number>>>;

export const extraDefault = 7;
/** The CHECK constraint forbids this value of `b`. The parent table has the values from 0 up to, but not including, it. */
export const forbidden = 5;
/** The ids from 0 are divided into three range or list partitions of this size. */
export const partitionSize = 5;

/** The column types, each with the range of the generated values that it can hold. */
export const types = {
  INT: {},
  BIGINT: {},
  SMALLINT: {},
  TINYINT: { max: 127 },
  'INT UNSIGNED': { min: 0, feature: 'unsigned' },
  'DECIMAL(10, 0)': { feature: 'decimals' },
  DOUBLE: { feature: 'decimals' },
  'VARCHAR(20)': { feature: 'strings' },
  'VARCHAR(3)': { max: 999, feature: 'strings' },
  'CHAR(10)': { feature: 'strings' },
} as const;
export type TypeName = keyof typeof types;

export type Partitioning = 'hash' | 'key' | 'range' | 'list';

/** A part of a table's definition. Its name is unique in the table. */
export type Part =
  | ColumnPart
  | ExtraPart
  | IndexPart
  | { readonly kind: 'check' | 'foreign-key'; readonly name: string };

export interface ColumnPart {
  readonly kind: 'column';
  readonly name: BaseColumn;
  readonly type: TypeName;
  readonly isNotNull: boolean;
}

export interface ExtraPart {
  readonly kind: 'extra';
  readonly name: ExtraColumn;
  readonly isNotNull: boolean;
  /** Whether it is a virtual column with the value `a + 1`. */
  readonly isGenerated: boolean;
}

export interface IndexPart {
  readonly kind: 'index';
  readonly name: string;
  /** A unique index has only base columns. */
  readonly columns: readonly (BaseColumn | ExtraColumn)[];
  readonly isUnique: boolean;
  readonly isGlobal: boolean;
  /** `expression` indexes its first column plus 1, `partial` the rows with `b > 1`, and `clustered` is for a primary key. */
  readonly form?: 'expression' | 'partial' | 'clustered' | 'nonclustered' | undefined;
}

/** A clause of the ALTER TABLE with the number `change`, from 0. */
export type Alteration = { readonly change: number } & (
  | { readonly verb: 'add' | 'drop' | 'modify'; readonly part: Part; readonly isFirst?: boolean }
  /** Without `to`, it removes the partitioning. `isGlobal` makes the indexes global, or else local where possible. */
  | { readonly verb: 'repartition'; readonly to: Partitioning | undefined; readonly isGlobal?: boolean | undefined }
  | { readonly verb: 'reorganize'; readonly variant: number }
  /** Removes the rows of the first partition. */
  | { readonly verb: 'drop-partition' | 'truncate-partition' }
);

export interface Condition {
  readonly column: BaseColumn;
  readonly operator: 'IN' | '>';
  readonly values: readonly number[];
}

export type Write =
  | { readonly kind: 'insert' | 'replace' | 'upsert'; readonly row: Row }
  | { readonly kind: 'update'; readonly where: readonly Condition[]; readonly column: BaseColumn; readonly to: Value }
  | { readonly kind: 'delete'; readonly where: readonly Condition[] };

export interface Read {
  readonly kind: 'read';
  /** The name of the index to force, `scan`, or `optimizer`, which leaves the choice to the server. */
  readonly path: string;
  readonly columns: readonly (BaseColumn | ExtraColumn)[];
  readonly where: readonly Condition[];
}

/** `definition` compares the table's definition before and after a change that fails. */
export type ChangeStep = (Write | Read | { readonly kind: 'cancel' | 'definition' | 'table-check' }) & {
  readonly change: number;
  /** The step of the change in which it runs, from 0. Undefined means after the change. */
  readonly state: number | undefined;
  /** Whether it runs in a transaction that began one step earlier. */
  readonly isPrevious?: boolean | undefined;
};
