import { ServerError } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';

/**
 * Expands a shared lock into one lock per holder. The outer lock, which only lists the holders, belongs to no
 * transaction and cannot be resolved (client-go rejects it too). Any other lock is returned unchanged.
 */
export function singleLocks(lock: kvrpcpb.LockInfo): readonly kvrpcpb.LockInfo[] {
  if (lock.sharedLockInfos.length > 0) {
    return lock.sharedLockInfos.map((inner) => (inner.key.length === 0 ? { ...inner, key: lock.key } : inner));
  }
  if (lock.lockType === kvrpcpb.Op.SharedLock) {
    throw new ServerError({ message: 'the store reported a shared lock without its holders' });
  }
  return [lock];
}
