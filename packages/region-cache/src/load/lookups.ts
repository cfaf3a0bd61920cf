import { PdError } from '@tikv-client/errors';
import type { Clock } from '@tikv-client/runtime';
import type { LoadOptions, LoadRange, RegionInfo, RegionLoader } from '../loader.js';
import { clampBuckets } from '../region/buckets.js';
import { keyToLatin1, latin1ToKey } from '../region/key-order.js';
import type { RegionIndex } from '../region/region-index.js';
import type { Region } from '../region/region.js';
import type { StoreCache } from '../store/store-cache.js';
import { allRegions } from './all-regions.js';
import type { Flight } from './flights.js';
import { Flights } from './flights.js';
import { buildRegion } from './region-builder.js';

export interface LookupOptions {
  /** How long after its start other callers may join a lookup. */
  readonly joinLookupMs: number;
  /** Regions per scan request. */
  readonly scanRegions: number;
  readonly loadTimeoutMs: number;
}

export interface LookupDeps {
  readonly loader: RegionLoader;
  readonly clock: Clock;
  /** Receives the regions that are found. */
  readonly index: RegionIndex;
  readonly stores: StoreCache;
  /** Cancels all lookups. */
  readonly closing: AbortSignal;
}

/** Looks regions up in PD and adds them to the index. Concurrent callers share a lookup. */
export class Lookups {
  readonly #options: LookupOptions;
  readonly #loader: RegionLoader;
  readonly #index: RegionIndex;
  readonly #stores: StoreCache;
  readonly #clock: Clock;
  readonly #closing: AbortSignal;
  readonly #flights: Flights;
  readonly #idFlights = new Map<bigint, Promise<Region>>();
  readonly #leaderFlights = new Map<bigint, Promise<bigint | undefined>>();
  #count = 0;

  constructor(options: LookupOptions, { loader, clock, index, stores, closing }: LookupDeps) {
    this.#options = options;
    this.#loader = loader;
    this.#index = index;
    this.#stores = stores;
    this.#clock = clock;
    this.#closing = closing;
    this.#flights = new Flights(clock, options.joinLookupMs);
  }

  /** Number of requests sent so far. */
  get count(): number {
    return this.#count;
  }

  get inFlight(): number {
    return this.#flights.size + this.#idFlights.size + this.#leaderFlights.size;
  }

  /** Loads every region, and resolves to their number. */
  async all(bounds: Pick<LoadOptions, 'deadline' | 'signal'>): Promise<number> {
    let found = 0;
    const pages = allRegions(this.#loader, () => ({ ...this.#bounds(), ...bounds }));
    for await (const page of pages) {
      this.#count += 1;
      found += page.length;
      for (const info of page) await this.accept(info);
    }
    return found;
  }

  /** Fetches one page of the regions that overlap the ranges. */
  async inRanges(ranges: readonly LoadRange[]): Promise<readonly RegionInfo[]> {
    this.#count += 1;
    return this.#loader.batchScanRegions(ranges, this.#options.scanRegions, this.#bounds());
  }

  /** Starts or joins a lookup of the region that holds `key`. `at` is the same key as a latin1 string. */
  one(at: string, key: Uint8Array): Flight {
    const covering = this.#flights.covering(at);
    if (covering !== undefined) return covering;
    const { start, end } = this.#index.unknownRange(at);
    return this.#flights.start(start, end, async () => [await this.#fetch(key)]);
  }

  /** Like `one`, but a new lookup also loads the following regions. */
  many(at: string, key: Uint8Array): Flight {
    const covering = this.#flights.covering(at);
    if (covering !== undefined) return covering;
    const { end } = this.#index.unknownRange(at);
    return this.#flights.start(at, end, async () => {
      this.#count += 1;
      const infos = await this.#loader.scanRegions(key, latin1ToKey(end), this.#options.scanRegions, this.#bounds());
      const found: Region[] = [];
      for (const info of infos) {
        const region = await this.accept(info);
        if (region !== undefined) found.push(region);
      }
      return found.some((region) => region.contains(at)) ? found : [await this.#fetch(key)];
    });
  }

  /** Starts or joins a lookup of the region that holds the key just before `key`. */
  before(at: string, key: Uint8Array): Flight {
    const covering = this.#flights.coveringEnd(at);
    if (covering !== undefined) return covering;
    const { start, end } = this.#index.peekByEnd(at) ?? { start: '', end: at };
    return this.#flights.start(start, end, async () => {
      const region = await this.#fetch(key);
      if (region.containsByEnd(at)) return [region];
      this.#count += 1;
      const info = await this.#loader.getPrevRegion(key, this.#bounds());
      const previous = info === undefined ? undefined : await this.accept(info);
      if (previous?.containsByEnd(at) !== true) throw noRegion('no region before the key');
      return [previous];
    });
  }

  byId(id: bigint): Promise<Region> {
    let load = this.#idFlights.get(id);
    if (load === undefined) {
      load = this.#fetchById(id).finally(() => this.#idFlights.delete(id));
      load.catch(() => undefined);
      this.#idFlights.set(id, load);
    }
    return load;
  }

  /**
   * Queries PD for the id of the store that leads a region. The result is not cached, because stores may have reported
   * a newer leader than PD knows.
   */
  leaderOf(id: bigint): Promise<bigint | undefined> {
    let load = this.#leaderFlights.get(id);
    if (load === undefined) {
      load = this.#fetchLeader(id).finally(() => this.#leaderFlights.delete(id));
      this.#leaderFlights.set(id, load);
    }
    return load;
  }

  async #fetchLeader(id: bigint): Promise<bigint | undefined> {
    this.#count += 1;
    const info = await this.#loader.getRegionById(id, { ...this.#bounds(), leaderOnly: true }).catch(() => undefined);
    const storeId = info?.leader?.storeId;
    return storeId === 0n ? undefined : storeId;
  }

  async #fetchById(id: bigint): Promise<Region> {
    this.#count += 1;
    const info = await this.#loader.getRegionById(id, this.#bounds());
    const region = info === undefined ? undefined : await this.accept(info);
    if (region === undefined) throw noRegion(`region ${id} is not known`);
    return region;
  }

  async #fetch(key: Uint8Array): Promise<Region> {
    this.#count += 1;
    let info = await this.#loader.getRegion(key, this.#bounds());
    if (this.#loader.readsFollowers === true && info !== undefined && this.#isOutdated(info)) {
      this.#count += 1;
      info = await this.#loader.getRegion(key, { ...this.#bounds(), leaderOnly: true });
    }
    const region = info === undefined ? undefined : await this.accept(info);
    if (region === undefined) {
      throw noRegion(info === undefined ? 'no region for the key' : 'the region has no usable peer');
    }
    // Fail so that the caller backs off. An immediate retry would probably get the same result.
    if (!region.contains(keyToLatin1(key)))
      throw noRegion(`PD returned region ${region.id}, which does not hold the key`);
    return region;
  }

  /** Whether the cache has a newer epoch of the region. */
  #isOutdated({ meta }: RegionInfo): boolean {
    const known = this.#index.peek(keyToLatin1(meta.startKey));
    const epoch = meta.regionEpoch;
    if (known === undefined || known.id !== meta.id || epoch === undefined) return false;
    return known.version > epoch.version || known.confVer > epoch.confVer;
  }

  /** Caches a region from PD. Resolves to `undefined` if it has no usable peer. */
  async accept(info: RegionInfo): Promise<Region | undefined> {
    const region = await buildRegion(info, this.#stores);
    if (region !== undefined) this.insert(region);
    return region;
  }

  /** Inserts a region into the index, carrying over state from the entries that it replaces. */
  insert(region: Region): void {
    const known = this.#index.peek(region.start);
    const result = this.#index.insert(region, this.#clock.monotonic());
    // After a split or merge, the region holds the same values, so keep their size estimate.
    if (result.inserted) {
      for (const { valueBytes } of result.displaced) region.valueBytes = Math.max(region.valueBytes, valueBytes);
    }
    if (!result.inserted || known === undefined || known.id !== region.id) return;
    if (known.invalidReason === 'noLeader') region.leader = (known.leader + 1) % region.replicas.length;
    const kept = known.buckets;
    if (kept !== undefined && kept.version > (region.buckets?.version ?? 0n)) {
      region.buckets = clampBuckets(kept, region);
    }
  }

  #bounds(): { readonly timeoutMs: number; readonly signal: AbortSignal; readonly needBuckets: boolean } {
    return { timeoutMs: this.#options.loadTimeoutMs, signal: this.#closing, needBuckets: true };
  }
}

function noRegion(message: string): PdError {
  return new PdError({ kind: 'regionNotFound', message });
}
