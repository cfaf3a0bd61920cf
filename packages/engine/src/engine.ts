import type { WriteBatch } from './write-batch.js';

/** The result of an engine call: a value from an in-memory engine, or a promise from a disk engine. */
export type Awaitable<T> = T | Promise<T>;

/** A range of keys from `start` (inclusive) to `end` (exclusive). An absent or empty bound is open. */
export interface EngineRange {
  /** The inclusive lower bound. */
  readonly start?: Uint8Array | undefined;
  /** The exclusive upper bound. */
  readonly end?: Uint8Array | undefined;
}

/** The range, column family and direction of an iteration. */
export interface IterateOptions extends EngineRange {
  /** The column family. @default 'default' */
  readonly family?: string | undefined;
  /** Whether to iterate in descending order. The bounds keep their meaning. @default false */
  readonly reverse?: boolean | undefined;
}

/**
 * A callback for each pair of an iteration. Return `false` to stop. Keys are new arrays, but values belong to the
 * engine and must not be modified.
 */
export type PairVisitor = (key: Uint8Array, value: Uint8Array) => boolean | void;

/** The options of `OrderedEngine.write`. */
export interface WriteOptions {
  /**
   * Whether this write and all earlier ones must survive a power failure once `write` completes. Without it, a disk
   * engine may lose the newest writes, but never part of a batch, or an older write while keeping a newer one. An
   * in-memory engine ignores it.
   * @default false
   */
  readonly durable?: boolean | undefined;
}

/** An estimate of memory, counted from the contents. It does not depend on when garbage is collected. */
export interface MemoryUse {
  /** Bytes in V8's heap. */
  readonly heapBytes: number;
  /** Bytes in buffers outside the heap. */
  readonly externalBytes: number;
}

/** The read operations of an engine or snapshot. Each call sees one consistent state. */
export interface EngineReader {
  /** Returns the value, or undefined if the key is absent. */
  get(key: Uint8Array, family?: string): Awaitable<Uint8Array | undefined>;
  /**
   * Returns the values in the order of `keys`, with undefined for absent keys. A disk engine reads them in one round
   * trip.
   */
  getMany(keys: readonly Uint8Array[], family?: string): Awaitable<(Uint8Array | undefined)[]>;
  /** Visits the pairs of a range in byte order of their keys. The visitor must not write to the engine. */
  iterate(options: IterateOptions, visit: PairVisitor): Awaitable<void>;
  /** Returns the number of keys in a range of one column family. */
  countKeys(range?: EngineRange, family?: string): Awaitable<number>;
  /** Estimates the bytes of keys and values in a range of one column family, from a sample. */
  approximateSize(range?: EngineRange, family?: string): Awaitable<number>;
}

/** A consistent view of an engine that later writes do not affect. */
export interface EngineSnapshot extends EngineReader {
  /** Releases the snapshot. Later reads throw, and calling it again does nothing. */
  close(): void;
}

/**
 * An ordered key-value store with named column families. Keys compare as unsigned bytes. The engine may keep the arrays
 * that it is given, so do not modify them afterwards. Using an unknown family, or a closed engine, is an error.
 * A call that meets damaged data fails with a `DamagedDataError`.
 */
export interface OrderedEngine extends EngineReader {
  /** The names of the column families. */
  readonly families: readonly string[];
  /** Whether written data is still there when the engine is reopened. */
  readonly isPersistent: boolean;
  /** Returns a view of the current state. Close it when you are done. */
  snapshot(): EngineSnapshot;
  /** Applies all operations in order, or none if any is invalid. */
  write(batch: WriteBatch, options?: WriteOptions): Awaitable<void>;
  /** Completes once all earlier writes would survive a power failure. */
  flush(): Awaitable<void>;
  /** Frees the space of deleted and overwritten values now, instead of eventually. */
  reclaim(): Awaitable<void>;
  /**
   * Returns the memory that a column family holds, in constant time. An engine omits this method if its memory does not
   * grow with its data.
   */
  memoryUse?(family?: string): MemoryUse;
  /** Closes the engine. Calling it again does nothing. */
  close(): Awaitable<void>;
}

/** An `EngineReader` whose methods are synchronous. */
export interface SyncEngineReader extends EngineReader {
  get(key: Uint8Array, family?: string): Uint8Array | undefined;
  getMany(keys: readonly Uint8Array[], family?: string): (Uint8Array | undefined)[];
  iterate(options: IterateOptions, visit: PairVisitor): void;
  countKeys(range?: EngineRange, family?: string): number;
  approximateSize(range?: EngineRange, family?: string): number;
}

/** An `EngineSnapshot` whose methods are synchronous. */
export interface SyncEngineSnapshot extends SyncEngineReader {
  close(): void;
}

/** An `OrderedEngine` whose methods are synchronous, such as an in-memory engine. */
export interface SyncOrderedEngine extends SyncEngineReader {
  /** The names of the column families. */
  readonly families: readonly string[];
  /** Whether written data is still there when the engine is reopened. */
  readonly isPersistent: boolean;
  /** Returns a view of the current state. Close it when you are done. */
  snapshot(): SyncEngineSnapshot;
  /** Applies all operations in order, or none if any is invalid. */
  write(batch: WriteBatch, options?: WriteOptions): void;
  /** Returns once all earlier writes would survive a power failure. */
  flush(): void;
  /** Frees the space of deleted and overwritten values now, instead of eventually. */
  reclaim(): void;
  /** Closes the engine. Calling it again does nothing. */
  close(): void;
}
