import type { Meter, Tracer } from '@opentelemetry/api';
import type { LoadOptions, LoadRange, RegionInfo, RegionLoader } from '@tikv-client/region-cache';
import { metricPrefix } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';
import { lookupSeconds } from './instruments.js';
import { inSpan } from './spans.js';

/** client-go's label values for region and store lookups. */
const types = {
  getRegion: 'get_region_when_miss',
  getPrevRegion: 'get_region_when_miss',
  getRegionById: 'get_region_by_id',
  scanRegions: 'scan_regions',
  batchScanRegions: 'scan_regions',
  getStore: 'get_store',
  getAllStores: 'get_store',
} as const;

type Lookup = keyof typeof types;

export interface LoaderObservers {
  readonly meter: Meter | undefined;
  readonly tracer: Tracer | undefined;
  readonly clock: Pick<Clock, 'monotonic'>;
}

/** Measures and traces region and store lookups. */
export class ObservedLoader implements RegionLoader {
  readonly #loader: RegionLoader;
  readonly #observe: <T>(lookup: Lookup, work: () => Promise<T>) => Promise<T>;

  constructor(loader: RegionLoader, { meter, tracer, clock }: LoaderObservers) {
    this.#loader = loader;
    const count = meter?.createCounter(`${metricPrefix}region_cache_operations_total`, {
      description: 'Region and store lookups',
    });
    const seconds = meter?.createHistogram(`${metricPrefix}load_region_cache_seconds`, {
      ...lookupSeconds,
      description: 'Duration of region and store lookups',
    });
    const measured = async <T>(lookup: Lookup, work: () => Promise<T>): Promise<T> => {
      const start = clock.monotonic();
      const type = types[lookup];
      let result = 'err';
      try {
        const loaded = await work();
        result = 'ok';
        return loaded;
      } finally {
        count?.add(1, { type, result });
        seconds?.record((clock.monotonic() - start) / 1000, { type });
      }
    };
    this.#observe =
      tracer === undefined
        ? measured
        : async (lookup, work) => inSpan(tracer, `tikv.${lookup}`, {}, async () => measured(lookup, work));
  }

  get lastError(): Error | undefined {
    return this.#loader.lastError;
  }

  get readsFollowers(): boolean | undefined {
    return this.#loader.readsFollowers;
  }

  async getRegion(key: Uint8Array, options?: LoadOptions): Promise<RegionInfo | undefined> {
    return this.#observe('getRegion', async () => this.#loader.getRegion(key, options));
  }

  async getPrevRegion(key: Uint8Array, options?: LoadOptions): Promise<RegionInfo | undefined> {
    return this.#observe('getPrevRegion', async () => this.#loader.getPrevRegion(key, options));
  }

  async getRegionById(id: bigint, options?: LoadOptions): Promise<RegionInfo | undefined> {
    return this.#observe('getRegionById', async () => this.#loader.getRegionById(id, options));
  }

  async scanRegions(
    startKey: Uint8Array,
    endKey: Uint8Array,
    limit: number,
    options?: LoadOptions,
  ): Promise<readonly RegionInfo[]> {
    return this.#observe('scanRegions', async () => this.#loader.scanRegions(startKey, endKey, limit, options));
  }

  async batchScanRegions(
    ranges: readonly LoadRange[],
    limit: number,
    options?: LoadOptions,
  ): Promise<readonly RegionInfo[]> {
    return this.#observe('batchScanRegions', async () => this.#loader.batchScanRegions(ranges, limit, options));
  }

  async getStore(id: bigint, options?: LoadOptions): ReturnType<RegionLoader['getStore']> {
    return this.#observe('getStore', async () => this.#loader.getStore(id, options));
  }

  async getAllStores(options?: LoadOptions): ReturnType<RegionLoader['getAllStores']> {
    return this.#observe('getAllStores', async () => this.#loader.getAllStores(options));
  }
}
