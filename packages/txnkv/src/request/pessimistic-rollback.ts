import type { kvrpcpb } from '@tikv-client/kvproto';

/**
 * KVPessimisticRollback: releases pessimistic locks taken at or before `forUpdateTs`. Without keys, it releases all
 * such locks of the transaction in the region (TiKV 7.6 or later). It leaves no record, so the transaction can continue.
 */
export function pessimisticRollbackRequest(
  startTs: bigint,
  forUpdateTs: bigint,
  keys: Uint8Array[],
): kvrpcpb.PessimisticRollbackRequest {
  return { context: undefined, startVersion: startTs, forUpdateTs, keys };
}
