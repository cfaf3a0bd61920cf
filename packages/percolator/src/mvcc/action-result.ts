import type { WriteBatch } from '@tikv-client/engine';
import type { Lock, LockRecord, SharedLocks } from './lock.js';

/** A key whose lock the batch removes, so that its waiters can be woken. */
export interface ReleasedLock {
  readonly key: Uint8Array;
  readonly startTs: bigint;
  /** 0 if the transaction was rolled back. */
  readonly commitTs: bigint;
}

/**
 * A pessimistic lock that a command grants. Unless it is shared, it is not in the write batch: the store decides
 * whether to keep it in memory or persist it.
 */
export interface AcquiredLock {
  readonly key: Uint8Array;
  readonly lock: Lock;
  /** Set for the first shared lock on a key, which is already in the batch. */
  readonly bundle?: SharedLocks | undefined;
}

/** A lock that readers must see from now until the batch is applied. Async and one-phase commits set such locks. */
export type GuardedLock = AcquiredLock;

/** The locks that block a pessimistic lock request. The request may wait until all are released, and then run again. */
export interface LockWait {
  readonly key: Uint8Array;
  readonly lock: LockRecord;
}

/**
 * The result of an action, which is a transactional command evaluated as a pure function. Nothing has been written yet:
 * the caller applies the batch and then sends the response. When the batch changes a key in the lock column family, the
 * caller must also remove that key's in-memory lock.
 */
export interface ActionResult<Reply> {
  readonly reply: Reply;
  readonly batch: WriteBatch;
  readonly released: readonly ReleasedLock[];
  readonly acquired: readonly AcquiredLock[];
  readonly guarded: readonly GuardedLock[];
  /** Set if a pessimistic lock request is blocked by a lock. `reply` is its response if it does not wait. */
  readonly wait: LockWait | undefined;
  /** The cause, if a real TiKV panics on this request with this data. The other fields describe a harmless outcome. */
  readonly panic?: string | undefined;
}
