import { encodeBytes } from '@tikv-client/codec';
import { ConfigError } from '@tikv-client/errors';
import { deposalErrors } from '../faults/deposal-error.js';
import type { DeposalError } from '../faults/deposal-error.js';
import { isWithin, versionOf } from '../region/merge-region.js';
import { regionErrors } from '../region/region-errors.js';
import type { RegionPeer } from '../region/region-peer.js';
import { containsKey, hexKey } from '../region/region-range.js';
import type { Store } from '../store/store.js';
import { keyOf, locksOf } from '../store/inspect/keys-view.js';
import type { MvccKeyState, MvccLockState } from '../store/inspect/keys-view.js';
import type { StoreFront } from './front/store-front.js';

/** A region's current state, taken from its leader or else from its most up-to-date replica. */
export interface ClusterRegion {
  readonly id: bigint;
  readonly startKey: Uint8Array;
  /** Empty: no upper bound. */
  readonly endKey: Uint8Array;
  readonly epoch: { readonly confVer: bigint; readonly version: bigint };
  readonly leaderStoreId: bigint | undefined;
  readonly storeIds: readonly bigint[];
  /** In the order of `storeIds`. */
  readonly peerIds: readonly bigint[];
  /** Number of keys in the default column family, including expired ones. */
  readonly keys: number;
}

/** A store of the cluster, with its addresses. */
export interface ClusterStore {
  readonly id: bigint;
  /** `host:port` of gRPC. */
  readonly address: string;
  /** `host:port` of the status port, HTTP. */
  readonly statusAddress: string;
}

export interface Member {
  readonly store: Store;
  readonly front: StoreFront;
}

/** The stores of a cluster, and their combined view of its regions. */
export class ClusterMembers {
  readonly #all = new Map<bigint, Member>();

  add(member: Member): void {
    this.#all.set(member.store.storeId, member);
  }

  all(): Member[] {
    return [...this.#all.values()];
  }

  /** The regions as they are now, in key order. */
  regions(): ClusterRegion[] {
    return this.bestPeers().map((peer) => ({
      id: peer.region.id,
      startKey: peer.region.startKey,
      endKey: peer.region.endKey,
      epoch: {
        confVer: peer.region.regionEpoch?.confVer ?? 0n,
        version: peer.region.regionEpoch?.version ?? 0n,
      },
      leaderStoreId: peer.replica.isLeader ? peer.storeId : undefined,
      storeIds: peer.region.peers.map((one) => one.storeId),
      peerIds: peer.region.peers.map((one) => one.id),
      keys: peer.data.countKeys(),
    }));
  }

  /** The leader of each region, or else its most up-to-date replica, in key order. */
  bestPeers(): RegionPeer[] {
    const best = new Map<bigint, RegionPeer>();
    for (const { store } of this.#all.values()) {
      for (const peer of store.peers) {
        const known = best.get(peer.region.id);
        if (peer.initialized && (known === undefined || knowsMore(peer, known))) best.set(peer.region.id, peer);
      }
    }
    return withoutAbsorbed([...best.values()].sort((a, b) => Buffer.compare(a.region.startKey, b.region.startKey)));
  }

  /** The leader of a region. If several replicas consider themselves the leader, the one with the highest term. */
  leaderOf(regionId: bigint): RegionPeer | undefined {
    let found: RegionPeer | undefined;
    for (const { store } of this.#all.values()) {
      const peer = store.peer(regionId);
      if (peer?.replica.isLeader === true && (found === undefined || peer.replica.term > found.replica.term))
        found = peer;
    }
    return found;
  }

  /** Throws `ConfigError` for an unknown store. */
  get(id: bigint): Member {
    const member = this.#all.get(id);
    if (member === undefined) throw new ConfigError('storeId', `there is no store ${id}`);
    return member;
  }

  /** See `EmbeddedCluster.deposeAfterCommit`. */
  deposeAfterCommit(id: bigint, error: DeposalError | undefined): void {
    if (error !== undefined && !deposalErrors.includes(error)) {
      throw new ConfigError('error', `must be undefined or one of ${deposalErrors.join(', ')}`);
    }
    const { store } = this.get(id);
    const kind = error !== undefined && store.options.peers.seededBugs.committedWritesRejected ? 'notLeader' : error;
    for (const { deposal, region } of store.peers) {
      deposal.error = kind === undefined ? undefined : regionErrors[kind](region.id, undefined);
    }
  }

  /** The decoded MVCC state of a transactional key, from its region's leader or else its most up-to-date replica. */
  mvcc(key: Uint8Array | string): MvccKeyState {
    const raw = typeof key === 'string' ? Buffer.from(key) : key;
    const peer = this.bestPeers().find((one) => containsKey(one.region, encodeBytes(raw)));
    if (peer === undefined) throw new Error('no region holds the key');
    return keyOf(this.get(peer.storeId).store, peer, raw);
  }

  /** All transaction locks on the leaders, in memory or persisted, in key order. */
  locks(): MvccLockState[] {
    return this.bestPeers().flatMap((peer) => locksOf(this.get(peer.storeId).store, peer));
  }

  /** The store that leads the first region, and therefore runs the deadlock detector. */
  leaderOfFirstRegion(): Store | undefined {
    let found: RegionPeer | undefined;
    for (const { store } of this.#all.values()) {
      for (const peer of store.peers) {
        if (!peer.initialized || peer.region.startKey.length > 0 || !peer.replica.isLeader) continue;
        if (found === undefined || peer.replica.term > found.replica.term) found = peer;
      }
    }
    return found === undefined ? undefined : this.get(found.storeId).store;
  }

  regionOf(key: Uint8Array): ClusterRegion | undefined {
    return this.regions().find((region) => containsKey(region, key));
  }

  debugSnapshot(isCutOff: (storeId: bigint) => boolean): Readonly<Record<string, unknown>> {
    return {
      stores: [...this.#all.values()].map(({ store, front }) => ({
        id: String(store.storeId),
        address: front.address,
        running: store.running,
        cutOff: isCutOff(store.storeId),
        slowMs: store.slowMs,
        latches: store.latches.size,
        ...store.txn.debugSnapshot(),
        peers: [...store.peers].map((peer) => ({
          region: String(peer.region.id),
          initialized: peer.initialized,
          leader: peer.replica.isLeader,
          term: peer.replica.term,
          commit: peer.replica.commitIndex,
          applied: peer.replica.appliedIndex,
          last: peer.replica.log.last.index,
          log: peer.replica.log.length,
          waiting: peer.pendingProposals,
        })),
      })),
      regions: this.regions().map((region) => ({
        id: String(region.id),
        start: hexKey(region.startKey),
        end: hexKey(region.endKey),
        version: String(region.epoch.version),
        leader: String(region.leaderStoreId ?? ''),
        keys: region.keys,
      })),
    };
  }
}

/** Drops regions that were merged into a neighbour but survive on a lagging store. `peers` must be in key order. */
function withoutAbsorbed(peers: readonly RegionPeer[]): RegionPeer[] {
  const kept: RegionPeer[] = [];
  for (const peer of peers) {
    let last = kept.at(-1);
    while (
      last !== undefined &&
      isWithin(last.region, peer.region) &&
      versionOf(last.region) < versionOf(peer.region)
    ) {
      kept.pop();
      last = kept.at(-1);
    }
    if (last === undefined || !isWithin(peer.region, last.region)) kept.push(peer);
  }
  return kept;
}

function knowsMore(a: RegionPeer, b: RegionPeer): boolean {
  if (a.replica.isLeader !== b.replica.isLeader) return a.replica.isLeader;
  if (a.replica.term !== b.replica.term) return a.replica.term > b.replica.term;
  return a.replica.appliedIndex > b.replica.appliedIndex;
}
