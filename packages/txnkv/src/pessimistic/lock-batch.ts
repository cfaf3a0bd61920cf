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

/** A lock whose holder changed less than this ago is alive; no use in asking after it (client-go: skip resolving). */
const freshLockMs = 300;
const atOnceMs = 5;
/** With less time left there is no use in asking again: the answer would come too late to tell of the lock. */
const leastRestMs = 5;

/** Locks keys of one region, waiting for locks of others as long as wished. */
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
        // Made for each attempt: both the life of the lock and the wait for it count from now.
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
    // What the error tells: one of those who share the key is as good as another.
    const lock = locks[0] ?? met;
    let ttlMs = freshLockMs;
    holderTtlMs = undefined;
    const changedMsAgo = Number(met.durationToLastUpdateMs);
    if (changedMsAgo === 0 || changedMsAgo >= freshLockMs) {
      ({ ttlMs } = await resolver.resolveForWrite(locks, 0n, {
        ...target,
        pessimisticRegionResolve: true,
      }));
      // Where one lock of a dead transaction was there may be more: 0 makes the store tell of them at once.
      holderTtlMs = ttlMs;
    }
    if (ttlMs <= 0) continue;
    if (lockSettings.wait.kind === 'noWait') throw keyLockedError(lock, settings.redactKeys, 'noWait');
    const now = clock.monotonic();
    if (now >= lockSettings.wait.untilMs) throw keyLockedError(lock, settings.redactKeys, 'waitTimeout');
    target.signal?.throwIfAborted();
    obstacle = keyLockedError(lock, settings.redactKeys);
    retryCause?.note(backoffKinds.txnLockFast.name, obstacle);
    // The store has waited on our behalf; here only the call's time is left to watch.
    if (deadline - now < leastRestMs) {
      const waited = keyLockedError(lock, settings.redactKeys, 'waitTimeout');
      throw naming(waited, target.backoffer().deadlineError('lock keys'), clock.now());
    }
    // A store that answers at once and does not wait must not make us spin.
    if (now - askedAt < atOnceMs) {
      await target.backoffer().backoffWithMax(backoffKinds.txnLockFast, ttlMs, obstacle);
    }
  }
}

/** A deadline that passes during the wait for a known lock names that lock. */
function naming(obstacle: Error | undefined, error: unknown, time: number): unknown {
  if (obstacle === undefined || !(error instanceof DeadlineExceededError)) return error;
  const attempts = [...error.attempts, { kind: backoffKinds.txnLockFast.name, reason: obstacle, time }];
  return new DeadlineExceededError({ what: error.what, attempts });
}
