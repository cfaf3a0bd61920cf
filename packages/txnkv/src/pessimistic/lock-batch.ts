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
const atOnceMs = 5;
/** With less time left, a retry would time out before it could report the blocking lock. */
const leastRestMs = 5;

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
  let obstacle: Error | undefined;
  for (;;) {
    const askedAt = clock.monotonic();
    const answer = await requester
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
        throw naming(obstacle, error, clock.now());
      });
    if (answer === regroup || Array.isArray(answer)) {
      retryCause?.end(obstacle);
      return answer as readonly LockFinding[] | Regroup;
    }
    const met = answer as kvrpcpb.LockInfo;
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
      }));
      // A dead transaction may have left more locks. A TTL of 0 makes the store report them without waiting.
      holderTtlMs = ttlMs;
    }
    if (ttlMs <= 0) continue;
    if (lockSettings.wait.kind === 'noWait') throw keyLockedError(lock, settings.redactKeys, 'noWait');
    const now = clock.monotonic();
    if (now >= lockSettings.wait.untilMs) throw keyLockedError(lock, settings.redactKeys, 'waitTimeout');
    target.signal?.throwIfAborted();
    obstacle = keyLockedError(lock, settings.redactKeys);
    retryCause?.note(backoffKinds.txnLockFast.name, obstacle);
    // The store has already waited for the lock, so only the call's deadline is left to check.
    if (deadline - now < leastRestMs) {
      const waited = keyLockedError(lock, settings.redactKeys, 'waitTimeout');
      throw naming(waited, target.backoffer().deadlineError('lock keys'), clock.now());
    }
    // Avoid a busy loop if the store responds without waiting.
    if (now - askedAt < atOnceMs) {
      await target.backoffer().backoffWithMax(backoffKinds.txnLockFast, ttlMs, obstacle);
    }
  }
}

/** Adds the blocking lock, if known, to a `DeadlineExceededError`. */
function naming(obstacle: Error | undefined, error: unknown, time: number): unknown {
  if (obstacle === undefined || !(error instanceof DeadlineExceededError)) return error;
  const attempts = [...error.attempts, { kind: backoffKinds.txnLockFast.name, reason: obstacle, time }];
  return new DeadlineExceededError({ what: error.what, attempts });
}
