import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KvBatchRollback: removes pessimistic and prewrite locks, and writes records that reject the transaction's later
 * writes to the keys.
 */
export function batchRollbackRequest(startTs: bigint, keys: Uint8Array[]): kvrpcpb.BatchRollbackRequest {
  return { context: undefined, startVersion: startTs, keys, isTxnFile: false };
}
