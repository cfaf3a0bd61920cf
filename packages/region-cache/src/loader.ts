import type { metapb } from '@tikv-client/kvproto';

/** Limits of one metadata lookup. Without a deadline, the loader's own timeout applies. */
export interface LoadOptions {
  /** Absolute, milliseconds on the monotonic scale of the clock. */
  readonly deadline?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly timeoutMs?: number | undefined;
  /** Queries only PD's leader, because followers may lag. @default false */
  readonly leaderOnly?: boolean | undefined;
}

/** A region as PD reports it. */
export interface RegionInfo {
  readonly meta: metapb.Region;
  /** Absent while no leader has reported. */
  readonly leader: metapb.Peer | undefined;
  readonly downPeers: readonly metapb.Peer[];
  readonly pendingPeers: readonly metapb.Peer[];
  readonly buckets: metapb.Buckets | undefined;
}

/** A range of keys; an empty `endKey` is the end of the key space. */
export interface LoadRange {
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
}

/** Loads regions and stores. `PdClient` implements it, and a keyspace wraps it to map keys. */
export interface RegionLoader {
  /** The likely cause of current lookup failures, if one is known. */
  readonly lastError?: Error | undefined;
  /** @deprecated Use `lastError`. */
  readonly trouble?: Error | undefined;
  /** Whether responses may come from PD followers, which can lag. @default false */
  readonly readsFollowers?: boolean | undefined;
  /** Loads the region that holds `key`. Resolves to `undefined` if PD knows none. */
  getRegion(key: Uint8Array, options?: LoadOptions): Promise<RegionInfo | undefined>;
  /** Loads the region that precedes the region of `key`. */
  getPrevRegion(key: Uint8Array, options?: LoadOptions): Promise<RegionInfo | undefined>;
  getRegionById(id: bigint, options?: LoadOptions): Promise<RegionInfo | undefined>;
  /** Regions that overlap the range, ascending, at most `limit`. */
  scanRegions(
    startKey: Uint8Array,
    endKey: Uint8Array,
    limit: number,
    options?: LoadOptions,
  ): Promise<readonly RegionInfo[]>;
  batchScanRegions(ranges: readonly LoadRange[], limit: number, options?: LoadOptions): Promise<readonly RegionInfo[]>;
  /** Loads a store. Resolves to `undefined` if it does not exist or was removed. */
  getStore(id: bigint, options?: LoadOptions): Promise<metapb.Store | undefined>;
  getAllStores(options?: LoadOptions): Promise<readonly metapb.Store[]>;
}
