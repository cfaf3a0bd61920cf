import type { ClusterMismatchError, PdError } from '@tikv-client/errors';
import type { metapb, pdpb, resource_manager } from '@tikv-client/kvproto';
import type { Keyspace, KeyspaceState } from './keyspace.js';

/** Settings of one call to PD. The earlier of `deadline` and `timeoutMs` counts; without both the client's `timeoutMs`. */
export interface PdCallOptions {
  /** Absolute deadline on the clock's monotonic scale, in milliseconds. */
  readonly deadline?: number | undefined;
  /** Time for the whole call, retries included, in milliseconds. */
  readonly timeoutMs?: number | undefined;
  /** Aborting rejects the call with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

/** One region as PD knows it. `leader` is undefined while the region has none. */
export interface RegionInfo {
  readonly meta: metapb.Region;
  readonly leader: metapb.Peer | undefined;
  readonly downPeers: metapb.Peer[];
  readonly pendingPeers: metapb.Peer[];
  readonly buckets: metapb.Buckets | undefined;
}

export interface RegionCallOptions extends PdCallOptions {
  /** Asks for the region's buckets too. @default false */
  readonly needBuckets?: boolean | undefined;
  /** Only the leader is asked, whatever `followerReads` says: a follower may lag behind it. @default false */
  readonly leaderOnly?: boolean | undefined;
}

export interface BatchScanOptions extends RegionCallOptions {
  /** Demands that the answer has no hole; PD refuses with `REGIONS_NOT_CONTAIN_ALL_KEY_RANGE` otherwise. @default false */
  readonly containAllKeyRange?: boolean | undefined;
}

/** Half-open range of encoded keys; an empty end reaches to the last key. */
export interface PdKeyRange {
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
}

export interface PdMember {
  readonly name: string;
  readonly memberId: bigint;
  readonly clientUrls: readonly string[];
  readonly isLeader: boolean;
}

/** `ready`: the leader is known. `leaderless`: PD answers without a leader. `unreachable`: no member answered last time. */
export type PdHealth = 'ready' | 'leaderless' | 'unreachable' | 'closed';

export interface UpdateServiceGcSafePointArgs {
  readonly serviceId: string;
  /** Seconds; zero or less removes the service's safe point. */
  readonly ttlSeconds: bigint;
  readonly safePoint: bigint;
}

export interface AdvanceTxnSafePointResult {
  readonly oldTxnSafePoint: bigint;
  readonly newTxnSafePoint: bigint;
  /** What keeps the safe point back; empty when nothing does. */
  readonly blockerDescription: string;
}

/** Keeps versions from being collected: the transaction safe point does not pass its timestamp. */
export interface GcBarrier {
  readonly id: string;
  readonly timestamp: bigint;
  /** Seconds that it holds; undefined: until it is removed. */
  readonly ttlSeconds?: bigint | undefined;
}

/** Whose versions a barrier keeps. Nothing set: those that lie in no keyspace, or all where the cluster has one GC. */
export interface GcBarrierScope {
  /** A keyspace with a GC of its own. */
  readonly keyspaceId?: number | undefined;
  /** All of the cluster, keyspaces included. @default false */
  readonly everywhere?: boolean | undefined;
}

/** For backups and readers of old versions. Older PDs know `updateServiceGcSafePoint` instead, and answer `unimplemented`. */
export interface GcBarriers {
  /** Makes a barrier or moves the one of this id. PD refuses one below the transaction safe point. */
  set(barrier: GcBarrier, scope?: GcBarrierScope, options?: PdCallOptions): Promise<GcBarrier>;
  /** Resolves to what was there. */
  remove(id: string, scope?: GcBarrierScope, options?: PdCallOptions): Promise<GcBarrier | undefined>;
  list(scope?: GcBarrierScope, options?: PdCallOptions): Promise<GcBarrier[]>;
}

/** Keyspaces are made by PD's configuration; here they are looked up and moved through their states. */
export interface Keyspaces {
  byName(name: string, options?: PdCallOptions): Promise<Keyspace | undefined>;
  byId(id: number, options?: PdCallOptions): Promise<Keyspace | undefined>;
  /** From this id on, at most `limit`; 0: all. */
  list(startId?: number, limit?: number, options?: PdCallOptions): Promise<Keyspace[]>;
  /** PD refuses what is no step from the present state, and any for `DEFAULT`. */
  setState(id: number, state: KeyspaceState, options?: PdCallOptions): Promise<Keyspace>;
}

/** A share of the cluster: what its requests cost is counted in request units, and limited. */
export interface ResourceGroup {
  readonly name: string;
  /** What its clients may use together, from 1 to 2,147,483,647. */
  readonly unitsPerSecond: number;
  /**
   * More than that while the cluster has it to spare: `unlimited`, or `moderated`, somewhat more. @default 'no'
   */
  readonly burstable?: 'no' | 'moderated' | 'unlimited' | undefined;
  /** Whose requests stores serve first, from 1 to 16. @default 8 */
  readonly priority?: number | undefined;
  /** Last parts of the request sources whose work goes on in the background: stores hold it back, and it is not metered here. */
  readonly backgroundJobs?: readonly string[] | undefined;
}

/** Where a group belongs. */
export interface ResourceGroupScope {
  /** Left out: what lies in no keyspace. */
  readonly keyspaceId?: number | undefined;
}

/** What one client of a group has used since it asked last, and what it needs. */
export interface TokenRequest {
  readonly group: string;
  /** Request units that it will need in the next period. */
  readonly units: number;
  readonly used: resource_manager.Consumption;
}

/** Request units that a client may use: at once, or spread over `overMs`. */
export interface TokenGrant {
  readonly group: string;
  readonly units: number;
  /** 0: at once. */
  readonly overMs: number;
  /** Whether there is a limit at all. */
  readonly isLimited: boolean;
}

/** Who asks for tokens, and how often. */
export interface TokenClient extends ResourceGroupScope {
  /** Unique among the clients of the cluster. */
  readonly clientId: bigint;
  readonly periodMs: number;
}

/** What requests cost, in request units: what PD is configured to differ in from the usual. */
export interface RequestUnitCosts {
  readonly read?: number;
  readonly readBatch?: number;
  readonly readByte?: number;
  readonly write?: number;
  readonly writeBatch?: number;
  readonly writeByte?: number;
  /** Of a millisecond that a store works at a read. */
  readonly workMs?: number;
}

export interface ResourceGroups {
  list(scope?: ResourceGroupScope, options?: PdCallOptions): Promise<ResourceGroup[]>;
  /** Undefined when there is none. `default` is always there. */
  get(name: string, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<ResourceGroup | undefined>;
  /** Makes a group, or puts it in the place of the one of this name. */
  put(group: ResourceGroup, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<void>;
  /** `PdError` `entryNotFound` when there is none. */
  remove(name: string, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<void>;
  unitCosts(options?: PdCallOptions): Promise<RequestUnitCosts>;
  /** For clients that meter what they send: see `resourceControl` of `tikv-client`. Groups that are gone are left out. */
  acquireTokens(requests: readonly TokenRequest[], client: TokenClient, options?: PdCallOptions): Promise<TokenGrant[]>;
}

export interface SplitResult {
  readonly regionIds: readonly bigint[];
  /** How many of the splits were done in time, in percent. */
  readonly finishedPercent: number;
}

export type OperatorStatus = 'success' | 'timeout' | 'cancelled' | 'replaced' | 'running' | 'unknown';

/** The last thing that PD did, or does, with a region. */
export interface RegionOperator {
  readonly regionId: bigint;
  /** PD's word: `scatter-region`. */
  readonly description: string;
  readonly kind: string;
  readonly status: OperatorStatus;
}

/** Work on regions that PD sees to. Keys are encoded, as regions have them. */
export interface RegionOperations {
  /**
   * Splits regions at these keys, which nothing checks. In transactional or API v2 data an unencoded key makes both regions unusable
   * until they are merged. `admin.splitRegions` of `tikv-client` encodes keys for you.
   */
  split(keys: readonly Uint8Array[], options?: PdCallOptions): Promise<SplitResult>;
  /** Spreads regions over the stores, those of one `group` apart from others. Resolves to the ids that were not. */
  scatter(regionIds: readonly bigint[], group?: string, options?: PdCallOptions): Promise<bigint[]>;
  /** Undefined when there was none lately. */
  operator(regionId: bigint, options?: PdCallOptions): Promise<RegionOperator | undefined>;
}

/** A client of one PD cluster. */
export interface PdClient {
  readonly clusterId: bigint;
  /** A timestamp above every one handed out before, by this client or another. */
  getTimestamp(options?: PdCallOptions): Promise<bigint>;
  /** `count` timestamps in increasing order (1 to 1,000,000). */
  getTimestamps(count: number, options?: PdCallOptions): Promise<bigint[]>;

  /** A timestamp before which no member of PD goes back: with timestamp services of their own, the lowest of them. */
  getMinTimestamp(options?: PdCallOptions): Promise<bigint>;
  /** The timestamp that readers outside of the cluster have agreed on; 0n: none. */
  getExternalTimestamp(options?: PdCallOptions): Promise<bigint>;
  /** It only moves forward, and not into the future; PD refuses the rest. */
  setExternalTimestamp(timestamp: bigint, options?: PdCallOptions): Promise<void>;

  /** The region that holds `key`; undefined when PD knows none. */
  getRegion(key: Uint8Array, options?: RegionCallOptions): Promise<RegionInfo | undefined>;
  /** The region before the one that holds `key`. */
  getPrevRegion(key: Uint8Array, options?: RegionCallOptions): Promise<RegionInfo | undefined>;
  getRegionById(id: bigint, options?: RegionCallOptions): Promise<RegionInfo | undefined>;
  /** At most `limit` regions from the one that holds `startKey` on, up to `endKey` (empty: no end). */
  scanRegions(startKey: Uint8Array, endKey: Uint8Array, limit: number, options?: PdCallOptions): Promise<RegionInfo[]>;
  /** At most `limit` regions that touch any of the sorted ranges. A PD that lacks the call is asked range by range. */
  batchScanRegions(ranges: readonly PdKeyRange[], limit: number, options?: BatchScanOptions): Promise<RegionInfo[]>;

  /** Undefined when PD does not know the store or has removed it. */
  getStore(id: bigint, options?: PdCallOptions): Promise<metapb.Store | undefined>;
  /** All stores, those that were removed excepted. */
  getAllStores(options?: PdCallOptions): Promise<metapb.Store[]>;

  /** Versions below it may be gone. `getGcState` tells of the transaction safe point, which goes before it. */
  getGcSafePoint(options?: PdCallOptions): Promise<bigint>;
  /**
   * Moves the GC safe point forward; resolves to the one in force, which may be later. Rejects with `FutureTimestampError` for a
   * timestamp that PD has not reached, as `advanceTxnSafePoint` does.
   */
  updateGcSafePoint(safePoint: bigint, options?: PdCallOptions): Promise<bigint>;
  /** Registers a service's safe point; resolves to the lowest over all services. */
  updateServiceGcSafePoint(args: UpdateServiceGcSafePointArgs, options?: PdCallOptions): Promise<bigint>;
  /** The GC safe points of the keyspaces that have their own. Empty on a PD before 7.5. */
  getKeyspaceGcSafePoints?(options?: PdCallOptions): Promise<{ keyspaceId: number; safePoint: bigint }[]>;
  getGcState(keyspaceId?: number, options?: PdCallOptions): Promise<pdpb.GCState | undefined>;
  /**
   * `keyspaceId`: of a keyspace with a GC of its own (`getGcState(id)` says `isKeyspaceLevelGc`); left out: the cluster's, also
   * with a PD from before GC states.
   */
  advanceTxnSafePoint(target: bigint, keyspaceId?: number, options?: PdCallOptions): Promise<AdvanceTxnSafePointResult>;
  /** Lets stores collect versions below; at most the transaction safe point. Resolves to the GC safe point in force. */
  advanceGcSafePoint(target: bigint, keyspaceId?: number, options?: PdCallOptions): Promise<bigint>;

  /** The keyspace of this name, whatever its state; undefined when there is none. `DEFAULT` is always there. */
  loadKeyspace(name: string, options?: PdCallOptions): Promise<Keyspace | undefined>;

  readonly keyspaces: Keyspaces;
  readonly gcBarriers: GcBarriers;
  readonly operations: RegionOperations;
  readonly resourceGroups: ResourceGroups;
  /** Whether followers may answer questions about regions: then the answer can be older than what is known. */
  readonly readsFollowers: boolean;

  /** Asks for the members anew and returns them. */
  members(options?: PdCallOptions): Promise<PdMember[]>;
  /** What the last contact with PD showed; asks nobody. */
  readonly health: PdHealth;
  /** Why PD could not be asked the last time; undefined while `health` is `ready`. */
  readonly trouble: PdError | ClusterMismatchError | undefined;
  /** Calls `listener` with the new leader's endpoint after each change. Returns a function that removes it. */
  onLeaderChange(listener: (endpoint: string) => void): () => void;
  debugSnapshot(): PdClientSnapshot;
  /** Rejects every call with `ClosedError` and closes all connections. Idempotent. */
  close(): void;
}

export interface PdClientSnapshot {
  readonly clusterId: bigint;
  readonly health: PdHealth;
  readonly leader: string | undefined;
  readonly endpoints: readonly string[];
  /** With `addressMap`: the mapped addresses that have been used, by advertised address. */
  readonly mappedAddresses?: Readonly<Record<string, string>> | undefined;
  readonly memberRefreshes: number;
  readonly leaderChanges: number;
  readonly callsInFlight: number;
  readonly tso: {
    readonly queued: number;
    readonly batchesInFlight: number;
    readonly streamsOpened: number;
    readonly batchesSent: number;
    readonly timestampsHandedOut: number;
    readonly last: bigint;
  };
}
