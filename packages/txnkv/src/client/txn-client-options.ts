import { ConfigError, checkConfigNames } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import type { TxnSettings } from '../request/txn-settings.js';
import { defaultTxnSettings } from '../request/txn-settings.js';
import type { TransactionIsolation } from '../state/transaction-core.js';

/** Options of a transactional client. Sizes are in bytes, and times in milliseconds. */
export interface TxnClientOptions {
  /**
   * Default deadline of a transactional call with all its attempts, or of one page of an iterator.
   * @default the client's, or 30,000
   */
  readonly timeoutMs?: number | undefined;
  /**
   * Maximum key size: what remains of TiKV's `storage.max-key-size` (8 KiB) after encoding and a keyspace prefix.
   * @default 7275
   */
  readonly maxKeyBytes?: number | undefined;
  /** Maximum size of a key and its value together. @default 6 MiB */
  readonly maxEntryBytes?: number | undefined;
  /** Maximum size of all keys and values that a transaction writes. @default 100 MiB */
  readonly maxTxnBytes?: number | undefined;
  /** The isolation level of transactions that do not choose one: `'snapshot'` or `'serializable'`. @default 'snapshot' */
  readonly isolation?: TransactionIsolation | undefined;
  /**
   * Maximum memory for the reads of one serializable transaction. Beyond it, a commit with writes fails with
   * `TooLargeError`.
   * @default 64 MiB
   */
  readonly maxReadSetBytes?: number | undefined;
  /**
   * How long a serializable commit waits for locks on the keys that it has read, before it fails with
   * `ReadConflictError`. It should exceed a few round trips.
   * @default 500
   */
  readonly validationWaitMs?: number | undefined;
  /**
   * Allows writing empty values, and returns a stored empty value as an empty array. Otherwise writing an empty value
   * throws `InvalidArgumentError`, and `get` and `batchGet` report its key as absent, as client-go does.
   * @default false
   */
  readonly allowEmptyValues?: boolean | undefined;
  /** Largest `limit` of a scan. @default 10240 */
  readonly maxScanLimit?: number | undefined;
  /** Pairs per scan request. @default 256 */
  readonly scanPagePairs?: number | undefined;
  /** Keys per batch-get request. @default 5120 */
  readonly batchGetKeys?: number | undefined;
  /** Bytes of keys per batch-get request. @default 512 KiB */
  readonly batchGetBytes?: number | undefined;
  /** Size of each snapshot's read cache. 0 disables it. @default 64 MiB */
  readonly snapshotCacheBytes?: number | undefined;
  /**
   * The locks of a transaction with fewer keys than this in a region are resolved key by key, instead of for the whole
   * region. @default 512
   */
  readonly resolveLiteThreshold?: number | undefined;
  /** Number of cached outcomes of other transactions. @default 2048 */
  readonly txnStatusCacheSize?: number | undefined;
  /**
   * Size at which a prewrite, commit, lock or rollback request is full. Values count only for a prewrite.
   * @default 16 KiB
   */
  readonly commitBatchBytes?: number | undefined;
  /** Keys per prewrite, commit, lock or rollback request. @default 1024 */
  readonly commitBatchKeys?: number | undefined;
  /** Requests in flight per transaction. @default 128 */
  readonly commitConcurrency?: number | undefined;
  /**
   * A commit that writes at least this many keys to one region first splits the region and scatters the parts, to avoid
   * overloading one store. 0 disables that.
   * @default 100000
   */
  readonly splitFromKeys?: number | undefined;
  /** Bytes of keys and values in each part of such a split. @default 32 MiB */
  readonly splitBytes?: number | undefined;
  /** Concurrent background tasks, which commit secondary keys and clean up locks. @default 10000 */
  readonly maxBackgroundTasks?: number | undefined;
  /** How long `close` lets background work continue before cancelling it. May be 0. @default 2000 */
  readonly closeGraceMs?: number | undefined;
  /** How long `close` then waits for cancelled work before it logs and abandons it. May be 0. @default 1000 */
  readonly closeAbandonMs?: number | undefined;
  /**
   * TTL of locks that a heartbeat renews, four times per TTL. Other transactions wait this long for the locks of a
   * killed process. A live process keeps its locks if it is blocked or disconnected for up to three quarters of the
   * TTL.
   * @default 10000
   */
  readonly managedLockTtlMs?: number | undefined;
  /** Age at which a transaction stops sending heartbeats and can take no more locks. @default 3600000 */
  readonly maxTxnAgeMs?: number | undefined;
  /** Allows async commit: a small transaction is committed once all its locks are written. @default true */
  readonly asyncCommit?: boolean | undefined;
  /** Allows one-phase commit: a transaction that fits in one request is committed by that request. @default true */
  readonly onePhaseCommit?: boolean | undefined;
  /**
   * Uses fair locks for single keys: waiters get the lock in order, even if the key changed while they waited. It has
   * no effect while any store is older than TiKV 7.2.
   * @default true
   */
  readonly fairLocking?: boolean | undefined;
  /** Queues this client's optimistic transactions on their keys before they prewrite. @default false */
  readonly localLatches?: boolean | undefined;
  /** Retries of `runTransaction`. May be 0. @default 50 */
  readonly maxRetries?: number | undefined;
  /** Rolls back a transaction that V8 garbage-collects while it is open, and logs a warning. @default true */
  readonly warnOnLeak?: boolean | undefined;
  /** How keys appear in errors. @default the client's, or `'off'` */
  readonly redactKeys?: RedactMode | undefined;
  /** Multiplier of backoff budgets. @default the client's, or 2 */
  readonly backoffWeight?: number | undefined;
}

/** `TxnClientOptions` with the defaults filled in. */
export interface ResolvedTxnClientOptions extends TxnSettings {
  readonly isolation: TransactionIsolation;
  readonly maxBackgroundTasks: number;
  readonly closeGraceMs: number;
  readonly closeAbandonMs: number;
  readonly asyncCommit: boolean;
  readonly onePhaseCommit: boolean;
  readonly localLatches: boolean;
  readonly maxRetries: number;
  readonly warnOnLeak: boolean;
}

const defaults: ResolvedTxnClientOptions = Object.freeze({
  ...defaultTxnSettings,
  // With a four-byte keyspace prefix, a key of this size encodes to 910 groups of nine bytes, or 8,190 bytes.
  maxKeyBytes: 7275,
  maxEntryBytes: 6 * 1024 * 1024,
  isolation: 'snapshot',
  maxBackgroundTasks: 10_000,
  closeGraceMs: 2000,
  closeAbandonMs: 1000,
  asyncCommit: true,
  onePhaseCommit: true,
  localLatches: false,
  maxRetries: 50,
  warnOnLeak: true,
});

/** Zero turns these off. */
const mayBeZero: ReadonlySet<string> = new Set([
  'snapshotCacheBytes',
  'splitFromKeys',
  'maxRetries',
  'closeGraceMs',
  'closeAbandonMs',
]);
const mayBeFraction: ReadonlySet<string> = new Set(['timeoutMs', 'backoffWeight']);

/** Validates the options and fills in the defaults. @throws ConfigError for an unknown option or an invalid value */
export function resolveTxnClientOptions(options: TxnClientOptions = {}): ResolvedTxnClientOptions {
  checkConfigNames(options, Object.keys(defaults), { prefix: 'txn.', allowUndefined: true });
  const resolved: Record<string, unknown> = { ...defaults };
  for (const [name, value] of Object.entries(options) as [string, unknown][]) {
    if (value === undefined) continue;
    const wanted = typeof defaults[name as keyof ResolvedTxnClientOptions];
    if (typeof value !== wanted) throw new ConfigError(`txn.${name}`, `must be a ${wanted}`);
    if (typeof value === 'number') checkNumber(name, value);
    resolved[name] = value;
  }
  if (!['off', 'on', 'marker'].includes(String(resolved.redactKeys))) {
    throw new ConfigError('txn.redactKeys', "must be 'off', 'on' or 'marker'");
  }
  if (!['snapshot', 'serializable'].includes(String(resolved.isolation))) {
    throw new ConfigError('txn.isolation', "must be 'snapshot' or 'serializable'");
  }
  return resolved as unknown as ResolvedTxnClientOptions;
}

function checkNumber(name: string, value: number): void {
  const min = mayBeZero.has(name) ? 0 : 1;
  if (!mayBeFraction.has(name) && !Number.isInteger(value)) {
    throw new ConfigError(`txn.${name}`, `must be an integer of at least ${min}`);
  }
  if (!Number.isFinite(value) || value < min) throw new ConfigError(`txn.${name}`, `must be at least ${min}`);
}
