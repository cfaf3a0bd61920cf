/** The value that PD reports for a store whose resolved timestamp is unknown. */
export const unknownResolvedTs = 2n ** 64n - 1n;

/** The resolved timestamp that each store has reported, and the cluster's, which never decreases. */
export class ResolvedTimestamps {
  readonly #stores = new Map<bigint, bigint>();
  #cluster = 0n;

  report(storeId: bigint, ts: bigint): void {
    this.#stores.set(storeId, ts);
  }

  /** 0 if the store has not reported yet. */
  ofStore(storeId: bigint): bigint {
    return this.#stores.get(storeId) ?? 0n;
  }

  /**
   * The cluster's resolved timestamp: the minimum over `storeIds`, or the previous result if that is higher. Pass the
   * stores that lead a region.
   */
  ofCluster(storeIds: Iterable<bigint>): bigint {
    let smallest = unknownResolvedTs;
    for (const id of storeIds) {
      const ts = this.ofStore(id);
      if (ts < smallest) smallest = ts;
    }
    if (smallest !== unknownResolvedTs && smallest > this.#cluster) this.#cluster = smallest;
    return this.#cluster;
  }
}
