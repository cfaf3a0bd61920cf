import type { SyncEngineReader } from '@tikv-client/engine';
import type { Lock } from './lock.js';

/** The leader's in-memory pessimistic locks, which override the lock column family. Keys are not encoded. */
export interface LockView {
  get(key: Uint8Array): Lock | undefined;
  /** In key order; empty bounds are open. */
  range(start: Uint8Array, end: Uint8Array): Iterable<readonly [key: Uint8Array, lock: Lock]>;
}

/**
 * The state that a transactional command reads. `reader` has the column families `default`, `lock` and `write`. Its
 * keys are memcomparable, and the keys in `default` and `write` end in a descending timestamp.
 */
export interface MvccView {
  readonly reader: SyncEngineReader;
  readonly memoryLocks?: LockView | undefined;
}
