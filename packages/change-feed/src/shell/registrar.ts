import { TikvError } from '@tikv-client/errors';
import type { Region, Replica, Store } from '@tikv-client/region-cache';
import type { Timer } from '@tikv-client/runtime';
import { retryDelayMs } from '../core/error-verdict.js';
import type { FeedState } from '../core/feed-state.js';
import type { Part, Retry } from '../core/range-table.js';
import { toBytes } from '../core/stored-change.js';
import type { FeedDeps, FeedRetryReason } from '../api/feed-deps.js';

/** The receiver of the regions that a registrar has located. */
export interface RegistrarListener {
  /** Subscribes to a region at a store. Returns false while an older subscription conflicts with it. */
  subscribe(region: Region, store: Store): boolean;
  onLookupFailed(error: Error): void;
  /** Receives an error that no retry can fix. */
  fail(error: unknown): void;
}

const lookupTimeoutMs = 10_000;
const finalCodes: ReadonlySet<string> = new Set(['CLUSTER_MISMATCH', 'CONFIG', 'CLOSED', 'INVALID_ARGUMENT']);

/**
 * Locates the regions of those parts of a feed's key range that have no subscription, and passes them on to be
 * subscribed to. It handles one part at a time, after that part's backoff.
 */
export class Registrar {
  readonly #state: FeedState;
  readonly #deps: FeedDeps;
  readonly #signal: AbortSignal;
  readonly #listener: RegistrarListener;
  /** When each store that was unreachable may be tried again. Its parts wait together, and share the next connection. */
  readonly #storeRetryAt = new Map<bigint, number>();
  #timer: Timer | undefined;
  #timerAt = Infinity;
  #isRunning = false;

  constructor(state: FeedState, deps: FeedDeps, signal: AbortSignal, listener: RegistrarListener) {
    this.#state = state;
    this.#deps = deps;
    this.#signal = signal;
    this.#listener = listener;
    signal.addEventListener('abort', () => this.#timer?.cancel(), { once: true });
  }

  /** Makes sure that the parts without a subscription are looked at no later than `at`, on the monotonic clock. */
  schedule(at: number): void {
    if (this.#isRunning || at >= this.#timerAt || this.#isIdle()) return;
    const { clock } = this.#deps;
    this.#timer?.cancel();
    this.#timerAt = at;
    this.#timer = clock.setTimer(Math.max(0, at - clock.monotonic()), () => {
      this.#timerAt = Infinity;
      this.#run(at).catch((error: unknown) => this.#listener.fail(error));
    });
  }

  /** The backoff of parts that have failed together. An unreachable store is skipped for the same time. */
  retryOf(parts: readonly Part[], reason: FeedRetryReason, unreachableStoreId?: bigint): Retry {
    const { clock, random } = this.#deps;
    const failures = parts.reduce((most, { retry }) => Math.max(most, retry.failures), 0) + 1;
    const notBefore = clock.monotonic() + retryDelayMs(reason, failures, random.next());
    if (unreachableStoreId !== undefined) this.#storeRetryAt.set(unreachableStoreId, notBefore);
    return { failures, notBefore, unreachableStoreId };
  }

  #isIdle(): boolean {
    return this.#signal.aborted || this.#state.isFull;
  }

  async #run(scheduledAt: number): Promise<void> {
    const { table } = this.#state;
    // A timer may fire a fraction of a millisecond early.
    const now = (): number => Math.max(scheduledAt, this.#deps.clock.monotonic());
    const due = (key: string): Part | undefined => table.nextDue(key, now());
    this.#isRunning = true;
    for (let part = due(''); part !== undefined && !this.#isIdle(); part = due(`${part.start}\0`)) {
      const region = await this.#locate(part);
      if (region === undefined || this.#isIdle()) continue;
      const { store } = chooseReplica(region, part.retry);
      const notBefore = this.#storeRetryAt.get(store.id) ?? -Infinity;
      if (notBefore > now()) {
        part.retry = { failures: part.retry.failures + 1, notBefore, unreachableStoreId: store.id };
      } else if (!this.#listener.subscribe(region, store)) {
        // Either this location is stale, or the older subscription is stale and its error event is about to arrive.
        this.#deps.cache.invalidate(region, 'epochNotMatch');
        part.retry = this.retryOf([part], 'epochNotMatch');
      }
    }
    this.#isRunning = false;
    this.schedule(table.nextDueAt());
  }

  async #locate(part: Part): Promise<Region | undefined> {
    const { cache, clock } = this.#deps;
    const limits = { deadline: clock.monotonic() + lookupTimeoutMs, signal: this.#signal };
    try {
      const region = await cache.locateForScan(toBytes(part.start), limits);
      await this.#deps.assertSupported?.(limits);
      return region;
    } catch (error) {
      if (this.#signal.aborted || (error instanceof TikvError && finalCodes.has(error.code))) throw error;
      part.retry = this.retryOf([part], 'lookupFailed');
      this.#listener.onLookupFailed(error as Error);
      return undefined;
    }
  }
}

/** The leader, or a follower if the leader's store was unreachable: a follower may know the new leader before PD does. */
function chooseReplica(region: Region, { failures, unreachableStoreId }: Retry): Replica {
  const leader = (region.leaderReplica ?? region.replicas[0]) as Replica;
  if (leader.store.id !== unreachableStoreId) return leader;
  const followers = region.replicas.filter((replica) => replica !== leader);
  // Attempts alternate between the leader and a follower.
  return followers[(failures >> 1) % followers.length] ?? leader;
}
