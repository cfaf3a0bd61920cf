import { metapb } from '@tikv-client/kvproto';
import type { RegionPeer } from '../region/region-peer.js';
import type { GcSafePoints } from '../store/gc/gc-safe-points.js';
import type { Member } from './cluster-members.js';
import type { PlacementDriver, RegionReport } from '../pd/placement-driver-link.js';
import type { StoreLinks } from '../store/store-links.js';

const capacity = 100n << 30n;

/**
 * TiKV reserves 5 % of the disk. A disk is `almostFull` with at most 5 % free, and `alreadyFull` with at most 2.5 %.
 */
const diskSizes = {
  normal: { capacity, available: 90n << 30n, usedSize: 0n },
  almostFull: { capacity, available: 4n << 30n, usedSize: 96n << 30n },
  alreadyFull: { capacity, available: 1n << 30n, usedSize: 99n << 30n },
} as const;

/** Carries reports from the stores to PD, and timestamps and safe points back, unless the store is partitioned. */
export class StoreReports {
  readonly #pd: PlacementDriver;
  readonly #links: StoreLinks;
  #isSilent = false;

  constructor(pd: PlacementDriver, links: StoreLinks) {
    this.#pd = pd;
    this.#links = links;
  }

  /** While silent, PD receives no reports from the stores, but still issues timestamps to them. */
  setSilent(silent: boolean): void {
    this.#isSilent = silent;
  }

  /** Sends a region heartbeat to PD. Does nothing unless the peer is the leader. */
  reportRegion(peer: RegionPeer): void {
    if (!peer.replica.isLeader || this.#isSilent || this.#links.isCutOff(peer.storeId)) return;
    this.#pd.regionHeartbeat(this.#regionReport(peer));
  }

  reportStore(member: Member): void {
    const { store } = member;
    if (this.#isSilent || !store.running || this.#links.isCutOff(store.storeId)) return;
    let regionCount = 0;
    let leaderCount = 0;
    for (const peer of store.peers) {
      regionCount += 1;
      if (peer.replica.isLeader) leaderCount += 1;
    }
    this.#pd.storeHeartbeat(storeMeta(member), {
      ...diskSizes[store.disks.of(store.storeId)],
      regionCount,
      leaderCount,
      startTime: store.startedAtSeconds,
      isBusy: false,
    });
    for (const peer of store.peers) this.reportRegion(peer);
  }

  reportSafeTs(storeId: bigint, safeTs: bigint): void {
    if (!this.#isSilent && !this.#links.isCutOff(storeId)) this.#pd.minResolvedTs(storeId, safeTs);
  }

  #regionReport(peer: RegionPeer): RegionReport {
    const others = peer.region.peers.filter((one) => one.storeId !== peer.storeId);
    const downPeers = others.filter((one) => this.#links.reach(peer.storeId, one.storeId) === undefined);
    const pendingPeers = others.filter(
      (one) => !downPeers.includes(one) && !peer.replica.isCaughtUp(one.storeId) && peer.replica.servesReads,
    );
    return {
      region: peer.region,
      leader: peer.peer,
      term: BigInt(peer.replica.term),
      downPeers,
      pendingPeers,
      approximateKeys: BigInt(peer.data.countKeys()),
      approximateSize: BigInt(peer.data.approximateSize()),
    };
  }

  /** A timestamp from PD, or undefined if the store cannot get one. */
  timestampFor(storeId: bigint): bigint | undefined {
    return this.#links.isCutOff(storeId) ? undefined : this.#pd.timestamp();
  }

  /**
   * The highest timestamp that PD has issued. If a custom PD does not expose it, returns a fresh timestamp, which is
   * the closest upper bound.
   */
  highestIssuedTs(): bigint {
    return this.#pd.newestTimestamp?.() ?? this.#pd.timestamp() ?? 0n;
  }

  gcSafePointsFor(storeId: bigint): GcSafePoints | undefined {
    return this.#links.isCutOff(storeId) ? undefined : this.#pd.gcSafePoints();
  }
}

export function storeMeta({ store, front }: Member): metapb.Store {
  return metapb.Store.fromPartial({
    id: store.storeId,
    address: front.address,
    statusAddress: front.statusAddress,
    version: store.options.release.version,
    labels: Object.entries(store.options.labels).map(([key, value]) => ({ key, value })),
    startTimestamp: BigInt(store.startedAtSeconds),
    state: metapb.StoreState.Up,
    nodeState: metapb.NodeState.Serving,
  });
}
