import type { metapb } from '@tikv-client/kvproto';
import { ClosedError, PdError, TikvError } from '@tikv-client/errors';
import { shareSignal, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Logger, Random, Timer } from '@tikv-client/runtime';
import { boundedWait } from './load/bounded-wait.js';
import type { Flight } from './load/flights.js';
import { Lookups } from './load/lookups.js';
import { buildRegion } from './load/region-builder.js';
import type { LoadRange, RegionLoader } from './loader.js';
import { clampBuckets } from './region/buckets.js';
import type { InvalidReason } from './region/invalid-reason.js';
import { keyToLatin1 } from './region/key-order.js';
import type { Region } from './region/region.js';
import { sameVerId } from './region/region.js';
import { RegionIndex } from './region/region-index.js';
import type { RegionCacheOptions, ResolvedRegionCacheOptions } from './region-cache-options.js';
import { resolveRegionCacheOptions } from './region-cache-options.js';
import type { HealthQuestion, LivenessProbe, StoreSnapshot } from './store/store-cache.js';
import { StoreCache } from './store/store-cache.js';

/** Dependencies of `createRegionCache`. */
export interface RegionCacheDeps {
  readonly loader: RegionLoader;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Probes stores. Without it, every store counts as reachable. */
  readonly probe?: LivenessProbe | undefined;
  /**
   * Queries a store's slow score. Without it, the score is known only from the health feedback in BatchCommands
   * responses.
   */
  readonly askHealth?: HealthQuestion | undefined;
}

/** Limits of one caller's wait for a region. Lookups are shared, so each caller has its own limits. */
export interface LocateOptions {
  /** Absolute, on the monotonic scale of the clock. */
  readonly deadline: number;
  readonly signal?: AbortSignal | undefined;
  /** Called after a failed lookup. It resolves to retry, or rejects to give up. Without it, the failure is thrown. */
  readonly retry?: ((reason: Error) => Promise<void>) | undefined;
}

/** The current state of a region cache, for debugging. */
export interface RegionCacheSnapshot {
  readonly regions: number;
  readonly lookupsInFlight: number;
  readonly lookups: number;
  readonly waiting: number;
  readonly stores: readonly StoreSnapshot[];
}

/** A group of keys of one region, with their positions in the caller's list. */
export interface KeyGroup {
  readonly region: Region;
  readonly indexes: readonly number[];
}

/**
 * Caches the regions and stores of one cluster. `tryLocate` serves hits synchronously. Misses in the same unknown range
 * share one lookup.
 */
export class RegionCache {
  readonly stores: StoreCache;
  readonly index: RegionIndex;
  readonly #options: ResolvedRegionCacheOptions;
  readonly #loader: RegionLoader;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #lookups: Lookups;
  readonly #abort = new AbortController();
  #waiting = 0;
  #collector: Timer | undefined;
  #closed = false;

  constructor(options: RegionCacheOptions, deps: RegionCacheDeps) {
    const resolved = resolveRegionCacheOptions(options);
    this.#options = resolved;
    this.#loader = deps.loader;
    this.#clock = deps.clock;
    this.#logger = deps.logger;
    this.stores = new StoreCache(resolved, deps);
    this.index = new RegionIndex(
      { ttlMs: resolved.regionTtlMs, ttlJitterMs: resolved.regionTtlJitterMs, maxRegions: resolved.maxRegions },
      deps.random,
    );
    const { index, stores, closing } = this;
    // Gauges, feeds and lookups all listen to it.
    shareSignal(closing);
    this.#lookups = new Lookups(resolved, { ...deps, index, stores, closing });
    if (resolved.refreshIntervalMs > 0) void this.#keepFresh();
    else this.#scheduleCollector();
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Aborted by `close`, with a `ClosedError`. */
  get closing(): AbortSignal {
    return this.#abort.signal;
  }

  /**
   * The cached region that holds `key`, or `undefined` on a miss. It sends no request. Pass `now` to save a clock read.
   */
  tryLocate(key: Uint8Array, now = this.#clock.monotonic()): Region | undefined {
    return this.index.locate(keyToLatin1(key), now);
  }

  /** The cached region that holds the key just before `key`. */
  tryLocateEnd(key: Uint8Array, now = this.#clock.monotonic()): Region | undefined {
    return this.index.locateByEnd(keyToLatin1(key), now);
  }

  async locateKey(key: Uint8Array, options: LocateOptions): Promise<Region> {
    const at = keyToLatin1(key);
    return this.#locate(
      options,
      () => this.index.locate(at, this.#clock.monotonic()),
      // If other callers are waiting too, their keys are probably in different regions, so fetch many at once.
      () => (this.#waiting > 1 ? this.#lookups.many(at, key) : this.#lookups.one(at, key)),
      (region) => region.contains(at),
    );
  }

  /** The region that holds the key just before `key`; `key` must not be empty. */
  async locateEndKey(key: Uint8Array, options: LocateOptions): Promise<Region> {
    const at = keyToLatin1(key);
    return this.#locate(
      options,
      () => this.index.locateByEnd(at, this.#clock.monotonic()),
      () => this.#lookups.before(at, key),
      (region) => region.containsByEnd(at),
    );
  }

  /** Finds a region by id, in the cache or else in PD. */
  async locateById(id: bigint, options: LocateOptions): Promise<Region> {
    for (;;) {
      const hit = this.index.byId(id, this.#clock.monotonic());
      if (hit !== undefined) return hit;
      try {
        return await boundedWait(this.#lookups.byId(id), this.#clock, options, this.#lastError);
      } catch (error) {
        await this.#afterFailure(error, options);
      }
    }
  }

  /** The regions that cover [start, end) without a gap, ascending; an empty end is the end of the key space. */
  async locateRange(startKey: Uint8Array, endKey: Uint8Array, options: LocateOptions): Promise<Region[]> {
    const end = keyToLatin1(endKey);
    const found: Region[] = [];
    let key = startKey;
    for (;;) {
      const region = await this.#locateForScan(key, options);
      found.push(region);
      if (region.end === '' || (end !== '' && region.end >= end)) return found;
      key = region.endKey;
    }
  }

  /**
   * Finds the regions that overlap any of the sorted ranges, in ascending order and without duplicates. Misses are
   * loaded in bulk.
   */
  async batchLocate(ranges: readonly LoadRange[], options: LocateOptions): Promise<Region[]> {
    await this.#fillGaps(ranges, options);
    const found: Region[] = [];
    for (const { startKey, endKey } of ranges) {
      for (const region of await this.locateRange(startKey, endKey, options)) {
        if (found.at(-1) !== region) found.push(region);
      }
    }
    return found;
  }

  /**
   * Groups the indexes of `keys` by region, in order of first appearance. `enter` is called once per region, and
   * returns `false` to omit that region's keys.
   */
  async groupKeysByRegion(
    keys: readonly Uint8Array[],
    options: LocateOptions,
    enter: (region: Region) => boolean = () => true,
  ): Promise<KeyGroup[]> {
    const groups = new Map<Region, number[]>();
    const omitted = new Set<Region>();
    for (const [i, key] of keys.entries()) {
      const region = this.tryLocate(key) ?? (await this.#locateForScan(key, options));
      const group = groups.get(region);
      if (group !== undefined) group.push(i);
      else if (!omitted.has(region)) {
        if (enter(region)) groups.set(region, [i]);
        else omitted.add(region);
      }
    }
    return [...groups].map(([region, indexes]) => ({ region, indexes }));
  }

  /** Like `locateKey`, but a miss also prefetches the following regions. */
  async locateForScan(key: Uint8Array, options: LocateOptions): Promise<Region> {
    return this.#locateForScan(key, options);
  }

  /** Loads every region, and resolves to their number. Rejects as a lookup does. */
  async loadAll(options: Pick<LocateOptions, 'deadline' | 'signal'>): Promise<number> {
    return this.#lookups.all(options);
  }

  /** Reloads the region in the background, after a store has reported a newer bucket version. */
  refreshBuckets(region: Region, version: bigint): void {
    if ((region.buckets?.version ?? 0n) < version && !this.#closed) void this.#lookups.byId(region.id);
  }

  /** Queries PD for the store id of the region's leader. Resolves to `undefined` if PD reports none. Never rejects. */
  askForLeader(region: Region): Promise<bigint | undefined> {
    return this.#lookups.leaderOf(region.id);
  }

  invalidate(region: Region, reason: InvalidReason): void {
    this.index.invalidate(region, reason);
  }

  /** Makes the peer the presumed leader. If the region has no such peer, invalidates the region and returns `false`. */
  updateLeader(region: Region, peerId: bigint): boolean {
    const index = region.indexOfPeer(peerId);
    if (index < 0) {
      this.invalidate(region, 'storeNotFound');
      return false;
    }
    region.leader = index;
    return true;
  }

  /**
   * Caches the regions of an EpochNotMatch error. The responding store is presumed to lead them, and the old entry's
   * buckets are kept. The old entry is invalidated unless that exact version is among them.
   */
  async onEpochNotMatch(region: Region, storeId: bigint, current: readonly metapb.Region[]): Promise<void> {
    let same = false;
    for (const meta of current) {
      // Many requests report the same split at once, and only the first report needs handling.
      const known = this.index.byId(meta.id, this.#clock.monotonic());
      if (known !== undefined && known !== region && isSameEpoch(known, meta.regionEpoch)) continue;
      const leader = meta.peers.find((peer) => peer.storeId === storeId);
      const built = await buildRegion(
        { meta, leader, downPeers: [], pendingPeers: [], buckets: region.buckets },
        this.stores,
      );
      if (built === undefined) continue;
      if (sameVerId(built, region)) {
        same = true;
        continue;
      }
      built.valueBytes = region.valueBytes;
      this.#lookups.insert(built);
    }
    if (!same) this.invalidate(region, 'epochNotMatch');
  }

  /** Updates the entry with the newer buckets that a store reported. */
  onBucketVersionNotMatch(region: Region, version: bigint, keys: readonly Uint8Array[]): void {
    if ((region.buckets?.version ?? 0n) >= version) return;
    const buckets: metapb.Buckets = {
      regionId: region.id,
      version,
      keys: [...keys],
      stats: undefined,
      periodInMs: 0n,
    };
    region.buckets = clampBuckets(buckets, region);
  }

  debugSnapshot(): RegionCacheSnapshot {
    return {
      regions: this.index.size,
      lookupsInFlight: this.#lookups.inFlight,
      lookups: this.#lookups.count,
      waiting: this.#waiting,
      stores: this.stores.snapshot(),
    };
  }

  close(): void {
    this.#closed = true;
    this.#abort.abort(new ClosedError('client'));
    this.#collector?.cancel();
    this.stores.close();
  }

  async #locate(
    options: LocateOptions,
    find: () => Region | undefined,
    flight: () => Flight,
    fits: (region: Region) => boolean,
  ): Promise<Region> {
    for (;;) {
      const hit = find();
      if (hit !== undefined) return hit;
      if (this.#closed) throw new ClosedError('client');
      this.#waiting += 1;
      try {
        const found = await boundedWait(flight().done, this.#clock, options, this.#lastError);
        // The cache may have rejected the result in favour of a newer entry. Use it anyway: the store's region error
        // will correct it.
        const region = find() ?? found.find((one) => one.valid && fits(one));
        if (region !== undefined) return region;
      } catch (error) {
        await this.#afterFailure(error, options);
      } finally {
        this.#waiting -= 1;
      }
    }
  }

  async #locateForScan(key: Uint8Array, options: LocateOptions): Promise<Region> {
    const at = keyToLatin1(key);
    return this.#locate(
      options,
      () => this.index.locate(at, this.#clock.monotonic()),
      () => this.#lookups.many(at, key),
      (region) => region.contains(at),
    );
  }

  async #afterFailure(error: unknown, options: LocateOptions): Promise<void> {
    options.signal?.throwIfAborted();
    this.closing.throwIfAborted();
    const reason = error instanceof Error ? error : new Error(String(error));
    if (options.retry === undefined || isFinal(reason)) throw reason;
    if (this.#clock.monotonic() >= options.deadline) throw reason;
    await options.retry(reason);
  }

  async #fillGaps(ranges: readonly LoadRange[], options: LocateOptions): Promise<void> {
    const now = this.#clock.monotonic();
    const unknown = ranges.filter(({ startKey }) => this.index.locate(keyToLatin1(startKey), now) === undefined);
    if (unknown.length < 2) return;
    for (let i = 0; i < unknown.length; i += rangesPerScan) {
      const work = this.#lookups.inRanges(unknown.slice(i, i + rangesPerScan));
      try {
        for (const info of await boundedWait(work, this.#clock, options, this.#lastError))
          await this.#lookups.accept(info);
      } catch (error) {
        // Any ranges that are still missing are then looked up one at a time.
        await this.#afterFailure(error, options);
      }
    }
  }

  readonly #lastError = (): Error =>
    this.#loader.lastError ??
    this.#loader.trouble ??
    new PdError({ kind: 'unreachable', message: 'no response to the lookup yet' });

  /** Reloads all regions periodically, which replaces eviction. */
  async #keepFresh(): Promise<void> {
    const { refreshIntervalMs } = this.#options;
    try {
      await this.loadAll({ deadline: this.#clock.monotonic() + refreshIntervalMs });
    } catch (error) {
      if (!this.#closed) this.#logger.warn('could not load all regions', { error });
    }
    if (this.#closed) return;
    this.#collector = this.#clock.setTimer(refreshIntervalMs, () => void this.#keepFresh());
    this.#collector.unref();
  }

  #scheduleCollector(): void {
    const { collectIntervalMs, collectRegions } = this.#options;
    if (collectIntervalMs === 0) return;
    this.#collector = this.#clock.setTimer(collectIntervalMs, () => {
      this.index.collect(this.#clock.monotonic(), collectRegions);
      this.#scheduleCollector();
    });
    this.#collector.unref();
  }
}

function isSameEpoch(region: Region, epoch: metapb.RegionEpoch | undefined): boolean {
  return epoch !== undefined && region.version === epoch.version && region.confVer === epoch.confVer;
}

/** Whether a failure is one that no retry can fix. */
function isFinal(reason: Error): boolean {
  return reason instanceof TikvError && finalCodes.has(reason.code);
}
const finalCodes: ReadonlySet<string> = new Set(['CLUSTER_MISMATCH', 'CONFIG', 'INVALID_ARGUMENT', 'CLOSED']);

/** Ranges per request (client-go: 16 × 128). */
const rangesPerScan = 2048;

/**
 * A region cache over `loader`. Close it to stop its timers. By default it uses the system's clock and randomness, and
 * logs nothing.
 */
export function createRegionCache(
  options: RegionCacheOptions,
  deps: Pick<RegionCacheDeps, 'loader'> & Partial<RegionCacheDeps>,
): RegionCache {
  const { clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
  const { loader, probe, askHealth } = deps;
  return new RegionCache(options, { loader, probe, askHealth, clock, random, logger });
}
