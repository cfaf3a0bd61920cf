import type { kvrpcpb } from '@tikv-client/kvproto';
import { lockInfoOf, keyErrors, readConflict } from '@tikv-client/percolator';
import type { GuardedLock, ReadScope } from '@tikv-client/percolator';
import { compareKeys } from '../../../region/region-range.js';
import { keyText } from '../key-text.js';

/**
 * The store's guarded locks: the in-memory locks of async and one-phase commits in flight, which TiKV keeps in its
 * concurrency manager. They block readers from the moment the commit timestamp is chosen until the write is applied.
 * Keys are user keys.
 */
export class GuardedLocks {
  readonly #locks = new Map<string, GuardedLock>();

  get isEmpty(): boolean {
    return this.#locks.size === 0;
  }

  get size(): number {
    return this.#locks.size;
  }

  add(locks: readonly GuardedLock[]): void {
    for (const lock of locks) this.#locks.set(keyText(lock.key), lock);
  }

  remove(locks: readonly GuardedLock[]): void {
    for (const lock of locks) {
      const text = keyText(lock.key);
      // The command's latches keep other commands from replacing the entry, unless the store was reset meanwhile.
      if (this.#locks.get(text) === lock) this.#locks.delete(text);
    }
  }

  /** The conflict error for a read of these keys, if any. */
  conflict(keys: readonly Uint8Array[], scope: ReadScope): kvrpcpb.KeyError | undefined {
    for (const key of keys) {
      const found = this.#locks.get(keyText(key));
      const error = found === undefined ? undefined : readConflict(found.lock, key, scope);
      if (error !== undefined) return error;
    }
    return undefined;
  }

  /** The conflict error for a read of a range, if any. An empty end is unbounded. */
  conflictInRange(start: Uint8Array, end: Uint8Array, scope: ReadScope): kvrpcpb.KeyError | undefined {
    for (const { key, lock } of this.#locks.values()) {
      const error = isInside(key, start, end) ? readConflict(lock, key, scope) : undefined;
      if (error !== undefined) return error;
    }
    return undefined;
  }

  /** The error for a lock scan up to `maxVersion`, if any. Every kind of lock blocks it. */
  lockedInRange(start: Uint8Array, end: Uint8Array, maxVersion: bigint): kvrpcpb.KeyError | undefined {
    for (const { key, lock } of this.#locks.values()) {
      if (lock.startTs <= maxVersion && isInside(key, start, end)) return keyErrors.locked(lockInfoOf(key, lock));
    }
    return undefined;
  }

  /** The smallest start timestamp of the locks, or `bound` if that is smaller. */
  oldestStartTs(bound: bigint): bigint {
    let oldest = bound;
    for (const { lock } of this.#locks.values()) if (lock.startTs < oldest) oldest = lock.startTs;
    return oldest;
  }

  clear(): void {
    this.#locks.clear();
  }
}

function isInside(key: Uint8Array, start: Uint8Array, end: Uint8Array): boolean {
  return compareKeys(key, start) >= 0 && (end.length === 0 || compareKeys(key, end) < 0);
}
