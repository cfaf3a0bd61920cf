import { equalBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from './key-errors.js';
import { lockInfoOf } from './lock-info.js';
import type { Lock } from './lock.js';
import { maxTs } from './uint64.js';

/** The timestamp and known transaction outcomes that determine what a read sees. */
export interface ReadScope {
  readonly version: bigint;
  readonly isolation: kvrpcpb.IsolationLevel;
  /** `start_ts` of transactions known not to be visible at `version`: their locks are ignored. */
  readonly bypass: readonly bigint[];
  /**
   * `start_ts` of transactions known to be committed at or below `version`. A read returns the pending value of such a
   * transaction's lock.
   */
  readonly access: readonly bigint[];
  readonly replicaRead: boolean;
}

/** A lock's effect on a read. `readThrough` means that the read returns the lock's pending value. */
export type LockVerdict = 'ignored' | 'readThrough' | 'blocks';

/** Determines a lock's effect on a read. `key` is not encoded. */
export function classifyLock(lock: Lock, key: Uint8Array, scope: ReadScope): LockVerdict {
  if (!blocks(lock, key, scope)) return 'ignored';
  return scope.access.includes(lock.startTs) ? 'readThrough' : 'blocks';
}

/** Returns the error for a read that a lock blocks, or `undefined` if the lock does not block it. */
export function readConflict(lock: Lock, key: Uint8Array, scope: ReadScope): kvrpcpb.KeyError | undefined {
  return classifyLock(lock, key, scope) === 'blocks' ? lockError(lock, key, scope) : undefined;
}

/** The error of a read that a lock blocks, which depends on the isolation level. */
export function lockError(lock: Lock, key: Uint8Array, { version, isolation }: ReadScope): kvrpcpb.KeyError {
  if (isolation !== kvrpcpb.IsolationLevel.RCCheckTS) return keyErrors.locked(lockInfoOf(key, lock));
  return keyErrors.conflict({
    startTs: version,
    conflictTs: lock.startTs,
    conflictCommitTs: 0n,
    key,
    primary: lock.primary,
    reason: 'RcCheckTs',
  });
}

function blocks(lock: Lock, key: Uint8Array, { version, isolation, bypass, replicaRead }: ReadScope): boolean {
  if (isolation === kvrpcpb.IsolationLevel.RC) return false;
  if (lock.kind === 'lock' || lock.kind === 'pessimistic') return false;
  if (isolation === kvrpcpb.IsolationLevel.RCCheckTS) return !bypass.includes(lock.startTs);
  if (lock.startTs > version || lock.minCommitTs > version || bypass.includes(lock.startTs)) return false;
  // A read of the newest version may skip a primary lock: its transaction has not committed yet, so it commits later.
  const isLatest = version === maxTs && !replicaRead;
  return !(isLatest && !lock.useAsyncCommit && !lock.useOnePc && equalBytes(key, lock.primary));
}
