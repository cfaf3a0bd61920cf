import { kvrpcpb } from '@tikv-client/kvproto';
import { keyErrors } from '../mvcc/key-errors.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import type { Lock, SharedLocks } from '../mvcc/lock.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader } from '../mvcc/mvcc-reader.js';
import { ownLockOf } from '../mvcc/shared-locks.js';
import { checkAssertion } from './assertion-check.js';
import { mustNotExist } from './constraint-check.js';
import type { PrewriteMutation, PrewriteRules } from './prewrite-rules.js';
import { Rejection } from './rejection.js';

export type LockCheck =
  /** Nothing locks the key. */
  | { readonly state: 'free' }
  /**
   * The transaction's pessimistic lock, or undefined if it was lost but still counts as held (see `amend`). `bundle` is
   * set for a shared lock.
   */
  | { readonly state: 'pessimistic'; readonly lock: Lock | undefined; readonly bundle?: SharedLocks | undefined }
  /** The transaction's lock from an earlier KvFlush, to be overwritten. */
  | { readonly state: 'flushed'; readonly lock: Lock }
  /** Already prewritten, so there is nothing to do. */
  | { readonly state: 'done'; readonly lock: Lock };

/** Checks the existing lock on a mutation's key. */
export function checkLock(
  reader: MvccReader,
  key: MvccKey,
  item: PrewriteMutation,
  rules: PrewriteRules,
): Rejection | LockCheck {
  const record = reader.lock(key);
  const isShared = item.mutation.op === kvrpcpb.Op.SharedLock;
  if (record === undefined) {
    if (item.check !== 'lock') return { state: 'free' };
    // Shared locks are always persisted, so a missing one was not lost and cannot be amended.
    return isShared ? lockNotFound(rules, key, 'LockMissingAmendFail') : amend(reader, key, item, rules);
  }
  if (record.kind !== 'shared') {
    if (isShared) return new Rejection('locked', keyErrors.locked(lockInfoOf(key.raw, record)));
    return checkSingleLock(key, item, rules, record);
  }
  const own = ownLockOf(record, rules.startTs);
  if (own === undefined) {
    if (isShared) return lockNotFound(rules, key, 'LockMissingAmendFail');
    return new Rejection('locked', keyErrors.locked(lockInfoOf(key.raw, record)));
  }
  if (!isShared)
    return new Rejection('other', keyErrors.otherInMvcc('use Op::SharedLock to prewrite on a shared lock'));
  const found = checkSingleLock(key, item, rules, own.lock);
  return !(found instanceof Rejection) && found.state === 'pessimistic' ? { ...found, bundle: record } : found;
}

function checkSingleLock(
  key: MvccKey,
  item: PrewriteMutation,
  rules: PrewriteRules,
  lock: Lock,
): Rejection | LockCheck {
  const { startTs, pessimistic, generation } = rules;
  if (lock.startTs !== startTs) {
    if (item.check === 'lock') return lockNotFound(rules, key, 'LockTsMismatch');
    return new Rejection('locked', keyErrors.locked(foreignLockInfo(key, lock, pessimistic)));
  }
  if (lock.kind === 'pessimistic') {
    if (!pessimistic) return new Rejection('other', keyErrors.lockTypeNotMatch(startTs, key.raw, true));
    const expected = item.expectedForUpdateTs;
    if (expected !== undefined && lock.forUpdateTs !== expected) {
      return lockNotFound(rules, key, 'LockForUpdateTsMismatch');
    }
    return { state: 'pessimistic', lock };
  }
  if (lock.generation === 0n || lock.generation >= generation) return { state: 'done', lock };
  if (mustNotExist(item.mutation.op) && lock.kind === 'put') {
    return new Rejection('other', keyErrors.alreadyExist(key.raw));
  }
  return { state: 'flushed', lock };
}

/**
 * Describes another transaction's lock. A pessimistic transaction must not wait for that lock to expire, so it is given
 * a TTL of 0.
 */
function foreignLockInfo(key: MvccKey, lock: Lock, pessimistic: boolean): kvrpcpb.LockInfo {
  const info = lockInfoOf(key.raw, lock);
  return pessimistic ? { ...info, lockTtl: 0n } : info;
}

/**
 * An in-memory lock can be lost. It is amended (treated as held) if the key has no write since the transaction started.
 */
function amend(reader: MvccReader, key: MvccKey, item: PrewriteMutation, rules: PrewriteRules): Rejection | LockCheck {
  const newest = reader.newestWrite(key);
  if (newest !== undefined && newest.commitTs >= rules.startTs) {
    return lockNotFound(rules, key, 'LockMissingAmendFail');
  }
  return checkAssertion(reader, key, item, rules, { newest }) ?? { state: 'pessimistic', lock: undefined };
}

function lockNotFound(
  { startTs }: PrewriteRules,
  key: MvccKey,
  reason: 'LockTsMismatch' | 'LockForUpdateTsMismatch' | 'LockMissingAmendFail',
): Rejection {
  return new Rejection('lockNotFound', keyErrors.pessimisticLockNotFound(startTs, key.raw, reason));
}
