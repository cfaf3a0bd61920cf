/** The operation that a lock performs on commit. A `pessimistic` lock performs none. */
export type LockKind = 'put' | 'delete' | 'lock' | 'pessimistic';

/** A lock record. Keys are not encoded, timestamps are TSO values, and TTLs are in milliseconds. */
export interface Lock {
  readonly kind: LockKind;
  readonly primary: Uint8Array;
  /** `start_ts` of the transaction. */
  readonly startTs: bigint;
  readonly ttlMs: bigint;
  /** The value of a put, if it has at most 255 bytes. A longer one is in the default column family at `startTs`. */
  readonly shortValue: Uint8Array | undefined;
  /** Non-zero if the transaction is pessimistic, even after prewrite. */
  readonly forUpdateTs: bigint;
  readonly txnSize: bigint;
  /** The lowest commit timestamp allowed. If it is 0, readers never push it. */
  readonly minCommitTs: bigint;
  readonly useAsyncCommit: boolean;
  /** Only on the primary of an async-commit transaction. */
  readonly secondaries: readonly Uint8Array[];
  /**
   * `start_ts` of other transactions that got a protected rollback on the key while this async-commit lock was held.
   * The commit record could overwrite such a rollback record, so the lock remembers it.
   */
  readonly rollbackTs: readonly bigint[];
  /**
   * The generation (sequence number) of the pipelined transaction's KvFlush that wrote the lock, or 0 for any other
   * lock.
   */
  readonly generation: bigint;
  /** Whether this pessimistic lock was acquired despite a newer version. */
  readonly lockedWithConflict: boolean;
  /** Whether the lock belongs to an in-flight one-phase commit. Never persisted. */
  readonly useOnePc: boolean;
  readonly txnSource: bigint;
}

/** The locks of all transactions that share a key. Each is `pessimistic`, or `lock` once it is prewritten. */
export interface SharedLocks {
  readonly kind: 'shared';
  /**
   * Whether new shared locks are rejected because a request for an exclusive lock has arrived. It stays set until the
   * last shared lock is removed.
   */
  readonly shrinkOnly: boolean;
  /** Sorted by `startTs`. Never empty. */
  readonly locks: readonly Lock[];
}

/** The value of a key in the lock column family. */
export type LockRecord = Lock | SharedLocks;
