/** One committed write of a transactional key. */
export interface FeedChange {
  readonly key: Uint8Array;
  readonly startTs: bigint;
  readonly commitTs: bigint;
  /** `undefined` for a deletion. */
  readonly value?: Uint8Array | undefined;
  /** The value before the write, or `undefined` if there was none or garbage collection has removed it. */
  readonly previous: Uint8Array | undefined;
}

/** The changes that were committed after the previous batch, up to `timestamp`. */
export interface FeedBatch {
  readonly changes: readonly FeedChange[];
  readonly timestamp: bigint;
}

/** What the feed workload needs of a store with a change feed. */
export interface FeedTarget {
  /**
   * Follows the keys with a prefix, starting after a timestamp. It also yields batches without changes. Leaving the
   * loop closes the feed, and aborting `signal` fails it.
   */
  watch(
    prefix: Uint8Array,
    options: { readonly after: bigint; readonly signal: AbortSignal },
  ): Promise<AsyncIterable<FeedBatch>>;
}
