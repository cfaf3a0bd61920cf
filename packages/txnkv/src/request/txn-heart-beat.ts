import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KvTxnHeartBeat: extends the primary lock's TTL to at least `ttlMs`, counted from the start timestamp. A large
 * transaction passes `minCommitTs`, below which it will not commit.
 */
export function txnHeartBeatRequest(
  primary: Uint8Array,
  startTs: bigint,
  ttlMs: number,
  minCommitTs = 0n,
): kvrpcpb.TxnHeartBeatRequest {
  return {
    context: undefined,
    primaryLock: primary,
    startVersion: startTs,
    adviseLockTtl: BigInt(ttlMs),
    minCommitTs,
    isTxnFile: false,
  };
}
