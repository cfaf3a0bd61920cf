import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { startTsOfLock, startTsOfWritingLock } from '../mvcc/lock-codec.js';
import type { MvccView } from '../mvcc/mvcc-view.js';

const open = new Uint8Array(0);

/** A lock's key and start timestamp. */
export interface LockPlace {
  /** The encoded key. */
  readonly key: Uint8Array;
  readonly startTs: bigint;
}

/**
 * Finds the lock with the smallest start timestamp below `bound`, ignoring pessimistic and shared locks, which write no
 * data.
 *
 * If several locks have that timestamp, it returns the last in key order, because lock resolution removes that lock
 * last. It decodes only the start timestamp of each lock. This has to be fast, because clients poll every store for the
 * result and a large transaction has a lock on each key.
 */
export function oldestWritingLock(reader: SyncEngineReader, range: EngineRange, bound: bigint): LockPlace | undefined {
  let oldest: LockPlace | undefined;
  reader.iterate({ ...range, family: 'lock' }, (key, bytes) => {
    const startTs = startTsOfWritingLock(bytes);
    if (startTs !== undefined && startTs < bound && startTs <= (oldest?.startTs ?? bound)) oldest = { key, startTs };
  });
  return oldest;
}

/** Whether a lock that `oldestWritingLock` found still exists. */
export function mayStillWrite(reader: SyncEngineReader, { key, startTs }: LockPlace): boolean {
  const bytes = reader.get(key, 'lock');
  return bytes !== undefined && startTsOfWritingLock(bytes) === startTs;
}

/** The result of one step of a lock scan. */
export interface LockAges {
  /** The smallest start timestamp, or undefined if there was no lock. */
  readonly oldest: bigint | undefined;
  readonly locks: number;
  /** The encoded key at which to continue, or undefined at the end. */
  readonly next: Uint8Array | undefined;
}

/** Finds the oldest lock of any kind among at most `limit` stored locks and all in-memory locks. */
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
