import { backoffBudgets } from '@tikv-client/backoff';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { commands } from '@tikv-client/kvproto';
import { regroup } from '@tikv-client/region-request';
import type { CallLimits } from '@tikv-client/runtime';
import { passForeignLocks } from '../commit/foreign-locks.js';
import { flushRequest } from '../request/flush.js';
import type { BatchTarget } from '../request/key-batches.js';
import { sendKeyBatches } from '../request/key-batches.js';
import { locksInPrewrite } from '../request/prewrite.js';
import type { ReadComponents } from '../snapshot/components.js';
import type { TransactionCore } from '../state/transaction-core.js';

const nothing = new Uint8Array(0);
const retryContext = Object.freeze({ isRetryRequest: true });
/** Minimum TTL of flushed locks (as in client-go). Heartbeats extend only that of the primary lock. */
const minTtlMs = 20_000;

/**
 * Writes the mutations of one flush of a pipelined transaction, which must be in key order. `generation` is the flush's
 * sequence number.
 */
export async function flushMutations(
  components: ReadComponents,
  core: TransactionCore,
  mutations: readonly kvrpcpb.Mutation[],
  generation: bigint,
  limits: CallLimits,
): Promise<void> {
  const { requester, settings } = components;
  const ttlMs = Math.max(minTtlMs, settings.managedLockTtlMs);
  const primaryKey = core.primary ?? mutations[0]?.key ?? nothing;
  const send = async (indexes: readonly number[], target: BatchTarget): Promise<unknown> => {
    const part = indexes.flatMap((index) => mutations[index] ?? []);
    for (let context: typeof retryContext | undefined; ; context = retryContext) {
      const locks = await requester.sendToRegion(
        commands.KvFlush,
        // Built for each attempt, so that the TTL counts from when the lock is written.
        () =>
          flushRequest(core, primaryKey, {
            mutations: part,
            generation,
            lockTtlMs: BigInt(Math.floor(core.ageMs) + ttlMs),
          }),
        { ...target, operation: 'flush', context },
        (response) => locksInPrewrite(response, settings.redactKeys),
      );
      if (locks === regroup || locks.length === 0) return locks === regroup ? regroup : undefined;
      await passForeignLocks(components, core, locks, target);
    }
  };
  await sendKeyBatches(components, {
    count: mutations.length,
    key: (index) => mutations[index]?.key ?? nothing,
    bytes: (index) => {
      const { key = nothing, value = nothing } = mutations[index] ?? {};
      return key.length + value.length;
    },
    budget: backoffBudgets.pipelinedFlush,
    limits,
    send,
  });
}
