/** One size of the change feed benchmark. */
export interface FeedSize {
  readonly keys: number;
  /** Changes in each measurement of throughput and memory. */
  readonly changes: number;
  /** Commits per second while the delay is measured. */
  readonly commitsPerSecond: number;
}

/** What the consumer measures at one size. */
export interface FeedFigures {
  /**
   * Changes per second of the consumer's CPU time: while the changes are being written, and when catching up on them
   * afterwards.
   */
  readonly livePerCore: number;
  readonly catchUpPerCore: number;
  /** From the start of a commit to the delivery of its change, in ms. */
  readonly delay: { readonly p50: number; readonly p99: number };
  /** From the time in a batch's timestamp to the delivery of the batch, in ms. */
  readonly behindResolved: { readonly p50: number; readonly max: number };
  /** Growth of the heap and of buffers, after garbage collection, while the consumer reads nothing. */
  readonly stalledBytes: number;
}

/**
 * The buffer size of the stalled feed, whose consumer reads nothing. At both benchmark sizes, more is written than the
 * buffer holds.
 */
export const stalledBufferBytes = 4 * 1024 * 1024;
export const keysPerTransaction = 10;
