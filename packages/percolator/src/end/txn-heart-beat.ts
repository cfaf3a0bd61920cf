import type { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import type { Lock } from '../mvcc/lock.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter, unchanged } from '../mvcc/mvcc-writer.js';
import { ownLockOf } from '../mvcc/shared-locks.js';

/**
 * KvTxnHeartBeat: extends a lock's TTL, and never shortens it. It checks neither whether the lock has expired nor
 * whether the key is the primary. `minCommitTs` applies only to locks that a pipelined transaction wrote with KvFlush.
 */
export function txnHeartBeat(
  view: MvccView,
  request: kvrpcpb.TxnHeartBeatRequest,
): ActionResult<kvrpcpb.TxnHeartBeatResponse> {
  const { primaryLock, startVersion: startTs } = request;
  const key = new MvccKey(primaryLock);
  const own = ownLockOf(new MvccReader(view).lock(key), startTs);
  const reply = { regionError: undefined, error: undefined, execDetailsV2: undefined };
  if (own === undefined) {
    return unchanged({ ...reply, error: keyErrors.txnNotFound(startTs, primaryLock), lockTtl: 0n });
  }
  const { lock, bundle } = own;
  // A key with shared locks is never a primary key, so a heartbeat for it is rejected.
  if (bundle !== undefined) {
    return unchanged({ ...reply, error: keyErrors.primaryMismatch(lockInfoOf(primaryLock, bundle)), lockTtl: 0n });
  }
  const extended = extendLock(lock, request);
  const writer = new MvccWriter();
  if (extended.ttlMs !== lock.ttlMs || extended.minCommitTs !== lock.minCommitTs) writer.putLock(key, extended);
  return writer.result({ ...reply, lockTtl: extended.ttlMs });
}

function extendLock(lock: Lock, { adviseLockTtl, minCommitTs }: kvrpcpb.TxnHeartBeatRequest): Lock {
  const mayPush = !lock.useAsyncCommit && lock.generation > 0n;
  return {
    ...lock,
    ttlMs: adviseLockTtl > lock.ttlMs ? adviseLockTtl : lock.ttlMs,
    minCommitTs: mayPush && minCommitTs > lock.minCommitTs ? minCommitTs : lock.minCommitTs,
  };
}
