import type { Lock } from '../mvcc/lock.js';

const logicalBits = 18n;

/** Whether the lock's TTL has passed, compared strictly and in whole ms. With a `currentTs` of 0, nothing expires. */
export function isExpired(lock: Lock, currentTs: bigint): boolean {
  return (lock.startTs >> logicalBits) + lock.ttlMs < currentTs >> logicalBits;
}
