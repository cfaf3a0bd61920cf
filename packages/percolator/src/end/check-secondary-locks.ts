import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter } from '../mvcc/mvcc-writer.js';
import { rollBackMissing } from '../mvcc/rollback.js';
import { foreignLockOf } from '../mvcc/shared-locks.js';

/**
 * KvCheckSecondaryLocks: returns the locks if all keys are prewritten. Otherwise the first key that is not prewritten
 * decides the outcome: the response has that key's commit timestamp, or 0 for a rollback. If the key has no commit or
 * rollback record, a protected rollback record (one that later rollbacks do not delete) is written.
 */
export function checkSecondaryLocks(
  view: MvccView,
  request: kvrpcpb.CheckSecondaryLocksRequest,
): ActionResult<kvrpcpb.CheckSecondaryLocksResponse> {
  const { keys, startVersion: startTs } = request;
  const reader = new MvccReader(view);
  const writer = new MvccWriter();
  const reply = { regionError: undefined, error: undefined, execDetailsV2: undefined };
  const locks: kvrpcpb.LockInfo[] = [];
  for (const raw of keys) {
    const key = new MvccKey(raw);
    const record = reader.lock(key);
    // Async commit never uses shared locks, so a shared lock is no evidence of a prewrite and is left in place.
    const lock = record?.kind === 'shared' ? undefined : record;
    const isOwn = lock?.startTs === startTs;
    if (isOwn && lock.kind !== 'pessimistic') {
      locks.push(lockInfoOf(raw, lock));
      continue;
    }
    if (isOwn) writer.unlock(key, startTs, 0n);
    const known = reader.commitRecord(key, startTs);
    if (isOwn && !lock.lockedWithConflict && known.state !== 'none') {
      writer.recordPanic(
        `txn record found but not expected: transaction ${startTs} has a pessimistic lock on a key where it has ended`,
      );
    }
    if (known.state === 'committed') return writer.result({ ...reply, locks: [], commitTs: known.commitTs });
    if (known.state === 'none') {
      const { overlapped } = known;
      const foreignLock = foreignLockOf(record, startTs);
      rollBackMissing(reader, writer, key, startTs, { overlapped, foreignLock, protect: true, collapse: true });
    }
    return writer.result({ ...reply, locks: [], commitTs: 0n });
  }
  return writer.result({ ...reply, locks, commitTs: 0n });
}
