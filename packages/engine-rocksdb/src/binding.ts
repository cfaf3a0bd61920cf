import { createRequire } from 'node:module';

// Types for the part of rocksdb-native that is used here. The package ships none.

/** The value of `bottommostLevelCompaction` that also rewrites the last level. */
export const forceBottommostLevel = 2;

/** The read operations of a database or of one of its snapshots. */
export interface RocksDbSession {
  /** Creates a batch of reads that see one consistent state. */
  read(options: { readonly capacity: number; readonly autoDestroy: true }): RocksDbReadBatch;
  iterator(range: RocksDbRange, options: { readonly capacity: number; readonly values: boolean }): RocksDbIterator;
  close(): Promise<void>;
}

/** The part of the binding's database that the engine uses. */
export interface RocksDbDatabase extends RocksDbSession {
  ready(): Promise<void>;
  snapshot(): RocksDbSession;
  write(options: { readonly capacity: number; readonly autoDestroy: true }): RocksDbWriteBatch;
  /** Rewrites tables without the deleted data. By default, it skips those that are already in the last level. */
  compact(options: { readonly bottommostLevelCompaction: number }): Promise<void>;
  /** Returns the current WAL file. `path` starts with `/`, and is relative to the database's directory. */
  currentWalFile(): Promise<{ readonly path: string; readonly number: number }>;
}

export interface RocksDbRange {
  readonly gt?: Uint8Array | undefined;
  readonly gte?: Uint8Array | undefined;
  readonly lt?: Uint8Array | undefined;
  readonly reverse?: boolean | undefined;
  readonly limit?: number | undefined;
}

export interface RocksDbReadBatch {
  get(key: Uint8Array): Promise<Uint8Array | null>;
  tryFlush(): void;
}

export interface RocksDbWriteBatch {
  tryPut(key: Uint8Array, value: Uint8Array): void;
  tryDelete(key: Uint8Array): void;
  /** The end must not be below the start. */
  tryDeleteRange(start: Uint8Array, end: Uint8Array): void;
  flush(): Promise<void>;
}

export interface RocksDbRow {
  readonly key: Uint8Array;
  /** Null if only keys were requested. */
  readonly value: Uint8Array | null;
}

interface RocksDbIterator {
  on(event: 'data', listener: (row: RocksDbRow) => void): void;
  on(event: 'error', listener: (error: Error) => void): void;
  on(event: 'close', listener: () => void): void;
}

interface RocksDbOptions {
  readonly writeBufferSize: number;
  readonly maxBackgroundJobs: number;
  readonly readOnly: boolean;
}

type RocksDbClass = new (path: string, options: RocksDbOptions) => RocksDbDatabase;

/** Loads the native library. Throws if there is no build for this system, or a library that it needs is missing. */
export function loadBinding(): RocksDbClass {
  return createRequire(import.meta.url)('rocksdb-native') as RocksDbClass;
}

/** Returns the reason why RocksDB cannot be loaded on this machine, or undefined if it can. */
export function rocksDbUnavailable(): string | undefined {
  try {
    loadBinding();
    return undefined;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}
