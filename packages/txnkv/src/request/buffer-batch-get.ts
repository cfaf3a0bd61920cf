import { compareBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KvBufferBatchGet: reads the transaction's own flushed writes. A delete has an empty value. The keys are sorted and
 * distinct, because TiKV 8.0.0 reads them with a cursor that only moves forward.
 */
export function bufferBatchGetRequest(startTs: bigint, keys: Uint8Array[]): kvrpcpb.BufferBatchGetRequest {
  const distinct = keys.toSorted(compareBytes).filter((key, index, sorted) => {
    const previous = sorted[index - 1];
    return previous === undefined || compareBytes(previous, key) !== 0;
  });
  return { context: undefined, keys: distinct, version: startTs };
}
