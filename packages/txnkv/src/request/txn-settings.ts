import type { RedactMode } from '@tikv-client/errors';

/** The settings of a transactional client, with the defaults filled in. `TxnClientOptions` describes them. */
export interface TxnSettings {
  /** Default deadline of a call, in milliseconds. */
  readonly timeoutMs: number;
  /** Maximum key size, in bytes. */
  readonly maxKeyBytes: number;
  /** Maximum size of a key and its value together, in bytes. */
  readonly maxEntryBytes: number;
  /** Maximum size of a transaction's writes, in bytes. */
  readonly maxTxnBytes: number;
  /** Maximum memory of a serializable transaction's read set, in bytes. */
  readonly maxReadSetBytes: number;
  /** Longest wait of a validation for other transactions' locks, in milliseconds. */
  readonly validationWaitMs: number;
  /** Whether an empty value can be written, and is read as a value instead of an absent key. */
  readonly allowEmptyValues: boolean;
  /** Largest `limit` of scans. */
  readonly maxScanLimit: number;
  /** Pairs per scan request. */
  readonly scanPagePairs: number;
  /** Keys per batch-get request. */
  readonly batchGetKeys: number;
  /** Bytes of keys per batch-get request. */
  readonly batchGetBytes: number;
  /** Size of each snapshot's read cache, in bytes. 0 disables it. */
  readonly snapshotCacheBytes: number;
  /** Transactions with fewer keys in a region are resolved key by key, others by a pass over the region. */
  readonly resolveLiteThreshold: number;
  /** Number of cached outcomes of other transactions. */
  readonly txnStatusCacheSize: number;
  /** Size at which a prewrite, commit, lock or rollback request is full. */
  readonly commitBatchBytes: number;
  readonly commitBatchKeys: number;
  /** Requests in flight per transaction. */
  readonly commitConcurrency: number;
  /** A commit that writes this many keys to one region splits it first. 0 disables that. */
  readonly splitFromKeys: number;
  readonly splitBytes: number;
  /** Time to live of locks that a heartbeat renews, milliseconds. */
  readonly managedLockTtlMs: number;
  /** Age at which a transaction's heartbeat stops, milliseconds. */
  readonly maxTxnAgeMs: number;
  /** Whether waiters for a single key get its lock in order, even if the key changed while they waited. */
  readonly fairLocking: boolean;
  /** How keys appear in errors. */
  readonly redactKeys: RedactMode;
  /** Multiplier of backoff budgets. */
  readonly backoffWeight: number;
}

/** The defaults. Most are client-go's, or TiKV's limits where client-go has none. */
export const defaultTxnSettings: TxnSettings = Object.freeze({
  timeoutMs: 30_000,
  maxKeyBytes: 8 * 1024,
  maxEntryBytes: 8 * 1024 * 1024,
  maxTxnBytes: 100 * 1024 * 1024,
  maxReadSetBytes: 64 * 1024 * 1024,
  validationWaitMs: 500,
  allowEmptyValues: false,
  maxScanLimit: 10_240,
  scanPagePairs: 256,
  batchGetKeys: 5120,
  batchGetBytes: 512 * 1024,
  snapshotCacheBytes: 64 * 1024 * 1024,
  resolveLiteThreshold: 512,
  txnStatusCacheSize: 2048,
  commitBatchBytes: 16 * 1024,
  commitBatchKeys: 1024,
  commitConcurrency: 128,
  splitFromKeys: 100_000,
  splitBytes: 32 * 1024 * 1024,
  managedLockTtlMs: 10_000,
  maxTxnAgeMs: 3_600_000,
  fairLocking: true,
  redactKeys: 'off',
  backoffWeight: 2,
});
