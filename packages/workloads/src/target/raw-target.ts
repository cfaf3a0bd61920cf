export interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** What a compare-and-swap came to. */
export interface SwapResult {
  readonly swapped: boolean;
  /** What was there, where the store says so. */
  readonly found?: Uint8Array | undefined;
}

/** What the workloads need of a store of raw keys and values. */
export interface RawTarget {
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  put(key: Uint8Array, value: Uint8Array): Promise<void>;
  delete(key: Uint8Array): Promise<void>;
  /** `expected` undefined: the key must be absent. */
  compareAndSwap(key: Uint8Array, expected: Uint8Array | undefined, value: Uint8Array): Promise<SwapResult>;
  /** Up to `limit` pairs in [start, end), in order of keys. */
  scan(start: Uint8Array, end: Uint8Array, limit: number): Promise<readonly Pair[]>;
  /** The same from the end, in falling order. */
  reverseScan(start: Uint8Array, end: Uint8Array, limit: number): Promise<readonly Pair[]>;
  /** The pairs that exist. */
  batchGet(keys: readonly Uint8Array[]): Promise<readonly Pair[]>;
  batchPut(pairs: readonly Pair[]): Promise<void>;
  deleteRange(start: Uint8Array, end: Uint8Array): Promise<void>;
}
