import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { startTsOfLock, startTsOfWritingLock } from '../mvcc/lock-codec.js';
import type { MvccView } from '../mvcc/mvcc-view.js';

const open = new Uint8Array(0);

/** Where a lock is. */
export interface LockPlace {
  /** Encoded. */
  readonly key: Uint8Array;
  readonly startTs: bigint;
}

/**
 * Finds the lock with the smallest start timestamp below `bound`, ignoring pessimistic locks, which write nothing.
 * Among equals it returns the last, which a clean-up removes last. It decodes no lock, because clients poll every store
 * for this and a large transaction has a lock on each key.
 */
export function oldestWritingLock(reader: SyncEngineReader, range: EngineRange, bound: bigint): LockPlace | undefined {
  let oldest: LockPlace | undefined;
  reader.iterate({ ...range, family: 'lock' }, (key, bytes) => {
    const startTs = startTsOfWritingLock(bytes);
    if (startTs !== undefined && startTs < bound && startTs <= (oldest?.startTs ?? bound)) oldest = { key, startTs };
  });
  return oldest;
}

/** Whether a lock that `oldestWritingLock` has found is still there. */
export function mayStillWrite(reader: SyncEngineReader, { key, startTs }: LockPlace): boolean {
  const bytes = reader.get(key, 'lock');
  return bytes !== undefined && startTsOfWritingLock(bytes) === startTs;
}

/** What a step over locks has seen. */
export interface LockAges {
  /** The smallest start time stamp; undefined: there was no lock. */
  readonly oldest: bigint | undefined;
  readonly locks: number;
  /** The encoded key to go on from; undefined: there are no more. */
  readonly next: Uint8Array | undefined;
}

/** The age of locks of all kinds, at most `limit` of them at a time, and all those in memory. */
export function oldestOfLocks({ reader, memoryLocks }: MvccView, range: EngineRange, limit: number): LockAges {
  let oldest: bigint | undefined;
  let locks = 0;
  let next: Uint8Array | undefined;
  const note = (startTs: bigint | undefined): void => {
    if (startTs !== undefined && (oldest === undefined || startTs < oldest)) oldest = startTs;
  };
  for (const [, { startTs }] of memoryLocks?.range(open, open) ?? []) note(startTs);
  reader.iterate({ ...range, family: 'lock' }, (key, bytes) => {
    if (locks === limit) {
      next = key;
      return false;
    }
    locks += 1;
    note(startTsOfLock(bytes));
    return true;
  });
  return { oldest, locks, next };
}
