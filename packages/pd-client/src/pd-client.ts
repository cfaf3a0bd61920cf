import type { ClusterMismatchError, PdError } from '@tikv-client/errors';
import type { metapb, pdpb, resource_manager } from '@tikv-client/kvproto';
import type { Keyspace, KeyspaceState } from './keyspace.js';

/**
 * Options of one PD call. The earlier of `deadline` and `timeoutMs` applies. If neither is set, the client's
 * `timeoutMs` applies.
 */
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

/** Options of region lookups. */
export interface RegionCallOptions extends PdCallOptions {
  /** Also requests the region's buckets. @default false */
  readonly needBuckets?: boolean | undefined;
  /** Queries only the leader even with `followerReads`, because a follower may lag. @default false */
  readonly leaderOnly?: boolean | undefined;
}

/** Options of `batchScanRegions`. */
export interface BatchScanOptions extends RegionCallOptions {
  /**
   * Fails with a `PdError` of kind `regionsNotContainAllKeyRange` if the result would have a gap, as happens briefly
   * after a split. The limit can still end the result early.
   * @default false
   */
  readonly containAllKeyRange?: boolean | undefined;
}

/** Half-open range of encoded keys; an empty end reaches to the last key. */
export interface PdKeyRange {
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
}

/** A member of the PD cluster. */
export interface PdMember {
  readonly name: string;
  readonly memberId: bigint;
  readonly clientUrls: readonly string[];
  readonly isLeader: boolean;
}

/**
 * The state of PD: `ready` if the leader is known, `leaderless` if members respond without one, and `unreachable` if
 * none responded to the last attempt.
 */
export type PdHealth = 'ready' | 'leaderless' | 'unreachable' | 'closed';

/** A service safe point to register, move or remove. */
export interface UpdateServiceGcSafePointArgs {
  readonly serviceId: string;
  /** Seconds; zero or less removes the service's safe point. */
  readonly ttlSeconds: bigint;
  readonly safePoint: bigint;
}

/** Result of `advanceTxnSafePoint`. */
export interface AdvanceTxnSafePointResult {
  readonly oldTxnSafePoint: bigint;
  readonly newTxnSafePoint: bigint;
  /** Describes what held the safe point back. Empty if nothing did. */
  readonly blockerDescription: string;
}

/** Keeps versions from being collected: the transaction safe point does not pass its timestamp. */
export interface GcBarrier {
  readonly id: string;
  readonly timestamp: bigint;
  /** TTL in seconds. Without it, the barrier lasts until it is removed. */
  readonly ttlSeconds?: bigint | undefined;
}

/**
 * The data that a barrier protects. By default that is data outside keyspaces, or all data if the cluster has unified
 * GC.
 */
export interface GcBarrierScope {
  /** Protects one keyspace that has keyspace-level GC. */
  readonly keyspaceId?: number | undefined;
  /** Protects the whole cluster, including all keyspaces. @default false */
  readonly everywhere?: boolean | undefined;
}

/**
 * GC barriers, for backups and readers of old versions. Older PDs fail with `unimplemented`, and offer
 * `updateServiceGcSafePoint` instead.
 */
export interface GcBarriers {
  /** Creates a barrier, or moves the one with this id. PD rejects a timestamp below the transaction safe point. */
  set(barrier: GcBarrier, scope?: GcBarrierScope, options?: PdCallOptions): Promise<GcBarrier>;
  /** Removes a barrier, and resolves to it if it existed. */
  remove(id: string, scope?: GcBarrierScope, options?: PdCallOptions): Promise<GcBarrier | undefined>;
  list(scope?: GcBarrierScope, options?: PdCallOptions): Promise<GcBarrier[]>;
}

/** Lists keyspaces and changes their state. Keyspaces are created through PD's configuration. */
export interface Keyspaces {
  byName(name: string, options?: PdCallOptions): Promise<Keyspace | undefined>;
  /** Looks a keyspace up by id. Before PD 7.5, any id but 0 fails with a `PdError` of kind `unimplemented`. */
  byId(id: number, options?: PdCallOptions): Promise<Keyspace | undefined>;
  /** Lists keyspaces from `startId`, at most `limit`. A limit of 0 lists all. Needs PD 7.5. */
  list(startId?: number, limit?: number, options?: PdCallOptions): Promise<Keyspace[]>;
  /** Changes a keyspace's state. PD rejects invalid transitions, and any change to `DEFAULT`. Needs PD 7.1. */
  setState(id: number, state: KeyspaceState, options?: PdCallOptions): Promise<Keyspace>;
}

/** A resource group: a share of the cluster, whose requests are metered and limited in request units. */
export interface ResourceGroup {
  readonly name: string;
  /** Combined rate limit of the group's clients, from 1 to 2,147,483,647. */
  readonly unitsPerSecond: number;
  /**
   * Whether the group may exceed its rate while the cluster has spare capacity: `unlimited`, or within limits if
   * `moderated`.
   * @default 'no'
   */
  readonly burstable?: 'no' | 'moderated' | 'unlimited' | undefined;
  /** Scheduling priority in the stores, from 1 to 16. @default 8 */
  readonly priority?: number | undefined;
  /**
   * Suffixes of the request sources that count as background work. Stores throttle that work, and the client does not
   * meter it.
   */
  readonly backgroundJobs?: readonly string[] | undefined;
}

/** The keyspace that a resource group belongs to. */
export interface ResourceGroupScope {
  /** The keyspace's id. Omit it for groups outside keyspaces. */
  readonly keyspaceId?: number | undefined;
}

/** A client's consumption since its last token request, and its need for the next period. */
export interface TokenRequest {
  readonly group: string;
  /** Request units that the client expects to need in the next period. */
  readonly units: number;
  /** No amount may be negative, and `totalCpuTimeMs` includes `sqlLayerCpuTimeMs`. Other values can crash PD. */
  readonly used: resource_manager.Consumption;
}

/** Request units granted to a client, either immediately or spread over `overMs`. */
export interface TokenGrant {
  readonly group: string;
  readonly units: number;
  /** The period over which the units become available. 0 means immediately. */
  readonly overMs: number;
  /** Whether there is a limit at all. */
  readonly isLimited: boolean;
}

/** The identity of a client that requests tokens, and its request period. */
export interface TokenClient extends ResourceGroupScope {
  /** Unique among the clients of the cluster. */
  readonly clientId: bigint;
  readonly periodMs: number;
}

/** The prices, in request units, that PD's configuration overrides. */
export interface RequestUnitCosts {
  readonly read?: number;
  readonly readBatch?: number;
  readonly readByte?: number;
  readonly write?: number;
  readonly writeBatch?: number;
  readonly writeByte?: number;
  /** Cost of one millisecond of a store's processing time for a read. */
  readonly workMs?: number;
}

/** Manages the resource groups stored in PD. */
export interface ResourceGroups {
  list(scope?: ResourceGroupScope, options?: PdCallOptions): Promise<ResourceGroup[]>;
  /** Loads a group, or resolves to `undefined` if it does not exist. `default` always exists. */
  get(name: string, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<ResourceGroup | undefined>;
  /** Creates a group, or replaces the one with this name. */
  put(group: ResourceGroup, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<void>;
  /** Removes a group. Rejects with a `PdError` of kind `entryNotFound` if it does not exist. */
  remove(name: string, scope?: ResourceGroupScope, options?: PdCallOptions): Promise<void>;
  unitCosts(options?: PdCallOptions): Promise<RequestUnitCosts>;
  /**
   * Requests tokens, for clients that meter their requests (`resourceControl` in `tikv-client`). The result omits
   * groups that no longer exist.
   */
  acquireTokens(requests: readonly TokenRequest[], client: TokenClient, options?: PdCallOptions): Promise<TokenGrant[]>;
}

/** Result of splitting regions through PD. */
export interface SplitResult {
  readonly regionIds: readonly bigint[];
  /** Percentage of the splits that finished in time. */
  readonly finishedPercent: number;
}

/** The status of a PD scheduling operator. */
export type OperatorStatus = 'success' | 'timeout' | 'cancelled' | 'replaced' | 'running' | 'unknown';

/** PD's current or most recent scheduling operator on a region. */
export interface RegionOperator {
  readonly regionId: bigint;
  /** PD's name for the operator, such as `scatter-region`. */
  readonly description: string;
  readonly kind: string;
  readonly status: OperatorStatus;
}

/** Region operations that PD carries out. Keys must be encoded like region boundaries. */
export interface RegionOperations {
  /**
   * Splits regions at these keys. In transactional or API v2 data an unencoded key makes both regions unusable until
   * they are merged, so prefer `admin.splitRegions` of `tikv-client`, which encodes keys. The `pd` of a `TikvClient`
   * rejects an unencoded key if the client uses API v2 or has used transactions. Otherwise it assumes that the key
   * belongs to raw API v1 data.
   */
  split(keys: readonly Uint8Array[], options?: PdCallOptions): Promise<SplitResult>;
  /**
   * Scatters regions over the stores, balancing each `group` separately. Resolves to the ids of the regions that could
   * not be scattered.
   */
  scatter(regionIds: readonly bigint[], group?: string, options?: PdCallOptions): Promise<bigint[]>;
  /** The region's latest operator, or `undefined` if there was none recently. */
  operator(regionId: bigint, options?: PdCallOptions): Promise<RegionOperator | undefined>;
}

/** A client of one PD cluster. */
export interface PdClient {
  readonly clusterId: bigint;
  /** Gets a timestamp above all that PD has issued to any client. */
  getTimestamp(options?: PdCallOptions): Promise<bigint>;
  /** `count` timestamps in increasing order (1 to 1,000,000). */
  getTimestamps(count: number, options?: PdCallOptions): Promise<bigint[]>;

  /** Gets the lowest current timestamp of all timestamp services. No member will issue an earlier one. */
  getMinTimestamp(options?: PdCallOptions): Promise<bigint>;
  /** Gets the timestamp that external readers have agreed on, or 0n if none is set. */
  getExternalTimestamp(options?: PdCallOptions): Promise<bigint>;
  /** Sets the external timestamp. PD rejects one that moves backwards or lies in the future. */
  setExternalTimestamp(timestamp: bigint, options?: PdCallOptions): Promise<void>;

  /** The region that holds `key`; undefined when PD knows none. */
  getRegion(key: Uint8Array, options?: RegionCallOptions): Promise<RegionInfo | undefined>;
  /** The region before the one that holds `key`. */
  getPrevRegion(key: Uint8Array, options?: RegionCallOptions): Promise<RegionInfo | undefined>;
  getRegionById(id: bigint, options?: RegionCallOptions): Promise<RegionInfo | undefined>;
  /** At most `limit` regions from the one that holds `startKey` on, up to `endKey` (empty: no end). */
  scanRegions(startKey: Uint8Array, endKey: Uint8Array, limit: number, options?: PdCallOptions): Promise<RegionInfo[]>;
  /**
   * Loads at most `limit` regions that overlap any of the ranges. Ranges that are unsorted or overlap each other fail
   * with `PdError`. On PD before 8.5, it scans each range separately and returns no buckets.
   */
  batchScanRegions(ranges: readonly PdKeyRange[], limit: number, options?: BatchScanOptions): Promise<RegionInfo[]>;

  /** Undefined when PD does not know the store or has removed it. */
  getStore(id: bigint, options?: PdCallOptions): Promise<metapb.Store | undefined>;
  /**
   * The statistics of a store's last heartbeat, such as its disk space. Undefined when PD has none. Only a custom
   * implementation can lack this method.
   */
  getStoreStats?(id: bigint, options?: PdCallOptions): Promise<pdpb.StoreStats | undefined>;
  /** All stores, except removed ones. */
  getAllStores(options?: PdCallOptions): Promise<metapb.Store[]>;

  /**
   * Gets the GC safe point, below which versions may be gone. `getGcState` also reports the transaction safe point,
   * which runs ahead of it.
   */
  getGcSafePoint(options?: PdCallOptions): Promise<bigint>;
  /**
   * Moves the GC safe point forward; resolves to the one in force, which may be later. Rejects with
   * `FutureTimestampError` for a timestamp that PD has not reached, as `advanceTxnSafePoint` does. PD up to 8.5 does
   * not compare `safePoint` with service safe points, so pass the result of `advanceTxnSafePoint`.
   */
  updateGcSafePoint(safePoint: bigint, options?: PdCallOptions): Promise<bigint>;
  /**
   * Registers a service's safe point, and resolves to the lowest over all services. **If the result is above
   * `safePoint`, PD has ignored the request.** PD up to 8.5 accepts a `safePoint` even below the GC safe point.
   * `admin.protectHistory` of `tikv-client` detects both cases.
   */
  updateServiceGcSafePoint(args: UpdateServiceGcSafePointArgs, options?: PdCallOptions): Promise<bigint>;
  /** The GC safe points of the keyspaces with keyspace-level GC. Empty on a PD before 7.5. */
  getKeyspaceGcSafePoints?(options?: PdCallOptions): Promise<{ keyspaceId: number; safePoint: bigint }[]>;
  getGcState(keyspaceId?: number, options?: PdCallOptions): Promise<pdpb.GCState | undefined>;
  /**
   * Advances the transaction safe point, below which reads are rejected. `keyspaceId` names a keyspace with
   * keyspace-level GC (see `isKeyspaceLevelGc` in `getGcState`). Without it, the cluster's safe point moves, also on a
   * PD that predates GC states.
   */
  advanceTxnSafePoint(target: bigint, keyspaceId?: number, options?: PdCallOptions): Promise<AdvanceTxnSafePointResult>;
  /**
   * Lets stores collect versions below `target`, which must not exceed the transaction safe point. Resolves to the
   * resulting GC safe point.
   */
  advanceGcSafePoint(target: bigint, keyspaceId?: number, options?: PdCallOptions): Promise<bigint>;

  /** Loads a keyspace in any state, or resolves to `undefined` if it does not exist. `DEFAULT` always exists. */
  loadKeyspace(name: string, options?: PdCallOptions): Promise<Keyspace | undefined>;

  readonly keyspaces: Keyspaces;
  readonly gcBarriers: GcBarriers;
  readonly operations: RegionOperations;
  readonly resourceGroups: ResourceGroups;
  /** Whether followers may serve region lookups, whose results can then be outdated. */
  readonly readsFollowers: boolean;

  /** Queries PD for its current members. */
  members(options?: PdCallOptions): Promise<PdMember[]>;
  /** PD's state as of the last contact. Reading it sends no request. */
  readonly health: PdHealth;
  /**
   * The likely cause of failing calls. It can be set while `health` is `ready`, if members report a leader that this
   * client cannot reach.
   */
  readonly lastError?: PdError | ClusterMismatchError | undefined;
  /** @deprecated Use `lastError`. */
  readonly trouble: PdError | ClusterMismatchError | undefined;
  /** Calls `listener` with the new leader's endpoint after each change. Returns a function that removes it. */
  onLeaderChange(listener: (endpoint: string) => void): () => void;
  debugSnapshot(): PdClientSnapshot;
  /** Rejects every call with `ClosedError` and closes all connections. Idempotent. */
  close(): void;
}

/** The current state of a PD client, for debugging. */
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
