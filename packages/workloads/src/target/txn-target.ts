import type { Pair } from './raw-target.js';

/** The concurrency control of a transaction. */
export type TransactionMode = 'optimistic' | 'pessimistic';

/** The read operations of a snapshot or transaction. */
export interface TxnReads {
  /** Returns a key's value, or undefined if it is absent. */
  get(key: Uint8Array): Promise<Uint8Array | undefined>;
  /** Returns the pairs of those keys that exist. */
  batchGet(keys: readonly Uint8Array[]): Promise<readonly Pair[]>;
  /** Returns up to `limit` pairs in [start, end), in ascending key order. */
  scan(start: Uint8Array, end: Uint8Array, limit: number): Promise<readonly Pair[]>;
}

/** A read-only view of the store at one timestamp. */
export interface SnapshotHandle extends TxnReads {
  /** The timestamp at which it reads. */
  readonly timestamp: bigint;
}

/** The operations available inside a transaction. */
export interface TransactionBody extends TxnReads {
  /** The start timestamp. */
  readonly startTs: bigint;
  /** The commit timestamp. It is set after a commit that wrote something. */
  readonly commitTs: bigint | undefined;
  /** Buffers a write. */
  put(key: Uint8Array, value: Uint8Array): void;
  /** Buffers a write that makes the commit fail if the key exists. */
  insert(key: Uint8Array, value: Uint8Array): void;
  /** Buffers a deletion. */
  delete(key: Uint8Array): void;
  /** Locks a key and returns its latest value. For pessimistic transactions. */
  getForUpdate(key: Uint8Array): Promise<Uint8Array | undefined>;
  /** Locks several keys and returns the pairs of those that exist. */
  batchGetForUpdate(keys: readonly Uint8Array[]): Promise<readonly Pair[]>;
  /** Locks keys without reading them. */
  lockKeys(keys: readonly Uint8Array[]): Promise<void>;
  /** Rolls the transaction back. Does nothing if it has already finished. */
  rollback(): Promise<void>;
  /**
   * Queries the outcome of an undetermined commit. Resolves to undefined if it is still unknown. Absent if the store
   * has no such query.
   */
  outcome?(): Promise<{ readonly committed: boolean; readonly commitTs?: bigint | undefined } | undefined>;
}

/** A transaction that the caller commits or rolls back explicitly. */
export interface TransactionHandle extends TransactionBody {
  /**
   * Commits. After an error whose `code` is `UNDETERMINED`, the outcome is unknown. After any other error, the
   * transaction has not committed and never will.
   */
  commit(): Promise<void>;
}

/** The interface that a transactional store implements to run the workloads. */
export interface TxnTarget {
  /** Whether it honours `isolation`. @default false */
  readonly hasSerializable?: boolean | undefined;
  /** Begins a transaction. A store without serializable transactions can ignore `isolation`. */
  begin(mode: TransactionMode, isolation?: 'serializable'): Promise<TransactionHandle>;
  /** Runs `work` in a transaction and commits. Retries the whole transaction when that is safe. */
  runTransaction<T>(
    mode: TransactionMode,
    work: (txn: TransactionBody) => Promise<T>,
    isolation?: 'serializable',
  ): Promise<T>;
  /** Opens a snapshot at `timestamp`, or at the current time by default. */
  snapshot(timestamp?: bigint): Promise<SnapshotHandle>;
}

/** One stored version of a key. */
export interface KeyWrite {
  /** The type of the record. `rollback` marks a transaction that did not commit. */
  readonly kind: 'put' | 'delete' | 'lock' | 'rollback';
  /** The start timestamp of the transaction. */
  readonly startTs: bigint;
  /** The commit timestamp. */
  readonly commitTs: bigint;
}

/** The versions of a key, read directly from the store as ground truth. */
export interface KeyVersions {
  /** The key's write records. */
  readonly writes: readonly KeyWrite[];
}
