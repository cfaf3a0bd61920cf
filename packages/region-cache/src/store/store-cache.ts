import { ClosedError } from '@tikv-client/errors';
import type { metapb } from '@tikv-client/kvproto';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import type { RegionLoader } from '../loader.js';
import type { Liveness } from './store.js';
import { Store } from './store.js';

/** Checks whether the store at an address is serving. `StoreRpc.liveness` implements it. Never rejects. */
export type LivenessProbe = (address: string, deadline?: number) => Promise<Liveness>;
/**
 * Queries the slow score of the store at an address, from 1 to 100. Resolves to `undefined` if it reports none. Never
 * rejects.
 */
export type HealthQuestion = (address: string) => Promise<number | undefined>;

/** Options of a `StoreCache`. */
export interface StoreCacheOptions {
  /** Timeout of one probe. */
  readonly probeTimeoutMs: number;
  /** Interval between probes of a store that is down. */
  readonly recoveryIntervalMs: number;
  /** Longest interval between lookups of a down store's address. The first intervals are shorter. */
  readonly resolveIntervalMs: number;
  /** Interval at which stores marked for a check are looked up, and at which the scores of slow stores decay. */
  readonly checkIntervalMs: number;
  /** Timeout of one store lookup. */
  readonly loadTimeoutMs: number;
}

/** The current state of one store, for debugging. */
export interface StoreSnapshot {
  readonly id: bigint;
  readonly address: string;
  readonly state: string;
  readonly liveness: Liveness;
  readonly failEpoch: number;
  readonly slow: boolean;
}

/** Caches the stores of a cluster, one object per id. Each is resolved on first use, and probed while it is failing. */
export class StoreCache {
  readonly #options: StoreCacheOptions;
  readonly #loader: RegionLoader;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #probe: LivenessProbe | undefined;
  readonly #queryHealth: HealthQuestion | undefined;
  readonly #stores = new Map<bigint, Store>();
  readonly #resolving = new Map<bigint, Promise<boolean>>();
  readonly #recovering = new Map<Store, Timer | undefined>();
  readonly #lookupListeners: ((store: metapb.Store) => void)[] = [];
  readonly #abort = new AbortController();
  #checker: Timer | undefined;

  constructor(
    options: StoreCacheOptions,
    deps: {
      readonly loader: RegionLoader;
      readonly clock: Clock;
      readonly logger: Logger;
      readonly probe?: LivenessProbe | undefined;
      readonly askHealth?: HealthQuestion | undefined;
    },
  ) {
    this.#options = options;
    this.#loader = deps.loader;
    this.#clock = deps.clock;
    this.#logger = deps.logger;
    this.#probe = deps.probe;
    this.#queryHealth = deps.askHealth;
  }

  get(id: bigint): Store {
    let store = this.#stores.get(id);
    if (store === undefined) {
      store = new Store(id);
      this.#stores.set(id, store);
    }
    return store;
  }

  find(id: bigint): Store | undefined {
    return this.#stores.get(id);
  }

  byAddress(address: string): Store | undefined {
    for (const store of this.#stores.values()) if (store.address === address) return store;
    return undefined;
  }

  /**
   * Whether a store that PD just listed in a region must be looked up again. A store that PD did not know can reappear,
   * for example after PD was rebuilt.
   */
  isInDoubt({ state, buriedAt }: Store): boolean {
    if (state !== 'tombstone') return state === 'unresolved';
    return this.#clock.monotonic() - buriedAt >= this.#options.recoveryIntervalMs;
  }

  /**
   * Looks up the store's address. Concurrent callers share one lookup. Resolves to `false` if the store was removed, or
   * if the lookup failed, which leaves its state unchanged.
   */
  async resolve(store: Store): Promise<boolean> {
    let lookup = this.#resolving.get(store.id);
    if (lookup === undefined) {
      lookup = this.#lookUp(store).finally(() => this.#resolving.delete(store.id));
      this.#resolving.set(store.id, lookup);
    }
    return lookup;
  }

  /** Calls `listener` with PD's description of each store that the cache loads from now on. */
  onLookup(listener: (store: metapb.Store) => void): void {
    this.#lookupListeners.push(listener);
  }

  /** Lists PD's stores that have not been removed, without caching them. Closing the cache cancels the request. */
  async list({ deadline }: { readonly deadline: number }): Promise<metapb.Store[]> {
    const stores = await this.#loader.getAllStores({ deadline, signal: this.#abort.signal });
    return stores.filter(({ state }) => state !== tombstone);
  }

  /** Loads all stores from PD, with their current addresses. */
  async refreshAll(options: { readonly deadline?: number; readonly signal?: AbortSignal } = {}): Promise<Store[]> {
    const metas = await this.#loader.getAllStores(options);
    return metas.map((meta) => {
      const store = this.get(meta.id);
      this.#update(store, meta);
      return store;
    });
  }

  /** Looks up a store whose address may be outdated. If the lookup fails, it is repeated every `checkIntervalMs`. */
  check(store: Store): void {
    store.markNeedCheck();
    this.#startChecker();
    void this.resolve(store);
  }

  /**
   * Probes a store after a failed request. Unless the store is reachable, this increments its `failEpoch`, which forces
   * a reload of its regions, and keeps probing it until it recovers. With `keepRegions` the regions of an `unreachable`
   * store stay cached, because other stores will forward requests to it.
   */
  async probeAfterFailure(store: Store, deadline: number, keepRegions = false): Promise<Liveness> {
    if (this.#probe === undefined || store.state !== 'resolved') {
      store.failEpoch += 1;
      return store.liveness;
    }
    const limit = Math.min(deadline, this.#clock.monotonic() + this.#options.probeTimeoutMs);
    const { address, failEpoch: epoch } = store;
    const liveness = await this.#probe(address, limit);
    if (this.#abort.signal.aborted) return liveness;
    // Concurrent failures share one probe. Apply its result only once, and not if the store's address has changed.
    if (store.failEpoch !== epoch || store.address !== address) return store.liveness;
    store.liveness = liveness;
    if (liveness !== 'reachable') {
      if (liveness === 'unknown' || !keepRegions) this.failed(store);
      this.#recover(store);
    }
    return liveness;
  }

  /** Records a store's failure. Each of its regions is looked up again on its next use. */
  failed(store: Store): void {
    store.failEpoch += 1;
    store.health.markSlow();
  }

  markSlow(store: Store): void {
    store.health.markSlow();
    this.#startChecker();
  }

  /** Records the slow score that a store reported, from 1 to 100. */
  reported(storeId: bigint, slowScore: number): void {
    const store = this.#stores.get(storeId);
    if (store === undefined) return;
    store.health.report(slowScore, this.#clock.monotonic());
    if (store.health.isTroubled) this.#startChecker();
  }

  snapshot(): StoreSnapshot[] {
    return [...this.#stores.values()].map(({ id, address, state, liveness, failEpoch, slow }) => {
      return { id, address, state, liveness, failEpoch, slow };
    });
  }

  close(): void {
    this.#abort.abort(new ClosedError('client'));
    this.#checker?.cancel();
    for (const timer of this.#recovering.values()) timer?.cancel();
    this.#recovering.clear();
  }

  async #lookUp(store: Store): Promise<boolean> {
    const before = store.address;
    try {
      const meta = await this.#loader.getStore(store.id, {
        timeoutMs: this.#options.loadTimeoutMs,
        signal: this.#abort.signal,
      });
      if (meta === undefined || meta.state === tombstone) {
        if (store.state !== 'tombstone') this.#logger.info('store is gone', { storeId: store.id });
        store.bury(this.#clock.monotonic());
        return false;
      }
      if (meta.address === '') return false;
      const changed = this.#update(store, meta);
      if (changed && before !== '' && before !== meta.address) {
        this.#logger.info('store has a new address', { storeId: store.id, before, address: meta.address });
        // The state of the old address does not apply to the new one.
        store.liveness = 'reachable';
        store.health.reset();
      }
      return true;
    } catch (error) {
      if (!this.#abort.signal.aborted) this.#logger.warn('store lookup failed', { storeId: store.id, error });
      return false;
    }
  }

  #update(store: Store, meta: metapb.Store): boolean {
    for (const listener of this.#lookupListeners) listener(meta);
    return store.resolve(meta);
  }

  #recover(store: Store): void {
    if (this.#recovering.has(store) || this.#abort.signal.aborted) return;
    // The store may merely have moved, and a new address makes it reachable immediately. PD may learn that address
    // later, so look it up again at growing intervals.
    const { recoveryIntervalMs, resolveIntervalMs } = this.#options;
    let resolvedAt = this.#clock.monotonic();
    let intervalMs = Math.min(recoveryIntervalMs, resolveIntervalMs);
    void this.resolve(store);
    const round = async (): Promise<void> => {
      const now = this.#clock.monotonic();
      if (now - resolvedAt >= intervalMs) {
        resolvedAt = now;
        intervalMs = Math.min(2 * intervalMs, resolveIntervalMs);
        await this.resolve(store);
      }
      if (this.#probe !== undefined && store.state === 'resolved') {
        const { address } = store;
        const liveness = await this.#probe(address, this.#clock.monotonic() + this.#options.probeTimeoutMs);
        if (store.address === address) store.liveness = liveness;
      }
      if (this.#abort.signal.aborted) return;
      if (store.liveness === 'reachable' || store.state === 'tombstone') {
        this.#recovering.delete(store);
        store.health.reset();
        return;
      }
      wait();
    };
    const wait = (): void => {
      const timer = this.#clock.setTimer(this.#options.recoveryIntervalMs, () => void round());
      timer.unref();
      this.#recovering.set(store, timer);
    };
    wait();
  }

  #startChecker(): void {
    if (this.#checker !== undefined || this.#abort.signal.aborted) return;
    this.#checker = this.#clock.setTimer(this.#options.checkIntervalMs, () => {
      this.#checker = undefined;
      let again = false;
      for (const store of this.#stores.values()) {
        if (store.state === 'needCheck') {
          again = true;
          void this.resolve(store);
        }
        if (!store.health.isTroubled) continue;
        again = true;
        void this.#followHealth(store);
      }
      if (again) this.#startChecker();
    });
    this.#checker.unref();
  }

  /**
   * Updates a store's slow score. If the store has not reported one recently, it is queried. Without a response, the
   * old score decays.
   */
  async #followHealth(store: Store): Promise<void> {
    const { health, address } = store;
    if (
      this.#queryHealth !== undefined &&
      store.liveness === 'reachable' &&
      health.wantsReport(this.#clock.monotonic())
    ) {
      const score = await this.#queryHealth(address);
      if (score !== undefined) health.report(score, this.#clock.monotonic());
    }
    health.tick(this.#clock.monotonic());
  }
}

/** `metapb.StoreState.Tombstone`. */
const tombstone = 2;
