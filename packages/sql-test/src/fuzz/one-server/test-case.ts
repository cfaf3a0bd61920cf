import type { IsolationLevel } from '@tikv-client/sql-session';
import type { Case } from './case.js';
import type { TypeName } from './column-types.js';

/**
 * Tables and the steps that run on them. A case stays valid whatever is removed from its lists: a part that lacks its
 * feature, column or index is written in a simpler form, or not at all. Shrinking and exclusion both rely on that.
 */
export interface TestCase extends Case {
  readonly design: Design;
  /** The columns that exist beside `requiredColumns`. The child table exists if `pid` does. */
  readonly columns: readonly Column[];
  readonly indexes: readonly Index[];
  readonly rows: readonly Row[];
  readonly steps: readonly Step[];
  /** The writer's isolation level. Default: the server's. */
  readonly level: IsolationLevel | undefined;
  /** Whether the writer's surviving statements also run in autocommit, on copies of the tables. */
  readonly hasReplay: boolean;
}

/**
 * The parent table `t` and its child `c`. `id` and `a` are NOT NULL, `k` is in no unique key, and `pid` refers to `id`.
 * `g` and `h` are generated. `v` and `w` hold a tag, which identifies the statement that wrote the row.
 */
export const columnsOf = { t: ['id', 'a', 'u', 'k', 'v', 'g'], c: ['cid', 'pid', 'w', 'h'] } as const;
export const requiredColumns: readonly Column[] = ['id', 'v', 'cid', 'w'];

export type Table = keyof typeof columnsOf;
export type Column = (typeof columnsOf)[Table][number];

/** The choices for a case's tables. Each applies only if the case has its feature. */
export interface Design {
  readonly types: Readonly<Partial<Record<Column, TypeName>>>;
  readonly collation: string | undefined;
  readonly generated: { readonly from: Column; readonly storage: 'VIRTUAL' | 'STORED' };
  readonly partitioning: 'hash' | 'range' | undefined;
  /** The foreign key's ON DELETE and ON UPDATE clauses. */
  readonly referentialActions: string | undefined;
  readonly hasCheck: boolean;
  readonly isClustered: boolean;
}

export interface Index {
  readonly table: Table;
  readonly name: string;
  readonly isUnique: boolean;
  readonly parts: readonly KeyPart[];
}

export interface KeyPart {
  readonly column: Column;
  readonly prefix: number | undefined;
  readonly isDescending: boolean;
}

/** A value of any type, by its position among the type's literals. */
export interface Value {
  readonly rank: number;
  /** Applies only where the column allows it. A collation may treat `upper` and `padded` as equal to the plain value. */
  readonly variant?: 'null' | 'upper' | 'padded' | undefined;
}

export interface Row {
  readonly table: Table;
  /** A column without a value gets the tag. */
  readonly values: Readonly<Partial<Record<Column, Value>>>;
  readonly tag: number;
}

export interface Condition {
  /** Joins the condition to the previous one. */
  readonly connective: 'AND' | 'OR';
  readonly column: Column;
  readonly operator: '=' | '<=>' | '<>' | '<' | '<=' | '>' | '>=' | 'IN' | 'BETWEEN' | 'IS NULL' | 'IS NOT NULL';
  readonly values: readonly [Value, Value];
}

export type SessionName = 'writer' | 'reader';

interface Selection {
  readonly table: Table;
  readonly where: readonly Condition[];
  /** Whether the statement also uses the other table. */
  readonly joins: boolean;
}

/** A query that runs as a table scan, and then again through `path`. */
export interface Read extends Selection {
  readonly kind: 'read';
  readonly session: SessionName;
  readonly columns: readonly Column[];
  readonly shape: 'rows' | 'descending' | 'aggregate';
  /** The index to force. `optimizer` leaves the choice to the server, and `scan` runs no second query. */
  readonly path: Index | 'optimizer' | 'scan';
  readonly locks: boolean;
}

export interface Insert {
  readonly kind: 'insert';
  readonly table: Table;
  readonly rows: readonly Row[];
  readonly onDuplicate: 'fail' | 'ignore' | 'replace' | { readonly update: Column };
}

export interface Update extends Selection {
  readonly kind: 'update';
  readonly change: { readonly column: Column; readonly to: Value | 'upper' | 'derived' } | undefined;
  readonly tag: number;
}

export type Write = Insert | Update | (Selection & { readonly kind: 'delete' });

export type Control = 'BEGIN' | 'COMMIT' | 'ROLLBACK' | 'SAVEPOINT p' | 'ROLLBACK TO SAVEPOINT p';

export type Step =
  | Read
  | Write
  | { readonly kind: 'control'; readonly sql: Control }
  /** The reader begins its transaction and reads at once, so every server takes the snapshot at this step. */
  | { readonly kind: 'snapshot' }
  | { readonly kind: 'constraints' }
  | { readonly kind: 'table-check' };

/** The step that reads a whole table without an index. */
export function scanOf(session: SessionName, table: Table): Read {
  const columns = columnsOf[table];
  return { kind: 'read', session, table, columns, where: [], shape: 'rows', path: 'scan', joins: false, locks: false };
}
