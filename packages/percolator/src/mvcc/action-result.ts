import type { WriteBatch } from '@tikv-client/engine';
import type { Lock, LockRecord, SharedLocks } from './lock.js';

/** A key whose lock the batch removes, so that its waiters can be woken. */
export interface ReleasedLock {
  readonly key: Uint8Array;
  readonly startTs: bigint;
  /** 0: rolled back. */
  readonly commitTs: bigint;
}

/** A pessimistic lock that the action grants. It is not in the batch, unless it is shared: the store decides where it lives. */
export interface AcquiredLock {
  readonly key: Uint8Array;
  readonly lock: Lock;
  /** The first lock of those that share the key: it is in the batch. */
  readonly bundle?: SharedLocks | undefined;
}

/** A lock that readers must see from now until the batch is applied. Async and one-phase commits set these. */
export type GuardedLock = AcquiredLock;

/** The locks that block a pessimistic request. It may wait until all are released, and then run again. */
export interface LockWait {
  readonly key: Uint8Array;
  readonly lock: LockRecord;
}

/**
 * The decision of an action, which has no effect yet. The caller applies the batch and then sends the response. A
 * change to the lock column family also removes that key's in-memory lock.
 */
export interface ActionResult<Reply> {
  readonly reply: Reply;
  readonly batch: WriteBatch;
  readonly released: readonly ReleasedLock[];
  readonly acquired: readonly AcquiredLock[];
  readonly guarded: readonly GuardedLock[];
  /** Set when a pessimistic lock request ran into a lock: `reply` is what it gets if it does not wait. */
  readonly wait: LockWait | undefined;
  /** Set if a real TiKV panics on this request with this data: the cause. The other fields describe a harmless outcome. */
  readonly panic?: string | undefined;
}
