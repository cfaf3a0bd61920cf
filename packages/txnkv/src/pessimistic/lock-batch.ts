import { backoffKinds } from '@tikv-client/backoff';
import { DeadlineExceededError } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import type { Regroup } from '@tikv-client/region-request';
import { regroup } from '@tikv-client/region-request';
import type { BatchTarget } from '../request/key-batches.js';
import type { ReadComponents } from '../snapshot/components.js';
import { keyLockedError } from '../request/key-error.js';
import type { LockAttempt, LockFinding, LockTarget } from '../request/pessimistic-lock.js';
import { pessimisticLockRequest, readPessimisticLocks } from '../request/pessimistic-lock.js';
import { singleLocks } from '../request/single-locks.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { LockSettings } from './lock-options.js';
import { storeWaitMs } from './lock-options.js';

/** A lock that changed hands within this time is live, so its status is not checked (client-go: skip resolving). */
const freshLockMs = 300;
const immediateResponseMs = 5;
/** With less time left, a retry would time out before it could report the blocking lock. */
const minRemainingMs = 5;

/** Locks keys of one region, waiting for other transactions' locks as `lockSettings.wait` allows. */
export async function lockBatch(
  components: ReadComponents,
  core: TransactionCore,
  targets: readonly LockTarget[],
  attempt: LockAttempt<LockSettings>,
  target: BatchTarget,
): Promise<readonly LockFinding[] | Regroup> {
  const { clock, requester, settings, resolver, retryCause } = components;
  const { lockSettings, onReachedStore } = attempt;
  const deadline = Math.min(target.deadline, retryCause?.deadline ?? Infinity);
  let holderTtlMs: number | undefined;
  let blockingLock: Error | undefined;
  for (;;) {
    const requestedAt = clock.monotonic();
    const result = await requester
      .sendToRegion(
        commands.KvPessimisticLock,
        // Built for each attempt, so that the lock's TTL and the wait count from now.
        () => {
          const now = clock.monotonic();
          const waitMs = storeWaitMs(lockSettings.wait, now, deadline - now, holderTtlMs);
          return pessimisticLockRequest(core, targets, attempt, settings.managedLockTtlMs, waitMs);
        },
        { ...target, operation: 'lock keys', onOutcomeUnknown: onReachedStore },
        (response) => {
          onReachedStore?.();
          return readPessimisticLocks(response, targets, lockSettings, settings.redactKeys);
        },
      )
      .catch((error: unknown) => {
        throw withBlockingLock(blockingLock, error, clock.now());
      });
    if (result === regroup || Array.isArray(result)) {
      retryCause?.end(blockingLock);
      return result as readonly LockFinding[] | Regroup;
    }
    const met = result as kvrpcpb.LockInfo;
    const locks = singleLocks(met);
    // The lock that errors report. Any holder of a shared lock will do.
    const lock = locks[0] ?? met;
    let ttlMs = freshLockMs;
    holderTtlMs = undefined;
    const changedMsAgo = Number(met.durationToLastUpdateMs);
    if (changedMsAgo === 0 || changedMsAgo >= freshLockMs) {
      ({ ttlMs } = await resolver.resolveForWrite(locks, 0n, {
        ...target,
        pessimisticRegionResolve: true,
        waitsForPrimary: false,
      }));
      // The TTL limits the store's wait in the next request. It is 0 if the holder was dead, so the store reports any
      // further locks of that transaction without waiting.
      holderTtlMs = ttlMs;
    }
    if (ttlMs <= 0) continue;
    if (lockSettings.wait.kind === 'noWait') throw keyLockedError(lock, settings.redactKeys, 'noWait');
    const now = clock.monotonic();
    if (now >= lockSettings.wait.untilMs) throw keyLockedError(lock, settings.redactKeys, 'waitTimeout');
    target.signal?.throwIfAborted();
    blockingLock = keyLockedError(lock, settings.redactKeys);
    retryCause?.note(backoffKinds.txnLockFast.name, blockingLock);
    // The store has already waited for the lock, so only the call's deadline is left to check.
    if (deadline - now < minRemainingMs) {
      const waited = keyLockedError(lock, settings.redactKeys, 'waitTimeout');
      throw withBlockingLock(waited, target.backoffer().deadlineError('lock keys'), clock.now());
    }
    // Avoid a busy loop if the store responds without waiting.
    if (now - requestedAt < immediateResponseMs) {
      await target.backoffer().backoffWithMax(backoffKinds.txnLockFast, ttlMs, blockingLock);
    }
  }
}

/** Adds the blocking lock, if known, to a `DeadlineExceededError`. */
function withBlockingLock(blockingLock: Error | undefined, error: unknown, time: number): unknown {
  if (blockingLock === undefined || !(error instanceof DeadlineExceededError)) return error;
  const attempts = [...error.attempts, { kind: backoffKinds.txnLockFast.name, reason: blockingLock, time }];
  return new DeadlineExceededError({ what: error.what, attempts });
}
