import { backoffBudgets } from '@tikv-client/backoff';
import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { lazyBackoffer } from '../request/new-backoffer.js';
import { cleanupRequest } from '../request/cleanup.js';
import { batchRollbackRequest } from '../request/batch-rollback.js';
import { pessimisticRollbackRequest } from '../request/pessimistic-rollback.js';
import { keyErrorOf } from '../request/key-error.js';
import type { TransactionCore } from '../state/transaction-core.js';
import type { RequestComponents } from '../request/components.js';
import { sendKeyList } from '../request/key-batches.js';

/** Rolls keys back permanently. It removes pessimistic and prewrite locks, and a later prewrite is rejected. */
export async function rollbackKeys(
  components: RequestComponents,
  core: TransactionCore,
  keys: readonly Uint8Array[],
  limits: CallLimits,
): Promise<void> {
  await sendKeyList(components, {
    keys,
    budget: backoffBudgets.cleanup,
    limits,
    send: (part, target) =>
      components.requester.sendToRegion(
        commands.KvBatchRollback,
        batchRollbackRequest(core.startTs, part),
        { ...target, operation: 'rollback' },
        ({ error }) => {
          if (error !== undefined) throw keyErrorOf(error, components.settings.redactKeys);
        },
      ),
  });
}

/**
 * Releases the pessimistic locks taken at or before `forUpdateTs`. It leaves no record, so the transaction can
 * continue.
 */
export async function releasePessimisticLocks(
  components: RequestComponents,
  core: TransactionCore,
  keys: readonly Uint8Array[],
  forUpdateTs: bigint,
  limits: CallLimits,
): Promise<void> {
  await sendKeyList(components, {
    keys,
    budget: backoffBudgets.pessimisticRollback,
    limits,
    send: (part, target) =>
      components.requester.sendToRegion(
        commands.KVPessimisticRollback,
        pessimisticRollbackRequest(core.startTs, forUpdateTs, part),
        { ...target, operation: 'pessimistic rollback' },
        ({ errors: [error] }) => {
          if (error !== undefined) throw keyErrorOf(error, components.settings.redactKeys);
        },
      ),
  });
}

/** Rolls a key back permanently, even if a lock request for it is still waiting in a store. */
export async function cancelLockRequest(
  components: RequestComponents,
  core: TransactionCore,
  key: Uint8Array,
  limits: CallLimits,
): Promise<void> {
  const backoffer = lazyBackoffer(components, backoffBudgets.cleanup, limits);
  await components.requester.send(
    commands.KvCleanup,
    cleanupRequest(core.startTs, key),
    { ...limits, key, operation: 'cleanup', backoffer },
    ({ error }) => {
      if (error !== undefined) throw keyErrorOf(error, components.settings.redactKeys);
    },
  );
}
