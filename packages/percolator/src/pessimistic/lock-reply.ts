import { kvrpcpb } from '@tikv-client/kvproto';
import type { ReleasedLock } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import type { KeyLocked } from './lock-key.js';

const { PessimisticLockKeyResultType: ResultType } = kvrpcpb;
const nothing = new Uint8Array(0);
const empty: kvrpcpb.PessimisticLockResponse = kvrpcpb.PessimisticLockResponse.fromPartial({});

export function isForceLock({ wakeUpMode }: kvrpcpb.PessimisticLockRequest): boolean {
  return wakeUpMode === kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock;
}

/**
 * The response to a lock request that failed as a whole. It has no results, even in force mode (`wake_up_mode`
 * ForceLock).
 */
export function requestRejection(error: kvrpcpb.KeyError): kvrpcpb.PessimisticLockResponse {
  return { ...empty, errors: [error] };
}

/**
 * The response to a lock request that failed on another transaction's lock, or after waiting. In force mode, `results`
 * also has a failed entry for the key.
 */
export function lockRefusal(
  request: kvrpcpb.PessimisticLockRequest,
  error: kvrpcpb.KeyError,
): kvrpcpb.PessimisticLockResponse {
  const failed = { type: ResultType.LockResultFailed, value: nothing, existence: false, ...noConflict };
  return { ...empty, errors: [error], results: isForceLock(request) ? [failed] : [] };
}

/**
 * The error for a lock request that is woken from waiting and is not in force mode. The request does not get the lock.
 * It gets a write conflict, which makes the client retry.
 */
export function wokenConflict(
  { startVersion: startTs, primaryLock: primary }: kvrpcpb.PessimisticLockRequest,
  { key, startTs: conflictTs, commitTs: conflictCommitTs }: ReleasedLock,
): kvrpcpb.KeyError {
  return keyErrors.conflict({ startTs, conflictTs, conflictCommitTs, key, primary, reason: 'PessimisticRetry' });
}

export function lockGranted(
  request: kvrpcpb.PessimisticLockRequest,
  keys: readonly KeyLocked[],
): kvrpcpb.PessimisticLockResponse {
  const { returnValues, checkExistence } = request;
  if (isForceLock(request)) return { ...empty, results: keys.map((key) => forcedResult(request, key)) };
  return {
    ...empty,
    values: returnValues ? keys.map(({ value }) => value ?? nothing) : [],
    notFounds: returnValues || checkExistence ? keys.map(({ exists }) => !exists) : [],
  };
}

const noConflict = { lockedWithConflictTs: 0n, skipResolvingLock: false } as const;

function forcedResult(
  { returnValues, checkExistence }: kvrpcpb.PessimisticLockRequest,
  { value = nothing, exists, conflictTs }: KeyLocked,
): kvrpcpb.PessimisticLockKeyResult {
  if (conflictTs !== undefined) {
    const type = ResultType.LockResultLockedWithConflict;
    return { ...noConflict, type, value, existence: exists, lockedWithConflictTs: conflictTs };
  }
  const existence = exists && (returnValues || checkExistence);
  return { ...noConflict, type: ResultType.LockResultNormal, value, existence };
}
