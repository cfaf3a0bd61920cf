import { commands } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import { until } from '../lock/until.js';
import type { RequestComponents } from '../request/components.js';
import type { ReadComponents } from '../snapshot/components.js';

/** Most locks are gone after two pauses. After the eighth, the prewrite's own locks are about to expire anyway. */
const firstCheckedPause = 2;
const lastCheckedPause = 8;
/** No further check starts after this many requests, however many stores hold the transaction's locks. */
const maxRequests = 10;
const requestTimeoutMs = 500;
const maxPassingMs = 500;

/** A store lists the waiters of all keyspaces, so their keys are not decoded. */
const listWaiters = { ...commands.GetLockWaitInfo, responseKeys: [] };

/**
 * Finds pessimistic transactions that wait for the written batches of a prewrite while another batch is blocked. A
 * prewrite waits in the client, so TiKV's deadlock detector cannot see a cycle through it.
 */
export class LockWaiters {
  /** One key of each written batch. */
  readonly keys: Uint8Array[] = [];
  readonly #components: RequestComponents;
  readonly #startTs: bigint;
  /** The blocked batches share one check for each number of pauses. */
  #nextPause = firstCheckedPause;
  #requests = 0;

  constructor(components: RequestComponents, startTs: bigint) {
    this.#components = components;
    this.#startTs = startTs;
  }

  /** Whether a check is due after a batch's `pauses`, and finds a waiter. A store that does not respond has none. */
  async check(pauses: number, { deadline, signal }: CallLimits): Promise<boolean> {
    if (pauses < this.#nextPause || pauses > lastCheckedPause || this.#requests >= maxRequests) return false;
    const { requester, clock } = this.#components;
    const byStore = new Map(this.keys.map((key) => [requester.cache.tryLocate(key)?.leaderReplica?.store, key]));
    this.#nextPause = pauses + 1;
    this.#requests += byStore.size;
    const limits = { deadline: Math.min(deadline, clock.monotonic() + requestTimeoutMs), signal };
    const found = Array.from(byStore.values(), (key) =>
      requester
        .send(listWaiters, { context: undefined }, { ...limits, key, operation: 'lock waiter check' }, ({ entries }) =>
          entries.some(({ waitForTxn }) => waitForTxn === this.#startTs),
        )
        .catch(() => false),
    );
    return (await Promise.all(found)).includes(true);
  }
}

/**
 * Delays the failure of a commit that has given way. A waiter without a fair lock needs up to four round trips to take
 * the freed key, so an immediate retry would always overtake it. The commit itself has taken more than that.
 */
export async function letWaiterPass(
  { clock, background }: ReadComponents,
  commitMs: number,
  limits: CallLimits,
): Promise<void> {
  const pause = clock.sleep(Math.min(commitMs, maxPassingMs), background.signal);
  // The commit fails with its conflict even if the pause is interrupted.
  await until(pause, 'commit', clock, limits).catch(() => {});
}
