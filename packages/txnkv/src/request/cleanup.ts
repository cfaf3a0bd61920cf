import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KvCleanup: removes the transaction's lock on the key, whatever its kind and TTL. It writes a protected rollback
 * record, which later rollbacks do not collapse, and which rejects the transaction's further requests for that key.
 */
export function cleanupRequest(startTs: bigint, key: Uint8Array): kvrpcpb.CleanupRequest {
  return { context: undefined, key, startVersion: startTs, currentTs: 0n };
}
