import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import type { RequestComponents } from '../request/components.js';

/** The pauses of a blocked prewrite after which it looks for waiters. The last comes shortly before its locks expire. */
export const checkedPauses: ReadonlySet<number> = new Set([2, 3, 4, 5, 6, 8]);
const queryTimeoutMs = 500;

/** A store lists the waiters of all keyspaces, so their keys are not decoded. */
const listWaiters = { ...commands.GetLockWaitInfo, responseKeys: [] };

/**
 * Whether a pessimistic transaction is waiting for `startTs` in a store of the given keys. A store that does not respond
 * counts as having no waiter.
 */
export async function hasLockWaiters(
  { requester, clock }: RequestComponents,
  startTs: bigint,
  keys: readonly Uint8Array[],
  { deadline, signal }: CallLimits,
): Promise<boolean> {
  const byStore = new Map(keys.map((key) => [requester.cache.tryLocate(key)?.leaderReplica?.store, key]));
  const limits = { deadline: Math.min(deadline, clock.monotonic() + queryTimeoutMs), signal };
  const found = Array.from(byStore.values(), (key) =>
    requester
      .send(listWaiters, { context: undefined }, { ...limits, key, operation: 'lock waiter check' }, ({ entries }) =>
        entries.some(({ waitForTxn }) => waitForTxn === startTs),
      )
      .catch(() => false),
  );
  return (await Promise.all(found)).includes(true);
}
