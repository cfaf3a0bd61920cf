/** A session's wait for a lock. */
export interface LockWait {
  /** The `serverId` of the waiting connection. */
  readonly waiter: number;
  /** The connections that hold the lock or are queued ahead for it. Empty if the server does not report them. */
  readonly blockers: readonly number[];
  /**
   * The kind of lock: `row` (including gap locks), `table`, `metadata` (a DDL statement, or one queued behind it),
   * `global` (the global read lock), `named` (GET_LOCK), or `unknown` if the wait was inferred from a timeout.
   */
  readonly kind: 'row' | 'table' | 'metadata' | 'global' | 'named' | 'unknown';
  /** The locked table as `schema.table`, if the server reports it. */
  readonly table?: string | undefined;
  /** The locked index, if the server reports it. */
  readonly index?: string | undefined;
  /** The locked key, as the server prints it. */
  readonly key?: string | undefined;
  /** The waiting statement. The server may truncate it. */
  readonly statement?: string | undefined;
}
