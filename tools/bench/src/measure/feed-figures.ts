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
  /** Changes per second of the consumer's CPU time, while they are written and from the store's history. */
  readonly livePerCore: number;
  readonly catchUpPerCore: number;
  /** From the start of a commit to the delivery of its change, in ms. */
  readonly delay: { readonly p50: number; readonly p99: number };
  /** From the time in a batch's timestamp to the delivery of the batch, in ms. */
  readonly behindResolved: { readonly p50: number; readonly max: number };
  /** Growth of the heap and of buffers, after garbage collection, while the consumer reads nothing. */
  readonly stalledBytes: number;
}

/** The buffer of the stalled feed. Both sizes write more than it holds. */
export const stalledBufferBytes = 4 * 1024 * 1024;
export const keysPerTransaction = 10;
