import { compareBytes, encodeBytes, nextKey } from '@tikv-client/codec';
import type { EngineRange } from '@tikv-client/engine';
import type { Lock, LockRecord, SharedLocks } from '../mvcc/lock.js';
import { decodeLockRecord } from '../mvcc/lock-codec.js';
import { rawKeyOf } from '../mvcc/mvcc-key.js';
import type { LockView, MvccView } from '../mvcc/mvcc-view.js';
import { holdersOf } from '../mvcc/shared-locks.js';

/** A lock that a search found, with its unencoded key. */
export interface FoundLock {
  readonly key: Uint8Array;
  readonly lock: Lock;
  /**
   * If the lock is shared, all shared locks on its key. Each of them that the search accepts is also a separate result.
   */
  readonly bundle: SharedLocks | undefined;
}

/** One page of a search for locks. */
export interface FoundLocks {
  /** In key order. Shared locks on one key are ordered by `startTs`. */
  readonly locks: readonly FoundLock[];
  /** The encoded key at which to continue, or `undefined` at the end. */
  readonly next: Uint8Array | undefined;
}

/** Selects the locks that a search returns. */
export type AcceptLock = (lock: Lock, key: Uint8Array) => boolean;

interface LockEntry {
  readonly encoded: Uint8Array;
  readonly record: LockRecord;
}

/**
 * Finds up to `limit` accepted locks in the lock column family, or all of them if `limit` is 0. Like region-wide
 * KvResolveLock, it ignores in-memory locks. Bounds are encoded.
 */
export function findLocks({ reader }: MvccView, range: EngineRange, accept: AcceptLock, limit: number): FoundLocks {
  return collectLocks({ reader }, range, accept, limit);
}

/** Like `findLocks`, including in-memory locks. */
export function findAllLocks(view: MvccView, range: EngineRange, accept: AcceptLock, limit: number): FoundLocks {
  return collectLocks(view, range, accept, limit);
}

/**
 * Finds the pessimistic locks, in memory and in the lock column family, that a KVPessimisticRollback without keys
 * applies to.
 */
export function findPessimisticLocks(
  view: MvccView,
  range: EngineRange,
  startTs: bigint,
  forUpdateTs: bigint,
  limit: number,
): FoundLocks {
  return collectLocks(view, range, (lock) => isPessimisticLockOf(lock, startTs, forUpdateTs), limit);
}

/** Whether this is a pessimistic lock of the transaction, taken at or before `forUpdateTs`. */
export function isPessimisticLockOf(lock: Lock, startTs: bigint, forUpdateTs: bigint): boolean {
  return lock.kind === 'pessimistic' && lock.startTs === startTs && lock.forUpdateTs <= forUpdateTs;
}

function collectLocks(view: MvccView, range: EngineRange, accept: AcceptLock, limit: number): FoundLocks {
  const locks: FoundLock[] = [];
  let next: Uint8Array | undefined;
  walkLocks(view, range, ({ encoded, record }) => {
    const key = rawKeyOf(encoded);
    const bundle = record.kind === 'shared' ? record : undefined;
    const accepted = holdersOf(record).filter((lock) => accept(lock, key));
    for (const [index, lock] of accepted.entries()) {
      locks.push({ key, lock, bundle });
      if (locks.length !== limit) continue;
      // Resume at this key if it has more shared locks. By then, the caller must have removed the locks returned here.
      next = index === accepted.length - 1 ? nextKey(encoded) : encoded;
      return false;
    }
    return true;
  });
  return { locks, next };
}

/** Visits locks in key order. An in-memory lock hides a stored lock on the same key. */
function walkLocks({ reader, memoryLocks }: MvccView, range: EngineRange, visit: (entry: LockEntry) => boolean): void {
  const inMemory = memoryLocks === undefined ? [] : memoryLocksIn(memoryLocks, range);
  let at = 0;
  let goOn = true;
  const visitMemoryUpTo = (encoded: Uint8Array | undefined): void => {
    for (; goOn && at < inMemory.length; at += 1) {
      const entry = inMemory[at]!;
      if (encoded !== undefined && compareBytes(entry.encoded, encoded) > 0) return;
      goOn = visit(entry);
    }
  };
  reader.iterate({ ...range, family: 'lock' }, (encoded, bytes) => {
    visitMemoryUpTo(encoded);
    const previous = inMemory[at - 1];
    const isHidden = previous !== undefined && compareBytes(previous.encoded, encoded) === 0;
    if (goOn && !isHidden) goOn = visit({ encoded, record: decodeLockRecord(bytes) });
    return goOn;
  });
  visitMemoryUpTo(undefined);
}

/** Filters all in-memory locks by encoded key, because a region's bounds may not be decodable. */
function memoryLocksIn(memoryLocks: LockView, { start, end }: EngineRange): LockEntry[] {
  const open = new Uint8Array(0);
  const entry: LockEntry[] = [];
  for (const [key, lock] of memoryLocks.range(open, open)) {
    const encoded = encodeBytes(key);
    if (start !== undefined && compareBytes(encoded, start) < 0) continue;
    if (end !== undefined && end.length > 0 && compareBytes(encoded, end) >= 0) break;
    entry.push({ encoded, record: lock });
  }
  return entry;
}
