import type { kvrpcpb } from '@tikv-client/kvproto';

/** A transaction's commit timestamp, or 0n if it was rolled back. */
type CommitTs = bigint;

const everyLock = { context: undefined, isAsync: false, isTxnFile: false } as const;

/** KvResolveLock for one transaction: commits or rolls back these keys, or without keys all its locks in the region. */
export function resolveLockRequest(
  startTs: bigint,
  commitTs: CommitTs,
  keys: Uint8Array[],
): kvrpcpb.ResolveLockRequest {
  return { ...everyLock, startVersion: startTs, commitVersion: commitTs, txnInfos: [], keys };
}

/** KvResolveLock for several transactions, identified by start timestamp: resolves all their locks in the region. */
export function resolveManyLocksRequest(outcomes: Iterable<readonly [bigint, CommitTs]>): kvrpcpb.ResolveLockRequest {
  const txnInfos = Array.from(outcomes, ([txn, status]) => ({ txn, status, isTxnFile: false }));
  return { ...everyLock, startVersion: 0n, commitVersion: 0n, txnInfos, keys: [] };
}
