import type { Permission } from './permissions.js';
import type { Token } from './tokenize.js';

/** A place where a statement names a schema. */
export interface SchemaUse {
  /** The token that names the schema. */
  readonly token: Token;
  /** `mention` is a string that is compared with schema names, as in `WHERE table_schema = 'shop'`. */
  readonly access: 'read' | 'write' | 'use' | 'create' | 'drop' | 'drop-if-exists' | 'mention';
  /** The table or other object, if the schema qualifies one. */
  readonly object?: string | undefined;
  /** Whether the name is in an optimizer hint. */
  readonly isInHint?: boolean | undefined;
}

/** SQL inside a string literal, as PREPARE takes it. */
export interface EmbeddedSql {
  /** The start offset of the literal in the enclosing text. */
  readonly start: number;
  /** The end offset of the literal, exclusive. */
  readonly end: number;
  /** The SQL that the literal contains. */
  readonly sql: string;
}

/** What the statements of one line can do to a server. */
export class Effects {
  /** The references to schemas. */
  readonly schemas: SchemaUse[] = [];
  /** The required permissions. Each reason is a complete clause, such as `GRANT changes accounts or privileges`. */
  readonly needs: { readonly permission: Permission; readonly reason: string }[] = [];
  /** The global variables that are set, in lower case. */
  readonly globals: string[] = [];
  /** The tables and views that are created, in lower case. */
  readonly created: { readonly schema: string | undefined; readonly name: string }[] = [];
  /** The SQL found inside string literals. */
  readonly embedded: EmbeddedSql[] = [];
  /** The user variables whose values are executed as SQL. */
  readonly executedVariables: string[] = [];
  /** The user variables that may get a value other than a string literal. */
  readonly computedVariables: string[] = [];
  /** The `$name` placeholders (values captured from earlier results) that are passed to KILL, without the `$`. */
  readonly killed: string[] = [];
  /** XA statements with their transaction ids as SQL. */
  readonly xa: { readonly verb: string; readonly xid: string }[] = [];
  /** Whether anything in the current schema may change. */
  writes = false;
  /** Whether a lock is taken that blocks other users of the server. */
  locksServer = false;

  /** Records that the statement needs a permission. */
  need(permission: Permission, reason: string): void {
    this.needs.push({ permission, reason });
  }
}

const systemSchemas: ReadonlySet<string> = new Set([
  'information_schema',
  'metrics_schema',
  'mysql',
  'performance_schema',
  'sys',
  'workload_schema',
]);

export function isSystemSchema(name: string): boolean {
  return systemSchemas.has(name.toLowerCase());
}

/** Whether the server itself rejects every write to this schema. */
export function isReadOnlySchema(name: string): boolean {
  return /^(?:information|metrics)_schema$/i.test(name);
}
