import { ClosedError, ConfigError, OptionWarnings } from '@tikv-client/errors';
import { silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Logger, Random, Timer } from '@tikv-client/runtime';
import { createGrpcListener } from '@tikv-client/transport';
import type { Listener } from '@tikv-client/transport';
import { diskUsages } from '../faults/disk-usage.js';
import type { DeposalError } from '../faults/deposal-error.js';
import type { DiskUsage } from '../faults/disk-usage.js';
import { FaultTable } from '../faults/fault-table.js';
import type { Fault, InjectedFault } from '../faults/fault-table.js';
import { FaultyListener } from '../faults/faulty-listener.js';
import { createPlacementDriver } from '../pd/placement-driver.js';
import { defaultKeyspaceId, keyspaceBoundaries } from '../pd/state/keyspaces.js';
import type { MvccKeyState, MvccLockState } from '../store/inspect/keys-view.js';
import { ViolationLog } from '../store/violations.js';
import type { ClusterViolation } from '../store/violations.js';
import { pdAddresses } from './addresses.js';
import { AdvertisedListener } from './advertised-listener.js';
import { ClusterMembers } from './cluster-members.js';
import type { ClusterRegion, ClusterStore } from './cluster-members.js';
import { resolveClusterOptions } from './cluster-options.js';
import type { EmbeddedClusterOptions, ResolvedClusterOptions } from './cluster-options.js';
import { createMember } from './create-member.js';
import type { SeededBugs } from './create-member.js';
import { GarbageCollector } from './garbage-collector.js';
import { initialLayout, maxReplicas } from './initial-layout.js';
import { LocalIds } from './local-ids.js';
import { ownCopy } from './own-copy.js';
import type { ClusterOperator, CreatePlacementDriver, PlacementDriver } from '../pd/placement-driver-link.js';
import { RegionAttempts } from './region-attempts.js';
import { RegionMerges } from './region-merges.js';
import { RegionSplits } from './region-splits.js';
import { StoreLinks } from '../store/store-links.js';
import { StoreReports, storeMeta } from './store-reports.js';
import { TlsListener } from './tls-listener.js';

/**
 * Dependencies of `createEmbeddedCluster`. By default it uses the system's clock, randomness and sockets, and logs
 * nothing.
 */
export interface EmbeddedClusterDeps {
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  readonly logger?: Logger | undefined;
  /** Accepts connections. With an in-memory network, addresses are names. @default gRPC on sockets */
  readonly listener?: Listener | undefined;
  /** Deliberate bugs to enable, to verify that a test finds them. */
  readonly seededBugs?: SeededBugs | undefined;
  /** @deprecated Use `seededBugs`. */
  readonly mutations?: SeededBugs | undefined;
  /** Replaces the PD implementation, for tests. */
  readonly createPlacementDriver?: CreatePlacementDriver | undefined;
}

/** A TiKV-compatible cluster in this process: PD members and stores, each on its own ports. */
export class EmbeddedCluster implements ClusterOperator {
  readonly #options: ResolvedClusterOptions;
  readonly #clock: Clock;
  readonly #links: StoreLinks;
  readonly #faults: FaultTable;
  readonly #members: ClusterMembers;
  readonly #violations: ViolationLog;
  /** The channel through which stores report to PD. */
  readonly reports: StoreReports;
  readonly #splits: RegionSplits;
  readonly #merges: RegionMerges;
  readonly #pd: PlacementDriver;
  readonly #gc: GarbageCollector;
  readonly #warnings = new OptionWarnings('The embedded cluster', 'TIKV_UNKNOWN_OPTION');
  #ticking: Timer | undefined;
  /** The first heartbeat is due immediately, because PD knows nothing of the stores' disks until then. */
  #heartbeatAt = -Infinity;
  #closed = false;
  /** Store restarts in progress. */
  readonly #starting = new Set<Promise<void>>();

  private constructor(parts: {
    readonly options: ResolvedClusterOptions;
    readonly clock: Clock;
    readonly links: StoreLinks;
    readonly faults: FaultTable;
    readonly members: ClusterMembers;
    readonly violations: ViolationLog;
    readonly pd: PlacementDriver;
  }) {
    this.#options = parts.options;
    this.#clock = parts.clock;
    this.#links = parts.links;
    this.#faults = parts.faults;
    this.#members = parts.members;
    this.#violations = parts.violations;
    this.#pd = parts.pd;
    this.reports = new StoreReports(parts.pd, parts.links);
    this.#gc = new GarbageCollector(parts.pd, parts.members, parts.options.gcLifeTimeMs);
    const { clock, members, options } = parts;
    const attempts = new RegionAttempts({ clock, retryMs: options.tickMs, isClosed: () => this.#closed });
    this.#splits = new RegionSplits(members, attempts);
    this.#merges = new RegionMerges(members, attempts);
  }

  /** Called by `createEmbeddedCluster`. */
  static async start(options: EmbeddedClusterOptions, deps: EmbeddedClusterDeps): Promise<EmbeddedCluster> {
    const resolved = resolveClusterOptions(options, deps.listener === undefined ? 'port' : 'name');
    const clock = deps.clock ?? systemClock;
    const random = deps.random ?? systemRandom;
    const logger = deps.logger ?? silentLogger;
    const plain = deps.listener ?? createGrpcListener({ clock });
    const secured = resolved.tls === undefined ? plain : new TlsListener(plain, resolved.tls);
    const { host, advertiseHost } = resolved;
    const listener = host === advertiseHost ? secured : new AdvertisedListener(secured, host, advertiseHost);
    const faults = new FaultTable();
    const links = new StoreLinks(resolved.replicationDelay, { clock, random });
    const layout = initialLayout(
      resolved.stores,
      resolved.regions,
      resolved.splitDefaultKeyspace ? keyspaceBoundaries(defaultKeyspaceId, resolved.release) : [],
    );
    const clusterId = resolved.clusterId ?? randomClusterId(random);
    // Callbacks that use the cluster run only after it has been constructed.
    const self: { cluster?: EmbeddedCluster } = {};
    const members = new ClusterMembers();
    const violations = new ViolationLog(logger);
    const ids = new LocalIds(layout.firstFreeId);

    for (const id of layout.storeIds) {
      const member = createMember(id, resolved, {
        clusterId,
        clock,
        random,
        links,
        faults,
        listener,
        members,
        violations,
        seededBugs: deps.seededBugs ?? deps.mutations ?? {},
        allocId: () => ids.next(),
        reports: () => self.cluster?.reports,
      });
      links.add(member.store);
      members.add(member);
    }

    const pdGate = { faults, clock, isCutOff: () => false, onHealed: () => () => undefined, slowMs: () => 0 };
    const operator: ClusterOperator = {
      splitRegions: async (keys, limits) =>
        self.cluster?.splitRegions(keys, limits) ?? { regionIds: [], finishedPercentage: 0 },
      transferLeader: (regionId, storeId) => self.cluster?.transferLeader(regionId, storeId) ?? false,
    };
    const pd = await (deps.createPlacementDriver ?? createPlacementDriver)(
      {
        clusterId,
        release: resolved.release,
        splitReportDelayMs: resolved.splitReportDelayMs,
        pds: resolved.pds,
        addresses: pdAddresses(resolved),
        firstFreeId: layout.firstFreeId,
        apiVersion: resolved.apiVersion,
        tls: resolved.tls !== undefined,
        maxReplicas,
      },
      { clock, random, logger, listener: new FaultyListener(listener, pdGate), operator },
    );
    ids.follow(() => pd.allocId());
    const cluster = new EmbeddedCluster({ options: resolved, clock, links, faults, members, violations, pd });
    try {
      await Promise.all(members.all().map((member) => member.front.open()));
      for (const { store } of members.all()) store.start();
      for (const { region } of layout.regions) {
        for (const peer of region.peers) members.get(peer.storeId).store.addPeer(region);
      }
      pd.bootstrap(
        members.all().map((member) => storeMeta(member)),
        layout.regions,
      );
      self.cluster = cluster;
      for (const { region, leader } of layout.regions)
        members.get(leader.storeId).store.peer(region.id)?.campaign(true);
      cluster.#tick();
      return cluster;
    } catch (error) {
      await cluster.close();
      throw error;
    }
  }

  get clusterId(): bigint {
    return this.#pd.clusterId;
  }

  /** `host:port` of every PD member, running or not. */
  get pdEndpoints(): string[] {
    return [...this.#pd.endpoints];
  }

  get stores(): ClusterStore[] {
    return this.#members.all().map(({ store, front }) => ({
      id: store.storeId,
      address: front.address,
      statusAddress: front.statusAddress,
    }));
  }

  /** The regions as they are now, in key order. */
  regions(): ClusterRegion[] {
    return ownCopy(this.#members.regions());
  }

  /**
   * Splits regions at one or more keys, skipping keys that are already boundaries. The keys become region boundaries as
   * given, so encode transactional keys with `encodeBytes` of `codec` first. (A client's `admin.splitRegions` encodes
   * them for you.) Resolves to the ids of the new regions, in key order.
   */
  splitRegion(
    at: Uint8Array | string | { readonly regionId: bigint; readonly keys: readonly Uint8Array[] },
  ): Promise<bigint[]> {
    return this.#splits.splitRegion(at).finally(() => this.#pd.applyDelayedReports?.());
  }

  /**
   * Splits like PD's SplitRegions, and reports the regions that now start at the keys. Keys that were already
   * boundaries do not count as finished.
   */
  splitRegions(
    keys: readonly Uint8Array[],
    options: { readonly deadline: number },
  ): Promise<{ regionIds: bigint[]; finishedPercentage: number }> {
    this.#warnings.check('splitRegions', options, ['deadline']);
    return this.#splits.splitRegions(keys, options).finally(() => this.#pd.applyDelayedReports?.());
  }

  /** Merges a region into an adjacent one, which keeps its id. Rejects if they are not adjacent. */
  mergeRegions(sourceId: bigint, targetId: bigint): Promise<void> {
    return this.#merges.merge(sourceId, targetId);
  }

  /**
   * Starts a leader transfer, which completes immediately unless messages are delayed. Returns `false` if the region,
   * peer or leader does not exist, or if the target store is unreachable or its disk is too full.
   */
  transferLeader(regionId: bigint, storeId: bigint): boolean {
    return this.#members.leaderOf(regionId)?.transferTo(storeId) ?? false;
  }

  /** Stops a store and closes its ports. Its regions elect new leaders after the election timeout. */
  async stopStore(id: bigint): Promise<void> {
    const { store, front } = this.#members.get(id);
    store.stop();
    await front.close({ isComingBack: true });
  }

  /**
   * Restarts a stopped store with its data. It keeps its address unless another program has taken it, in which case PD
   * learns the new one.
   */
  async startStore(id: bigint): Promise<void> {
    const starting = this.#openStore(id);
    this.#starting.add(starting);
    try {
      await starting;
    } finally {
      this.#starting.delete(starting);
    }
  }

  async restartStore(id: bigint): Promise<void> {
    await this.stopStore(id);
    await this.startStore(id);
  }

  /** Restarts the store at a new address, and updates PD. */
  async moveStoreAddress(id: bigint): Promise<ClusterStore> {
    const { front } = this.#members.get(id);
    await this.stopStore(id);
    front.move();
    await this.startStore(id);
    return { id, address: front.address, statusAddress: front.statusAddress };
  }

  /** Restarts two stores with their addresses swapped, as can happen to pods. */
  async exchangeStoreAddresses(a: bigint, b: bigint): Promise<void> {
    const fronts = [a, b].map((id) => this.#members.get(id).front);
    await Promise.all([this.stopStore(a), this.stopStore(b)]);
    fronts[0]?.exchange(fronts[1] ?? fronts[0]);
    await Promise.all([this.startStore(a), this.startStore(b)]);
  }

  /** Delays every message to and from the store by `ms`. 0 removes the delay. */
  slowStore(id: bigint, ms: number): void {
    if (!(ms >= 0 && Number.isFinite(ms))) throw new ConfigError('ms', 'must be a number of at least 0');
    this.#members.get(id);
    this.#links.setSlow(id, ms);
  }

  /**
   * Makes each region that the store leads lose its leader at the next write. The write is committed, but the client
   * receives the region error, as it does from a real leader that is replaced before it applies its proposal. Passing
   * `undefined` as `error` cancels the fault in the regions that have had no write yet.
   */
  deposeAfterCommit(id: bigint, error: DeposalError | undefined): void {
    this.#members.deposeAfterCommit(id, error);
  }

  /** While `busy` is true, the store rejects commands on keys with `ServerIsBusy`. */
  setStoreBusy(id: bigint, busy: boolean): void {
    this.#members.get(id).store.isBusy = busy;
  }

  /**
   * Sets the store's disk usage. At `almostFull` it rejects new transactions with `DiskFull` unless they allow that,
   * and still accepts commits, rollbacks and raw writes. At `alreadyFull` it rejects all writes. A leader that has
   * rejected a write then tries to move to a store with free space.
   */
  setStoreDisk(id: bigint, usage: DiskUsage): void {
    if (!diskUsages.includes(usage)) throw new ConfigError('usage', `must be one of ${diskUsages.join(', ')}`);
    const member = this.#members.get(id);
    this.#links.disks.set(id, usage);
    this.reports.reportStore(member);
  }

  /**
   * Sets the load that the store reports in batch responses: the CPU use of its gRPC threads, in percent of one core.
   * It does not slow the store.
   */
  setStoreLoad(id: bigint, percent: number): void {
    if (!Number.isSafeInteger(percent) || percent < 0) {
      throw new ConfigError('percent', 'must be an integer of at least 0');
    }
    this.#members.get(id).store.transportLoad = BigInt(percent);
  }

  /**
   * Partitions the store from the other stores, PD and clients. Connections stay open but carry nothing. `healStore`
   * then delivers the pending client traffic in order, as TCP retransmission would, and resets calls that have waited
   * 20 s. Messages between stores and to PD are lost and retried.
   */
  partitionStore(id: bigint): void {
    this.#members.get(id);
    this.#links.setCutOff(id, true);
  }

  healStore(id: bigint): void {
    const member = this.#members.get(id);
    this.#links.setCutOff(id, false);
    this.reports.reportStore(member);
  }

  setPdLeaderless(leaderless: boolean): void {
    this.#pd.setLeaderless(leaderless);
  }

  transferPdLeader(name?: string): void {
    this.#pd.transferLeader(name);
  }

  /** Stops the PD member with this zero-based index. */
  stopPd(index: number): Promise<void> {
    return this.#pd.stopMember(index);
  }

  async startPd(index: number): Promise<void> {
    if (this.#closed) throw new ClosedError('embedded cluster');
    return this.#pd.startMember(index);
  }

  stepBackTso(ms: number): void {
    this.#pd.stepBackTso(ms);
  }

  /** Stops or resumes heartbeats to PD. While they are stopped, PD's view of the regions becomes outdated. */
  freezePdHeartbeats(frozen: boolean): void {
    this.reports.setSilent(frozen);
    if (!frozen) this.#heartbeat();
  }

  /**
   * Makes the stores fetch the cluster's GC safe point at once. Otherwise they poll for it every 10 s, as real stores
   * do.
   */
  pollGcSafePoint(): void {
    for (const { store } of this.#members.all()) if (store.running) store.gc.poll();
  }

  /** Adds an RPC fault. The returned handle counts how often the fault has occurred, and can remove it. */
  addFault(fault: Fault): InjectedFault {
    this.#warnings.check('addFault', fault, ['method', 'storeId', 'on', 'action', 'delayMs', 'code', 'times']);
    return this.#faults.add(fault);
  }

  /**
   * The decoded lock and versions of a transactional key, from its region's leader or else its most up-to-date replica.
   */
  mvcc(key: Uint8Array | string): MvccKeyState {
    return ownCopy(this.#members.mvcc(key));
  }

  /** All transaction locks on the leaders, in memory or persisted, in key order. */
  locks(): MvccLockState[] {
    return ownCopy(this.#members.locks());
  }

  /**
   * The requests so far that would have panicked a real store, or that carried a timestamp that PD had not issued yet,
   * oldest first. A test should expect none. The first 100 of each kind are kept and logged as errors.
   */
  violations(): ClusterViolation[] {
    return this.#violations.list();
  }

  /** Empties `violations()`, for a test that has caused some on purpose. */
  clearViolations(): void {
    this.#violations.clear();
  }

  debugSnapshot(): Readonly<Record<string, unknown>> {
    return {
      clusterId: String(this.clusterId),
      pd: this.#pd.debugSnapshot(),
      ...this.#members.debugSnapshot((id) => this.#links.isCutOff(id)),
    };
  }

  /**
   * Stops the cluster, leaving no timer or socket. Idempotent.
   * @example
   * ```ts
   * afterAll(() => cluster.close());
   * ```
   */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.#ticking?.cancel();
    this.reports.setSilent(true);
    for (const { store } of this.#members.all()) store.stop();
    await Promise.all(this.#members.all().map((member) => member.front.close({ isComingBack: false })));
    await Promise.allSettled(this.#starting);
    await this.#pd.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #openStore(id: bigint): Promise<void> {
    const member = this.#members.get(id);
    if (this.#isClosed()) throw new ClosedError('embedded cluster');
    if (member.store.running) return;
    await member.front.open();
    if (this.#isClosed()) {
      await member.front.close({ isComingBack: false });
      throw new ClosedError('embedded cluster');
    }
    member.store.start();
    this.reports.reportStore(member);
  }

  /** A method, so that TypeScript does not keep its narrowing of `#closed` across an `await`. */
  #isClosed(): boolean {
    return this.#closed;
  }

  #tick(): void {
    if (this.#closed) return;
    for (const { store } of this.#members.all()) store.tick();
    const now = this.#clock.monotonic();
    if (now - this.#heartbeatAt >= this.#options.heartbeatMs) this.#heartbeat();
    this.#gc.step();
    this.#ticking = this.#clock.setTimer(this.#options.tickMs, () => this.#tick());
    this.#ticking.unref();
  }

  #heartbeat(): void {
    this.#heartbeatAt = this.#clock.monotonic();
    for (const member of this.#members.all()) this.reports.reportStore(member);
    this.#gc.begin(this.#heartbeatAt);
  }
}

function randomClusterId(random: Random): bigint {
  const bytes = Buffer.from(random.bytes(8));
  // A cluster id is never zero. It stays below 2^63 for clients that read it as a signed integer.
  return (bytes.readBigUInt64BE(0) >> 1n) | 1n;
}
