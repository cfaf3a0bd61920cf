import { compareBytes, copyBytes } from '@tikv-client/codec';
import { metapb } from '@tikv-client/kvproto';
import type { Store } from '../store/store.js';
import type { InvalidReason } from './invalid-reason.js';
import { keyToLatin1 } from './key-order.js';

/** Identifies one version of a region by its id and both epoch numbers. */
export interface RegionVerId {
  readonly id: bigint;
  readonly confVer: bigint;
  readonly version: bigint;
}

/**
 * One peer of a region and its store. `storeEpoch` is the store's failure count (`failEpoch`) when the region was
 * cached.
 */
export interface Replica {
  readonly peer: metapb.Peer;
  readonly store: Store;
  readonly storeEpoch: number;
}

/** Flags that control when a cached region is reloaded ("sync flags" in client-go). */
export interface SyncFlags {
  /** The next access reloads the region. */
  reloadOnAccess: boolean;
  /** Accesses do not extend the entry's TTL. */
  expireAfterTtl: boolean;
  /** The next eviction round (`RegionIndex.collect`) turns this into `reloadReady`. */
  delayedReload: boolean;
  /** The next access reloads the region. An eviction round sets it. */
  reloadReady: boolean;
}

/** Constructor fields of a `Region`. */
export interface RegionParts {
  readonly meta: metapb.Region;
  readonly replicas: readonly Replica[];
  /** Index into `replicas` of the presumed leader. */
  readonly leader: number;
  readonly buckets?: metapb.Buckets | undefined;
  readonly downPeers?: readonly metapb.Peer[] | undefined;
  readonly pendingPeers?: readonly metapb.Peer[] | undefined;
}

/**
 * A region in the cache. Boundaries, epoch and replicas never change; the presumed leader, buckets, expiry and flags do.
 * A newer epoch is always a new object.
 */
export class Region {
  readonly id: bigint;
  readonly confVer: bigint;
  readonly version: bigint;
  readonly epoch: metapb.RegionEpoch;
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
  /** The boundaries as latin1 strings. An empty `end` means the end of the key space. */
  readonly start: string;
  readonly end: string;
  readonly replicas: readonly Replica[];
  readonly downPeers: readonly metapb.Peer[];
  readonly pendingPeers: readonly metapb.Peer[];
  leader: number;
  /** The replica whose store has been forwarding requests while the leader's store is unreachable. */
  proxy: Replica | undefined = undefined;
  buckets: metapb.Buckets | undefined;
  /** Approximate size of recently read values in bytes, or 0 if unknown. Readers update it. */
  valueBytes = 0;
  invalidReason: InvalidReason = 'ok';
  /** Expiry time on the clock's monotonic scale. The index sets it on insertion. */
  expiresAt = 0;
  readonly flags: SyncFlags = {
    reloadOnAccess: false,
    expireAfterTtl: false,
    delayedReload: false,
    reloadReady: false,
  };

  constructor(parts: RegionParts) {
    const { meta } = parts;
    this.id = meta.id;
    this.epoch = meta.regionEpoch ?? { confVer: 0n, version: 0n };
    this.confVer = this.epoch.confVer;
    this.version = this.epoch.version;
    // Copy the keys, because a view would retain the response's whole network buffer.
    this.start = keyToLatin1(meta.startKey);
    this.end = keyToLatin1(meta.endKey);
    this.startKey = copyBytes(meta.startKey);
    this.endKey = copyBytes(meta.endKey);
    this.replicas = parts.replicas;
    this.leader = parts.leader;
    this.buckets = parts.buckets;
    this.downPeers = parts.downPeers ?? [];
    this.pendingPeers = parts.pendingPeers ?? [];
    if (this.downPeers.length > 0) this.flags.expireAfterTtl = true;
  }

  /** @deprecated Use `id`, `epoch`, `startKey`, `endKey` and `replicas`, from which this is built. */
  get meta(): metapb.Region {
    const { id, startKey, endKey, epoch: regionEpoch } = this;
    const live = this.replicas.map(({ peer }) => peer);
    const peers = [...live, ...this.downPeers.filter((down) => live.every((peer) => peer.id !== down.id))];
    return metapb.Region.fromPartial({ id, startKey, endKey, regionEpoch, peers });
  }

  get leaderReplica(): Replica | undefined {
    return this.replicas[this.leader];
  }

  get verId(): RegionVerId {
    return { id: this.id, confVer: this.confVer, version: this.version };
  }

  /** Whether `key` (latin1) lies in [start, end). */
  contains(key: string): boolean {
    return key >= this.start && (this.end === '' || key < this.end);
  }

  /** Like `contains`, for a key in bytes. */
  holds(key: Uint8Array): boolean {
    return compareBytes(key, this.startKey) >= 0 && (this.endKey.length === 0 || compareBytes(key, this.endKey) < 0);
  }

  /** Whether the key just before `key` (latin1; empty: the end of the key space) lies in this region. */
  containsByEnd(key: string): boolean {
    if (key === '') return this.end === '';
    return key > this.start && (this.end === '' || key <= this.end);
  }

  /** Whether this region overlaps the range from `start` to `end` (latin1). */
  overlaps(start: string, end: string): boolean {
    return (this.end === '' || start < this.end) && (end === '' || this.start < end);
  }

  get valid(): boolean {
    return this.invalidReason === 'ok';
  }

  indexOfPeer(peerId: bigint): number {
    return this.replicas.findIndex((replica) => replica.peer.id === peerId);
  }

  indexOfStore(storeId: bigint): number {
    return this.replicas.findIndex((replica) => replica.store.id === storeId);
  }
}

/** Whether a replica's store has failed since the region was built; such a replica is not used before a reload. */
export function isEpochStale(replica: Replica): boolean {
  return replica.store.failEpoch !== replica.storeEpoch;
}

/** Whether two identifiers name the same version of the same region. */
export function sameVerId(a: RegionVerId, b: RegionVerId): boolean {
  return a.id === b.id && a.confVer === b.confVer && a.version === b.version;
}
