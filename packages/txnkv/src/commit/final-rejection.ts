import { equalBytes } from '@tikv-client/codec';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { leavesLock } from './mutation-plan.js';

/**
 * Whether a key error of a prewrite proves that no attempt of the same request has succeeded or will succeed.
 *
 * A store looks for the transaction's lock and commit record on a key before it reports one of these errors for that
 * key. A key that is only checked for absence has neither, even after a one-phase commit, so its errors prove nothing.
 * Any other error, such as an I/O error of the storage engine, applies to its own attempt only.
 */
export function rulesOutCommit(error: kvrpcpb.KeyError, mutations: readonly kvrpcpb.Mutation[]): boolean {
  if (error.abort.includes('PessimisticLockNotFound')) return true;
  const key = (error.conflict ?? error.alreadyExist ?? error.assertionFailed)?.key;
  return key !== undefined && !mutations.some((mutation) => !leavesLock(mutation) && equalBytes(mutation.key, key));
}
