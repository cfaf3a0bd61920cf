import type { metapb } from '@tikv-client/kvproto';
import type { Replica } from '../replication/replica.js';
import type { RegionCommand, RegionState } from './region-command.js';

interface Member {
  readonly storeId: bigint;
  readonly replica: Replica<RegionCommand, RegionState>;
}

/** One replica's view of the region's other replicas, limited to those it can currently reach. */
export class PeerGroup<Peer extends Member> {
  readonly reach: (storeId: bigint) => Peer | undefined;
  readonly #peer: Member;

  constructor(peer: Member, reach: (storeId: bigint) => Peer | undefined) {
    this.#peer = peer;
    this.reach = reach;
  }

  /** The other replicas that are reachable. */
  others(): Peer[] {
    const { replica, storeId } = this.#peer;
    return replica.peers.flatMap((id) => (id === storeId ? [] : (this.reach(id) ?? [])));
  }

  get hasMajority(): boolean {
    return this.#hasQuorum(() => true);
  }

  get hasLeader(): boolean {
    const { leader } = this.#peer.replica;
    return leader !== undefined && this.reach(leader) !== undefined;
  }

  /** Whether a quorum has not moved to a later term, which proves that no other leader has been elected. */
  get isConfirmed(): boolean {
    const { term } = this.#peer.replica;
    return this.#hasQuorum((other) => other.replica.term <= term);
  }

  /** Whether a quorum, including this replica, is reachable and agrees. Stops checking once it has a quorum. */
  #hasQuorum(agrees: (other: Peer) => boolean): boolean {
    const { replica, storeId } = this.#peer;
    let count = 1;
    for (const id of replica.peers) {
      if (count >= replica.quorum) return true;
      if (id === storeId) continue;
      const other = this.reach(id);
      if (other !== undefined && agrees(other)) count += 1;
    }
    return count >= replica.quorum;
  }
}

/** The region's peer on a store. Throws `RangeError` if there is none. */
export function peerOn({ id, peers }: metapb.Region, storeId: bigint): metapb.Peer {
  const peer = peers.find((one) => one.storeId === storeId);
  if (peer === undefined) throw new RangeError(`region ${id} has no peer on store ${storeId}`);
  return peer;
}
