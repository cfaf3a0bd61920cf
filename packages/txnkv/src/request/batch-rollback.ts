import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KvBatchRollback: removes locks of both kinds, and writes records that reject the transaction's later writes to the
 * keys.
 */
export function batchRollbackRequest(startTs: bigint, keys: Uint8Array[]): kvrpcpb.BatchRollbackRequest {
  return { context: undefined, startVersion: startTs, keys, isTxnFile: false };
}
