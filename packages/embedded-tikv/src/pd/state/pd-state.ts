import type { metapb } from '@tikv-client/kvproto';
import type { Release } from '../../version/release.js';
import type { InitialRegion, RegionReport, StoreStats } from '../placement-driver-link.js';
import { GcStates } from './gc-states.js';
import { KeyspaceTable } from './keyspaces.js';
import { LegacySafePoints } from './legacy-safe-points.js';
import { MemberTable } from './members.js';
import type { PdMember } from './members.js';
import { MetaKv } from './meta-kv.js';
import { RegionTree } from './region-tree.js';
import { ResolvedTimestamps } from './resolved-timestamps.js';
import { ResourceGroups } from './resource-groups.js';
import { SplitReports } from './split-reports.js';
import { StoreTable } from './store-table.js';
import { composeTimestamp, TimestampOracle } from './timestamp-oracle.js';

export interface PdStateOptions {
  readonly release: Release;
  readonly clusterId: bigint;
  readonly members: readonly PdMember[];
  readonly firstFreeId: bigint;
  readonly apiVersion: 1 | 2;
  readonly maxReplicas: number;
  /** Wall time in milliseconds since the Unix epoch. */
  readonly now: () => number;
  readonly monotonic: () => number;
  /** See `SplitReports`. */
  readonly splitReportDelayMs: number;
}

/** The state of PD. A real PD keeps it in etcd and in the leader's memory. Here all members share one instance. */
export class PdState {
  readonly release: Release;
  readonly clusterId: bigint;
  readonly apiVersion: 1 | 2;
  readonly maxReplicas: number;
  readonly now: () => number;
  readonly startedAt: number;
  readonly members: MemberTable;
  readonly stores = new StoreTable();
  readonly splitReports: SplitReports;
  readonly resolved = new ResolvedTimestamps();
  readonly oracle: TimestampOracle;
  readonly keyspaces: KeyspaceTable;
  readonly gc: GcStates;
  /** Undefined on a PD with GC states, whose service safe points are barriers. */
  readonly legacySafePoints: LegacySafePoints | undefined;
  readonly meta = new MetaKv();
  readonly resourceGroups: ResourceGroups;
  /** When the pause of each checker ends, by checker name, in milliseconds since the Unix epoch. */
  readonly checkersPausedUntil = new Map<string, number>();
  /** Set by clients, initially 0. It never decreases and never exceeds the TSO. */
  externalTimestamp = 0n;
  /** Milliseconds since the Unix epoch. */
  bootstrappedAt: number | undefined;
  readonly #regions = new RegionTree();
  #nextId: bigint;

  constructor(options: PdStateOptions) {
    this.release = options.release;
    this.resourceGroups = new ResourceGroups(this.meta, options.release);
    this.clusterId = options.clusterId;
    this.apiVersion = options.apiVersion;
    this.maxReplicas = options.maxReplicas;
    this.now = options.now;
    this.startedAt = options.now();
    this.#nextId = options.firstFreeId;
    this.oracle = new TimestampOracle(options.now, options.release.tsoSaveIntervalMs);
    this.members = new MemberTable(options.members, () => {
      if (this.members.leader === undefined) this.oracle.leaderLost();
      else this.oracle.leaderChanged();
    });
    this.keyspaces = new KeyspaceTable(this.unixSeconds(), this.release);
    // A PD without GC states does not write the safe point that clients poll in etcd. The garbage collector writes it.
    this.gc = new GcStates(this.keyspaces, { meta: this.release.hasGcStates ? this.meta : undefined });
    this.legacySafePoints = this.release.hasGcStates ? undefined : new LegacySafePoints(this.meta, this.clusterId);
    this.splitReports = new SplitReports(this.#regions, options.splitReportDelayMs, options.monotonic);
  }

  /** The regions as of this moment. Do not keep the result: delayed reports are applied on access. */
  get regions(): RegionTree {
    this.splitReports.applyDue();
    return this.#regions;
  }

  get bootstrapped(): boolean {
    return this.bootstrappedAt !== undefined;
  }

  unixSeconds(): bigint {
    return BigInt(Math.floor(this.now() / 1000));
  }

  /**
   * Moves the safe points up to `target`, as far as service safe points and GC barriers allow, as TiDB's GC worker
   * does.
   */
  collectBelow(target: bigint): void {
    this.gc.collectBelow(this.legacySafePoints?.advance(target, this.unixSeconds()) ?? target, this.now());
  }

  /** Allocates `count` consecutive ids and returns the first. */
  allocId(count = 1): bigint {
    const first = this.#nextId;
    this.#nextId += BigInt(count);
    return first;
  }

  bootstrap(stores: readonly metapb.Store[], regions: readonly InitialRegion[]): void {
    this.bootstrappedAt = this.now();
    for (const store of stores) {
      this.stores.heartbeat(store, undefined, this.now());
    }
    for (const { region, leader } of regions) {
      this.#regions.put({
        region,
        leader,
        term: 0n,
        downPeers: [],
        pendingPeers: [],
        approximateKeys: 0n,
        approximateSize: 0n,
      });
    }
  }

  storeHeartbeat(store: metapb.Store, stats: StoreStats): void {
    this.stores.heartbeat(store, stats, this.now());
  }

  regionHeartbeat(report: RegionReport): void {
    this.splitReports.put(report);
  }

  /** A new timestamp for PD's internal use. */
  freshTimestamp(): bigint {
    return composeTimestamp(this.oracle.next(1) ?? this.oracle.last());
  }

  leaderCount(storeId: bigint): number {
    return this.regions.all().filter((report) => report.leader?.storeId === storeId).length;
  }
}
