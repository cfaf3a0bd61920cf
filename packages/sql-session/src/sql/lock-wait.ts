/** One session that waits, and what for. */
export interface LockWait {
  /** `serverId` of the connection that waits. */
  readonly waiter: number;
  /** Those that hold what it wants, or wait for it in front of it; empty where the server does not say. */
  readonly blockers: readonly number[];
  /**
   * `row` (or the gap beside it), `table`, `metadata` (a DDL statement, or one behind it), `global` (read lock on everything),
   * `named` (GET_LOCK), or `unknown`: nothing but silence tells of it.
   */
  readonly kind: 'row' | 'table' | 'metadata' | 'global' | 'named' | 'unknown';
  /** `schema.table`, as the server writes it, where it says so. */
  readonly table?: string | undefined;
  readonly index?: string | undefined;
  /** The key as the server prints it. */
  readonly key?: string | undefined;
  /** The statement that waits, as far as the server keeps it. */
  readonly statement?: string | undefined;
}
