import type { RegionPeer } from '../../../region/region-peer.js';

/**
 * The term in which each leader on this store last synced `max_ts`, so that it covers all reads served by earlier
 * leaders. After a split, the region that keeps its id stays synced, and the new regions sync in their own first term.
 */
export class MaxTsSync {
  readonly #terms = new Map<bigint, number>();

  isSynced(peer: RegionPeer): boolean {
    return this.#terms.get(peer.region.id) === peer.replica.term;
  }

  synced(peer: RegionPeer): void {
    this.#terms.set(peer.region.id, peer.replica.term);
  }

  forget(peer: RegionPeer): void {
    this.#terms.delete(peer.region.id);
  }

  clear(): void {
    this.#terms.clear();
  }
}
