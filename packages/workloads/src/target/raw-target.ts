/** A key and its value. */
export interface Pair {
  /** The key. */
  readonly key: Uint8Array;
  /** The value. */
  readonly value: Uint8Array;
}

/** The result of a compare-and-swap. */
export interface SwapResult {
  /** Whether the value was replaced. */
  readonly swapped: boolean;
  /** The previous value, if the store reports it. */
  readonly found?: Uint8Array | undefined;
}

/** The interface that a raw key-value store implements to run the workloads. */
export interface RawTarget {
  /** Returns a key's value, or undefined if it is absent. */
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  /** Writes a value. */
  put(key: Uint8Array, value: Uint8Array): Promise<void>;
  /** Deletes a key. */
  delete(key: Uint8Array): Promise<void>;
  /** Atomically writes `value` if the key holds `expected`. An undefined `expected` requires the key to be absent. */
  compareAndSwap(key: Uint8Array, expected: Uint8Array | undefined, value: Uint8Array): Promise<SwapResult>;
  /** Returns up to `limit` pairs in [start, end), in ascending key order. */
  scan(start: Uint8Array, end: Uint8Array, limit: number): Promise<readonly Pair[]>;
  /** Returns up to `limit` pairs in [start, end), in descending key order. */
  reverseScan(start: Uint8Array, end: Uint8Array, limit: number): Promise<readonly Pair[]>;
  /** Returns the pairs of those keys that exist. */
  batchGet(keys: readonly Uint8Array[]): Promise<readonly Pair[]>;
  /** Writes several pairs, not necessarily atomically. */
  batchPut(pairs: readonly Pair[]): Promise<void>;
  /** Deletes every key in [start, end). */
  deleteRange(start: Uint8Array, end: Uint8Array): Promise<void>;
}
