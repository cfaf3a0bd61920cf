import { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult, LockWait, ReleasedLock } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter, unchanged } from '../mvcc/mvcc-writer.js';
import { lockKey } from './lock-key.js';
import type { KeyLocked } from './lock-key.js';
import { isForceLock, lockGranted, lockRefusal, requestRejection, wokenConflict } from './lock-reply.js';

/** The store's state for a pessimistic lock request that has waited. */
export interface PessimisticLockState {
  /** The lock whose release has woken this waiting request. */
  readonly wokenBy?: ReleasedLock | undefined;
  /** The request has waited and is run again. @default false */
  readonly resumed?: boolean | undefined;
}

/**
 * KvPessimisticLock: locks all keys of the request or none. `wait` reports the blocking lock.
 *
 * When woken, a normal-mode request gets a conflict, and a force-mode request (`wake_up_mode` ForceLock) runs again.
 * When an exclusive request meets shared locks, its first attempt only closes the key to new holders, and its next
 * attempt waits.
 */
export function pessimisticLock(
  view: MvccView,
  request: kvrpcpb.PessimisticLockRequest,
  { wokenBy, resumed = false }: PessimisticLockState = {},
): ActionResult<kvrpcpb.PessimisticLockResponse> {
  const force = isForceLock(request);
  if (wokenBy !== undefined && !force) return unchanged(lockRefusal(request, wokenConflict(request, wokenBy)));
  const malformed = validationError(request, force);
  if (malformed !== undefined) return unchanged(requestRejection(keyErrors.other(malformed)));
  const hasWaited = resumed || wokenBy !== undefined;
  // The key gets its own failed result only if the request has waited or could wait. Any other error fails the request
  // as a whole.
  const rejection = (error: kvrpcpb.KeyError, wait?: LockWait): kvrpcpb.PessimisticLockResponse =>
    hasWaited || wait !== undefined ? lockRefusal(request, error) : requestRejection(error);
  const reader = new MvccReader(view);
  const writer = new MvccWriter();
  const locked: KeyLocked[] = [];
  for (const { op, key: raw, assertion } of request.mutations) {
    const key = new MvccKey(raw);
    const outcome = lockKey(reader, writer, key, {
      request,
      force,
      shouldNotExist: assertion === kvrpcpb.Assertion.NotExist,
      shared: op === kvrpcpb.Op.SharedPessimisticLock,
      resumed: hasWaited,
    });
    if (outcome.kind === 'closed') {
      const closing = new MvccWriter();
      closing.putShared(key, outcome.bundle);
      return closing.result(rejection(keyErrors.locked(lockInfoOf(raw, outcome.bundle))));
    }
    if (outcome.kind === 'refused') return unchanged(rejection(outcome.error, outcome.wait), outcome.wait);
    locked.push(outcome);
  }
  return writer.result(lockGranted(request, locked));
}

function validationError({ mutations }: kvrpcpb.PessimisticLockRequest, force: boolean): string | undefined {
  if (force && mutations.length > 1) {
    return 'multiple keys in a single request with allowed_lock_with_conflict set is not allowed';
  }
  const { PessimisticLock, SharedPessimisticLock } = kvrpcpb.Op;
  const isLock = mutations.every(({ op }) => op === PessimisticLock || op === SharedPessimisticLock);
  return isLock ? undefined : 'mismatch Op in pessimistic lock mutations';
}
