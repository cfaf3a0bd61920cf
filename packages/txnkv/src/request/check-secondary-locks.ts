import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KvCheckSecondaryLocks: returns an async-commit transaction's locks, and prevents a missing one from being written
 * later.
 */
export function checkSecondaryLocksRequest(startTs: bigint, keys: Uint8Array[]): kvrpcpb.CheckSecondaryLocksRequest {
  return { context: undefined, keys, startVersion: startTs };
}
