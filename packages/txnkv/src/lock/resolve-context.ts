import type { Backoffer } from '@tikv-client/backoff';

/** The limits of the call, or background task, that resolves locks. */
export interface ResolveContext {
  /** Deadline on the clock's monotonic scale, in milliseconds. */
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /** Returns the caller's backoffer. It is first called when a retry is needed. */
  readonly backoffer: () => Backoffer;
  /**
   * Whether to wait for a primary lock that is not written yet. Otherwise its transaction counts as alive.
   * The client's own calls pass `false`, and look at the blocked key again. A transaction that has rolled back may leave
   * no record on its primary key, so this wait can last until the TTL ends although the lock is gone.
   * @default true
   */
  readonly waitsForPrimary?: boolean | undefined;
}

/** Options of `LockResolver.resolveForRead`. */
export interface ResolveForReadOptions extends ResolveContext {
  /** Cleans up only the keys encountered, whatever the size of their transactions. Point gets use it. @default false */
  readonly lite?: boolean | undefined;
}

/** Options of `LockResolver.resolveForWrite`. */
export interface ResolveForWriteOptions extends ResolveContext {
  /**
   * Rolls back a dead transaction's pessimistic locks in the whole region. Locking and prewrites use it.
   * @default false
   */
  readonly pessimisticRegionResolve?: boolean | undefined;
}

/** Result of resolving locks for a read. */
export interface ReadResolution {
  /** Shortest remaining TTL of the locks that still block the read, in milliseconds. 0 means retry now. */
  readonly ttlMs: number;
  /** Transactions whose locks the read may ignore: for `Context.resolved_locks`. */
  readonly resolved: readonly bigint[];
  /** Transactions that committed at or before the read: for `Context.committed_locks`. */
  readonly committed: readonly bigint[];
}

/** Result of resolving locks for a write. */
export interface WriteResolution {
  /** Shortest remaining TTL of the live locks, in milliseconds. 0 means that all are gone. */
  readonly ttlMs: number;
}
