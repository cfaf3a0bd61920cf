import type { metapb } from '@tikv-client/kvproto';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { Listener } from '@tikv-client/transport';
import type { GcSafePoints } from '../store/gc/gc-safe-points.js';
import type { Release } from '../version/release.js';

/** The statistics that a store reports to PD with its `metapb.Store`. Sizes are in bytes. */
export interface StoreStats {
  readonly capacity: bigint;
  readonly available: bigint;
  readonly usedSize: bigint;
  readonly regionCount: number;
  readonly leaderCount: number;
  /** Unix seconds. */
  readonly startTime: number;
  readonly isBusy: boolean;
}

/** A region heartbeat from a leader. PD drops a report whose epoch is older than the epoch that PD has recorded. */
export interface RegionReport {
  readonly region: metapb.Region;
  readonly leader?: metapb.Peer | undefined;
  /** Raft term of the reporting leader. Between two reports with the same epoch, the higher term wins. */
  readonly term: bigint;
  readonly downPeers: readonly metapb.Peer[];
  readonly pendingPeers: readonly metapb.Peer[];
  readonly approximateKeys: bigint;
  /** Bytes. */
  readonly approximateSize: bigint;
}

/** A region that exists when the cluster starts. */
export interface InitialRegion {
  readonly region: metapb.Region;
  readonly leader: metapb.Peer;
}

/** The operations that PD can request from the stores. Every call completes by its `deadline` (monotonic ms). */
export interface ClusterOperator {
  /**
   * Splits regions at these keys, which are encoded like region boundaries. Returns the ids of the regions that now
   * start at them.
   */
  splitRegions(
    keys: readonly Uint8Array[],
    options: { readonly deadline: number },
  ): Promise<{ readonly regionIds: readonly bigint[]; /** 0 to 100. */ readonly finishedPercentage: number }>;
  /** Transfers the region's leadership to the store's peer. Returns false if the transfer cannot start. */
  transferLeader(regionId: bigint, storeId: bigint): boolean;
}

/** PD's interface to the cluster: reports from stores, and control of its members. Implemented in `src/pd/`. */
export interface PlacementDriver {
  readonly clusterId: bigint;
  /** Client addresses (`host:port`) of all members, in order, including stopped ones. */
  readonly endpoints: readonly string[];
  /** Sets the initial stores and regions. Called once, before any method below. */
  bootstrap(stores: readonly metapb.Store[], regions: readonly InitialRegion[]): void;
  /** Adds or replaces the store, possibly with a new address, and records the heartbeat time. */
  storeHeartbeat(store: metapb.Store, stats: StoreStats): void;
  regionHeartbeat(report: RegionReport): void;
  /** Applies at once the region reports that `splitReportDelayMs` holds back. */
  applyDelayedReports?(): void;
  /** Reports that no more transactions will commit at or below `ts` on a store. */
  minResolvedTs(storeId: bigint, ts: bigint): void;
  /** Allocates a cluster-wide id. Works even without a leader. */
  allocId(): bigint;
  /** A fresh timestamp for a store, or undefined while PD has no leader. */
  timestamp(): bigint | undefined;
  /**
   * The highest timestamp that PD has ever issued, or 0. Issues no new timestamp, works without a leader, and ignores
   * `stepBackTso`.
   */
  newestTimestamp?(): bigint;
  /**
   * Advances the GC safe points of the cluster and of each keyspace that has its own to `safePoint`, as far as barriers
   * and service safe points allow. Without this method, `gcLifeTimeMs` has no effect.
   */
  collectBelow?(safePoint: bigint): void;
  /** The GC safe points, below which superseded versions may be removed. */
  gcSafePoints(): GcSafePoints;
  /** While true, PD has no leader: GetMembers reports none, and other calls fail as they do on a real PD. */
  setLeaderless(leaderless: boolean): void;
  /** Moves leadership to the named member, else to the next running one. */
  transferLeader(name?: string): void;
  stopMember(index: number): Promise<void>;
  startMember(index: number): Promise<void>;
  /** Moves the TSO back by `ms`, so that the next timestamps repeat earlier ones. */
  stepBackTso(ms: number): void;
  debugSnapshot(): Readonly<Record<string, unknown>>;
  /** Idempotent; leaves no timer and no socket. */
  close(): Promise<void>;
}

export interface PlacementDriverOptions {
  /** @default main */
  readonly release?: Release | undefined;
  readonly clusterId: bigint;
  /** Number of members, named `pd-0`, `pd-1`, ... */
  readonly pds: number;
  /** The listen address (`host:port`) of each member. Port 0 picks a free port, which a restarted member keeps. */
  readonly addresses: readonly string[];
  /** Ids below this one are taken. */
  readonly firstFreeId: bigint;
  readonly apiVersion: 1 | 2;
  /**
   * After a split, PD returns the old region for this many ms, and then no region for part of its range for as long
   * again.
   * @default 0
   */
  readonly splitReportDelayMs?: number | undefined;
  /** Whether the members advertise `https` URLs. @default false */
  readonly tls?: boolean | undefined;
  /** Replicas per region, as PD's configuration reports it. */
  readonly maxReplicas: number;
}

export interface PlacementDriverDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** Already injects faults, so PD's handlers do not have to. */
  readonly listener: Listener;
  readonly operator: ClusterOperator;
}

/**
 * The signature of `createPlacementDriver` in `src/pd/placement-driver.ts`. PD's members are listening when the promise
 * resolves.
 */
export type CreatePlacementDriver = (
  options: PlacementDriverOptions,
  deps: PlacementDriverDeps,
) => Promise<PlacementDriver>;
