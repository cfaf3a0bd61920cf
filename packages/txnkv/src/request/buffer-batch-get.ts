import type { kvrpcpb } from '@tikv-client/kvproto';

/** KvBufferBatchGet: reads the transaction's own flushed writes. A delete has an empty value. */
export function bufferBatchGetRequest(startTs: bigint, keys: Uint8Array[]): kvrpcpb.BufferBatchGetRequest {
  return { context: undefined, keys, version: startTs };
}
