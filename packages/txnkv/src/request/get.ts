import type { kvrpcpb } from '@tikv-client/kvproto';

/** KvGet: reads a key at a timestamp. */
export function getRequest(key: Uint8Array, version: bigint): kvrpcpb.GetRequest {
  return { context: undefined, key, version, needCommitTs: false };
}
