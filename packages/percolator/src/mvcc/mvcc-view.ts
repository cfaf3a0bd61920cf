import type { SyncEngineReader } from '@tikv-client/engine';
import type { Lock } from './lock.js';

/** The leader's in-memory pessimistic locks, which override the lock column family. Keys are not encoded. */
export interface LockView {
  get(key: Uint8Array): Lock | undefined;
  /** In key order; empty bounds are open. */
  range(start: Uint8Array, end: Uint8Array): Iterable<readonly [key: Uint8Array, lock: Lock]>;
}

/** Rules of older TiKV releases that replace the current ones. */
export interface LegacyRules {
  /**
   * As before TiKV 7.2, a pessimistic lock is never recognised as stale. A lock that was taken despite a conflict is not
   * marked, and a status check does not remove a lock that names another primary.
   */
  readonly trustsPessimisticLocks: boolean;
  /** As before TiKV 7.1, committing a pessimistic lock writes a `Lock` record. */
  readonly commitsPessimisticLocks: boolean;
  /**
   * As in every release up to 8.5, a key error has no `txn_lock_not_found` or `debug_info`, and an `MvccWrite` has no
   * `has_overlapped_rollback`.
   */
  readonly omitsMvccDetails: boolean;
  /** As in TiKV 8.1, KvScanLock lists a key twice if it has both a stored and an in-memory lock. */
  readonly repeatsScannedLocks?: boolean | undefined;
}

/**
 * The state that a transactional command reads. `reader` has the column families `default`, `lock` and `write`. Its
 * keys are memcomparable, and the keys in `default` and `write` end in a descending timestamp.
 */
export interface MvccView {
  readonly reader: SyncEngineReader;
  readonly memoryLocks?: LockView | undefined;
  /** Without it, the rules are those of TiKV's main branch. */
  readonly legacy?: LegacyRules | undefined;
}
