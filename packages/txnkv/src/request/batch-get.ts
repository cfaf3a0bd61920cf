import type { kvrpcpb } from '@tikv-client/kvproto';

/** KvBatchGet: reads values at a timestamp, optionally with their commit timestamps. */
export function batchGetRequest(keys: Uint8Array[], version: bigint, needCommitTs: boolean): kvrpcpb.BatchGetRequest {
  return { context: undefined, keys, version, needCommitTs };
}
