import type { metapb } from '@tikv-client/kvproto';
import type { ReplicaMessage } from '../replication/replica.js';
import type { RegionCommand, RegionState } from './region-command.js';
import type { StoreDisks } from './store-disks.js';

export type PeerMessage = ReplicaMessage<RegionCommand, RegionState>;

/** The store that hosts a peer. */
export interface PeerHost<Peer> {
  readonly storeId: bigint;
  readonly disks: StoreDisks;
  /** Monotonic milliseconds. */
  now(): number;
  /** Uniform in [0, 1). */
  random(): number;
  /** The region's peer on another store, created empty if it is missing. Undefined while that store is unreachable. */
  peerOn(storeId: bigint, region: metapb.Region): Peer | undefined;
  send(to: bigint, from: Peer, message: PeerMessage): void;
  /** Called when the peer's region or leadership has changed. */
  changed(peer: Peer): void;
  /** Called when the peer becomes leader, steps down, or follows in a new term. */
  roleChanged(peer: Peer): void;
  /**
   * Called before a leader transfer, or before the region is frozen for a merge. In-memory locks must be written to the
   * log now.
   */
  beforeTransfer(peer: Peer): void;
  /**
   * Called when the region may have absorbed other regions in a merge. The host removes the absorbed regions' peers.
   */
  absorbed(peer: Peer): void;
  /** Called with the regions that a split has created. The host starts their peers. */
  born(parent: Peer, children: readonly RegionState[]): void;
  /** Called when the leader has applied a write. */
  wrote(peer: Peer): void;
  /** The chain of adjacent regions to the left of this one, nearest first. */
  leftNeighbours(region: metapb.Region, limit: number): readonly metapb.Region[];
}
