import { Backoffer, backoffKinds } from '@tikv-client/backoff';
import {
  ClosedError,
  InvalidArgumentError,
  PdError,
  checkDeps,
  checkTimestamp,
  withCallerStack,
} from '@tikv-client/errors';
import type { ClusterMismatchError } from '@tikv-client/errors';
import { metapb, pdMethods } from '@tikv-client/kvproto';
import type { pdpb } from '@tikv-client/kvproto';
import { jsonReady, silentLogger, systemClock, systemRandom, waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock, Logger, Random } from '@tikv-client/runtime';
import { createGrpcTransport } from '@tikv-client/transport';
import type { MinimalTransport } from '@tikv-client/transport';
import { checkKey, checkLimit, checkOptions, checkRanges, checkUint64 } from './call/check-arguments.js';
import { PdCaller } from './call/pd-caller.js';
import type { CallRules, CallerDeps, RunningLimits } from './call/pd-caller.js';
import { scopeOf } from './keyspace.js';
import type { Keyspace } from './keyspace.js';
import { MemberDirectory } from './member/member-directory.js';
import { resolvePdClientOptions } from './options.js';
import type { PdClientOptions } from './options.js';
import type {
  AdvanceTxnSafePointResult,
  BatchScanOptions,
  PdCallOptions,
  PdClient,
  PdClientSnapshot,
  PdHealth,
  PdKeyRange,
  PdMember,
  RegionCallOptions,
  RegionInfo,
  UpdateServiceGcSafePointArgs,
} from './pd-client.js';
import { assertComplete, scanRangeByRange } from './part/batch-scan.js';
import type { BatchScan } from './part/batch-scan.js';
import { GcBarrierCalls } from './part/gc-barriers.js';
import { GcSafePointCalls } from './part/gc-safe-points.js';
import { KeyspaceCalls } from './part/keyspace-calls.js';
import { PdEtcdCalls, etcdOfClient } from './part/pd-etcd.js';
import { RegionOperationCalls } from './part/region-operations.js';
import { ResourceGroupCalls } from './part/resource-groups.js';
import { regionOf, regionsOf } from './region-response.js';
import { TsoStreams } from './tso/tso-streams.js';

/** Dependencies of `createPdClient`. The defaults are gRPC, the system's clock and random source, and no logging. */
export interface PdClientDeps {
  readonly transport?: MinimalTransport | undefined;
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  readonly logger?: Logger | undefined;
}

/**
 * Connects to a PD cluster, and checks that all endpoints belong to it. One responding endpoint is enough.
 * @throws ConfigError for an invalid option
 * @throws ClusterMismatchError if the endpoints belong to different clusters
 * @throws PdError of kind `unreachable` if no endpoint responds in time
 */
export async function createPdClient(
  options: PdClientOptions,
  deps: PdClientDeps = {},
  callOptions?: PdCallOptions,
): Promise<PdClient> {
  const settings = resolvePdClientOptions(options);
  checkDeps(deps, { transport: true, clock: true, random: true, logger: true });
  const clock = deps.clock ?? systemClock;
  const random = deps.random ?? systemRandom;
  const logger = deps.logger ?? silentLogger;
  const transport = deps.transport ?? createGrpcTransport({ clock, logger });
  const directory = new MemberDirectory({ transport, clock, logger, settings });
  const parts: CallerDeps = { directory, clock, random, settings };
  const caller = new PdCaller(parts);
  try {
    checkOptions(callOptions);
    const hasLimit = callOptions?.timeoutMs !== undefined || callOptions?.deadline !== undefined;
    const deadline = clock.monotonic() + Math.max(settings.timeoutMs, options.startTimeoutMs ?? 0);
    await discover(parts, caller, hasLimit ? callOptions : { ...callOptions, deadline });
  } catch (error) {
    directory.close();
    throw error;
  }
  const tso = new TsoStreams({ directory, clock, random, logger, settings, header: () => caller.header() });
  return new DirectPdClient(directory, caller, tso, settings.followerReads);
}

async function discover(
  { directory, clock, random, settings }: CallerDeps,
  caller: PdCaller,
  options: PdCallOptions | undefined,
): Promise<void> {
  const startTimeoutMs = options?.timeoutMs ?? settings.startTimeoutMs;
  const started = clock.monotonic();
  await caller.within(options, async ({ deadline, signal }) => {
    const backoffer = new Backoffer({ maxSleepMs: 0 }, { clock, random, signal });
    // Report a wrong address quickly, but wait for a cluster that responds and is not ready yet.
    const limit = () => (directory.hasResponded ? deadline : Math.min(deadline, started + startTimeoutMs));
    const unreachable = (): PdError => {
      const seconds = ((clock.monotonic() - started) / 1000).toFixed(1);
      const what = directory.hasResponded ? 'the cluster is not ready' : 'no member responded';
      const advice = directory.hasResponded ? '' : '; startTimeoutMs sets how long to wait for the first response';
      const message = `${what} after ${seconds} s${advice}`;
      const cause = directory.lastFailure;
      const text = cause instanceof PdError ? cause.text : cause.message;
      const endpoint = directory.endpoints.join(', ');
      return new PdError({ kind: 'unreachable', message: `${text} (${message})`, endpoint }, { cause });
    };
    while (!(await waitWithin(directory.discover(limit()), clock, { deadline: limit(), signal }, unreachable))) {
      const restMs = limit() - clock.monotonic();
      if (restMs <= 0) throw unreachable();
      await backoffer.backoffWithMax(backoffKinds.pdRpc, restMs, directory.lastFailure);
    }
  });
}

const maxTimestampsPerCall = 1_000_000;

class DirectPdClient implements PdClient {
  readonly #directory: MemberDirectory;
  readonly #caller: PdCaller;
  readonly #tso: TsoStreams;
  readonly #safePoints: GcSafePointCalls;
  readonly keyspaces: KeyspaceCalls;
  readonly gcBarriers: GcBarrierCalls;
  readonly operations: RegionOperationCalls;
  readonly resourceGroups: ResourceGroupCalls;
  readonly readsFollowers: boolean;
  /** Whether the leader lacks BatchScanRegions. A leader change resets it. */
  #withoutBatchScan = false;
  #closed = false;

  constructor(directory: MemberDirectory, caller: PdCaller, tso: TsoStreams, readsFollowers: boolean) {
    Object.defineProperty(this, etcdOfClient, { value: new PdEtcdCalls(caller) });
    this.keyspaces = new KeyspaceCalls(caller);
    this.gcBarriers = new GcBarrierCalls(caller);
    this.#safePoints = new GcSafePointCalls(caller, (limits) => this.getTimestamp(limits));
    this.operations = new RegionOperationCalls(caller);
    this.resourceGroups = new ResourceGroupCalls(caller);
    this.readsFollowers = readsFollowers;
    this.#directory = directory;
    this.#caller = caller;
    this.#tso = tso;
    directory.onLeaderChange(() => {
      this.#withoutBatchScan = false;
    });
  }

  get clusterId(): bigint {
    return this.#directory.clusterId;
  }

  get health(): PdHealth {
    return this.#directory.health;
  }

  get lastError(): PdError | ClusterMismatchError | undefined {
    return this.#directory.lastError;
  }

  get trouble(): PdError | ClusterMismatchError | undefined {
    return this.lastError;
  }

  getTimestamp(options?: PdCallOptions): Promise<bigint> {
    try {
      return withCallerStack(this.#tso.getOne(this.#limits(options)), options);
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  async getTimestamps(count: number, options?: PdCallOptions): Promise<bigint[]> {
    if (!Number.isInteger(count) || count < 1 || count > maxTimestampsPerCall) {
      throw InvalidArgumentError.of('count', `an integer from 1 to ${maxTimestampsPerCall}`, count);
    }
    return withCallerStack(this.#tso.get(count, this.#limits(options)), options);
  }

  async getMinTimestamp(options?: PdCallOptions): Promise<bigint> {
    return this.#caller.within(options, async (limits) => {
      try {
        const { timestamp } = await this.#caller.callWithin(pdMethods.GetMinTS, {}, limits);
        if (timestamp !== undefined) return (timestamp.physical << 18n) + timestamp.logical;
      } catch (error) {
        if (!(error instanceof PdError) || error.kind !== 'unimplemented') throw error;
      }
      // Without separate timestamp services, the leader's clock is the only one.
      return this.getTimestamp(limits);
    });
  }

  async getExternalTimestamp(options?: PdCallOptions): Promise<bigint> {
    return (await this.#caller.call(pdMethods.GetExternalTimestamp, {}, options)).timestamp;
  }

  async setExternalTimestamp(timestamp: bigint, options?: PdCallOptions): Promise<void> {
    checkTimestamp('timestamp', timestamp, 0n);
    await this.#caller.call(pdMethods.SetExternalTimestamp, { timestamp }, options);
  }

  async getRegion(key: Uint8Array, options?: RegionCallOptions): Promise<RegionInfo | undefined> {
    checkKey('key', key);
    const fields = { regionKey: key, needBuckets: options?.needBuckets ?? false };
    return this.#region(this.#caller.call(pdMethods.GetRegion, fields, options, lookupRules(options)));
  }

  async getPrevRegion(key: Uint8Array, options?: RegionCallOptions): Promise<RegionInfo | undefined> {
    checkKey('key', key);
    const fields = { regionKey: key, needBuckets: options?.needBuckets ?? false };
    return this.#region(this.#caller.call(pdMethods.GetPrevRegion, fields, options, lookupRules(options)));
  }

  async getRegionById(id: bigint, options?: RegionCallOptions): Promise<RegionInfo | undefined> {
    checkUint64('id', id);
    const fields = { regionId: id, needBuckets: options?.needBuckets ?? false };
    return this.#region(this.#caller.call(pdMethods.GetRegionByID, fields, options, lookupRules(options)));
  }

  async scanRegions(
    startKey: Uint8Array,
    endKey: Uint8Array,
    limit: number,
    options?: PdCallOptions,
  ): Promise<RegionInfo[]> {
    checkKey('startKey', startKey);
    checkKey('endKey', endKey);
    checkLimit(limit);
    const fields = { startKey, endKey, limit };
    return regionsOf(await this.#caller.call(pdMethods.ScanRegions, fields, options, lookupRules(options)));
  }

  async batchScanRegions(
    ranges: readonly PdKeyRange[],
    limit: number,
    options?: BatchScanOptions,
  ): Promise<RegionInfo[]> {
    checkRanges(ranges);
    checkLimit(limit);
    // Copy the keys, because the fallback reads them after the caller has regained control.
    const requested = ranges.map(({ startKey, endKey }) => ({
      startKey: new Uint8Array(startKey),
      endKey: new Uint8Array(endKey),
    }));
    const scan = { ranges: requested, limit, containAllKeyRange: options?.containAllKeyRange ?? false };
    const regions = await this.#caller.within(options, (limits) => this.#batchScan(scan, options, limits));
    assertComplete(scan, regions);
    return regions;
  }

  async getStore(id: bigint, options?: PdCallOptions): Promise<metapb.Store | undefined> {
    const store = (await this.#getStore(id, options))?.store;
    return store && jsonReady(store);
  }

  async getStoreStats(id: bigint, options?: PdCallOptions): Promise<pdpb.StoreStats | undefined> {
    const stats = (await this.#getStore(id, options))?.stats;
    // Until a store's first heartbeat to this leader, PD responds with zeros.
    return stats === undefined || stats.capacity === 0n ? undefined : jsonReady(stats);
  }

  async #getStore(id: bigint, options: PdCallOptions | undefined): Promise<pdpb.GetStoreResponse | undefined> {
    checkUint64('id', id);
    try {
      const response = await this.#caller.call(pdMethods.GetStore, { storeId: id }, options);
      const { store } = response;
      return store === undefined || store.id === 0n || isRemoved(store) ? undefined : response;
    } catch (error) {
      if (error instanceof PdError && isUnknownStore(error)) return undefined;
      throw error;
    }
  }

  async getAllStores(options?: PdCallOptions): Promise<metapb.Store[]> {
    const { stores } = await this.#caller.call(pdMethods.GetAllStores, { excludeTombstoneStores: true }, options);
    return jsonReady(stores.filter((store) => !isRemoved(store)));
  }

  async getGcSafePoint(options?: PdCallOptions): Promise<bigint> {
    const { safePoint } = await this.#caller.call(pdMethods.GetGCSafePoint, {}, options);
    return safePoint;
  }

  updateGcSafePoint(safePoint: bigint, options?: PdCallOptions): Promise<bigint> {
    return this.#safePoints.updateGc(safePoint, options);
  }

  updateServiceGcSafePoint(args: UpdateServiceGcSafePointArgs, options?: PdCallOptions): Promise<bigint> {
    return this.#safePoints.updateService(args, options);
  }

  getKeyspaceGcSafePoints(options?: PdCallOptions): Promise<{ keyspaceId: number; safePoint: bigint }[]> {
    return this.#safePoints.ofKeyspaces(options);
  }

  async getGcState(keyspaceId?: number, options?: PdCallOptions): Promise<pdpb.GCState | undefined> {
    const fields = { keyspaceScope: scopeOf(keyspaceId) };
    const { gcState } = await this.#caller.call(pdMethods.GetGCState, fields, options);
    return jsonReady(gcState);
  }

  async advanceTxnSafePoint(
    target: bigint,
    keyspaceId?: number,
    options?: PdCallOptions,
  ): Promise<AdvanceTxnSafePointResult> {
    return this.#safePoints.advanceTxn(target, keyspaceId, options);
  }

  async advanceGcSafePoint(target: bigint, keyspaceId?: number, options?: PdCallOptions): Promise<bigint> {
    return this.#safePoints.advanceGc(target, keyspaceId, options);
  }

  async loadKeyspace(name: string, options?: PdCallOptions): Promise<Keyspace | undefined> {
    return this.keyspaces.byName(name, options);
  }

  async members(options?: PdCallOptions): Promise<PdMember[]> {
    await this.#caller.within(options, (limits) => this.#caller.refreshMembers(limits));
    return this.#directory.members.map((member) => jsonReady({ ...member, clientUrls: [...member.clientUrls] }));
  }

  onLeaderChange(listener: (endpoint: string) => void): () => void {
    if (this.#closed) throw new ClosedError('client');
    return this.#directory.onLeaderChange(listener);
  }

  debugSnapshot(): PdClientSnapshot {
    const directory = this.#directory;
    return jsonReady({
      clusterId: directory.clusterId,
      health: directory.health,
      leader: directory.leader,
      endpoints: directory.endpoints,
      ...directory.transport.snapshot(),
      memberRefreshes: directory.refreshes,
      leaderChanges: directory.leaderChanges,
      callsInFlight: this.#caller.inFlight + this.#tso.waiting,
      tso: this.#tso.snapshot,
    });
  }

  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#caller.close();
    this.#tso.close();
    this.#directory.close();
  }

  #limits(options: PdCallOptions | undefined): CallLimits {
    checkOptions(options);
    return { deadline: this.#caller.deadline(options), signal: options?.signal };
  }

  async #batchScan(
    scan: BatchScan,
    options: BatchScanOptions | undefined,
    limits: RunningLimits,
  ): Promise<RegionInfo[]> {
    if (!this.#withoutBatchScan) {
      const fields = { ...scan, ranges: [...scan.ranges], needBuckets: options?.needBuckets ?? false };
      try {
        const response = await this.#caller.callWithin(
          pdMethods.BatchScanRegions,
          fields,
          limits,
          lookupRules(options),
        );
        return response.regions.map(regionOf).filter((region) => region !== undefined);
      } catch (error) {
        if (!(error instanceof PdError) || error.kind !== 'unimplemented') throw error;
        this.#withoutBatchScan = true;
      }
    }
    return scanRangeByRange(scan, async (range, limit) =>
      regionsOf(await this.#caller.callWithin(pdMethods.ScanRegions, { ...range, limit }, limits, { regions: true })),
    );
  }

  /** PD reports a missing region either as an empty response or as an error. Both resolve to `undefined`. */
  async #region(response: Promise<pdpb.GetRegionResponse>): Promise<RegionInfo | undefined> {
    try {
      return regionOf(await response);
    } catch (error) {
      if (error instanceof PdError && error.kind === 'regionNotFound') return undefined;
      throw error;
    }
  }
}

function isRemoved(store: metapb.Store): boolean {
  return store.state === metapb.StoreState.Tombstone || store.nodeState === metapb.NodeState.Removed;
}

function isUnknownStore(error: PdError): boolean {
  return error.kind === 'storeTombstone' || /invalid store ID .*not found/.test(error.message);
}

/** The rules of region lookups, which followers may serve. */
function lookupRules(options: RegionCallOptions | undefined): CallRules {
  return { followers: options?.leaderOnly !== true, regions: true };
}
