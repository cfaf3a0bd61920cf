import { ConfigError } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import type { TxnSettings } from '../request/txn-settings.js';
import { defaultTxnSettings } from '../request/txn-settings.js';

/** Numbers of a transactional client; all of them have defaults. */
export interface TxnClientOptions {
  /** Time of a call that names none, for all its attempts together. @default 30000 */
  readonly timeoutMs?: number | undefined;
  /** Longest key, bytes: what TiKV's `storage.max-key-size` leaves after encoding and a keyspace prefix. @default 7275 */
  readonly maxKeyBytes?: number | undefined;
  /** Longest key and value together, bytes. @default 6291456 */
  readonly maxEntryBytes?: number | undefined;
  /** All keys and values that one transaction writes, bytes. @default 104857600 */
  readonly maxTxnBytes?: number | undefined;
  /** Largest `limit` of scans. @default 10240 */
  readonly maxScanLimit?: number | undefined;
  /** Pairs of one request of a scan. @default 256 */
  readonly scanPagePairs?: number | undefined;
  /** Keys of one request of a batch get. @default 5120 */
  readonly batchGetKeys?: number | undefined;
  /** Bytes of keys of one request of a batch get. @default 524288 */
  readonly batchGetBytes?: number | undefined;
  /** Bytes of values that a snapshot keeps for repeated reads; 0: none. @default 67108864 */
  readonly snapshotCacheBytes?: number | undefined;
  /** Transactions with fewer keys in a region are resolved key by key. @default 512 */
  readonly resolveLiteThreshold?: number | undefined;
  /** Final fates of other transactions that are remembered. @default 2048 */
  readonly txnStatusCacheSize?: number | undefined;
  /** Bytes from which on a batch of prewrite (keys and values), commit, lock or rollback (keys) is full. @default 16384 */
  readonly commitBatchBytes?: number | undefined;
  /** Keys of one such batch. @default 1024 */
  readonly commitBatchKeys?: number | undefined;
  /** Batches of one transaction on their way at the same time. @default 128 */
  readonly commitConcurrency?: number | undefined;
  /**
   * A commit that writes so many keys to one region splits it first and spreads the parts over the stores, so that none gets too busy.
   * 0: never. @default 100000
   */
  readonly splitFromKeys?: number | undefined;
  /** Bytes of keys and values for each of these parts. @default 32 MiB */
  readonly splitBytes?: number | undefined;
  /** Commits of secondaries and clean-ups that run in the background at the same time. @default 10000 */
  readonly maxBackgroundTasks?: number | undefined;
  /** How long `close` lets background work go on before it ends it, ms. @default 2000 */
  readonly closeGraceMs?: number | undefined;
  /** How long `close` then waits for what does not listen to its end before it abandons it, ms. @default 1000 */
  readonly closeAbandonMs?: number | undefined;
  /**
   * Time to live of locks that a heartbeat renews, ms; it beats four times in that time. So long others wait for the locks of a
   * process that was killed, and three quarters of it may a live one be blocked, or without its store. @default 10000
   */
  readonly managedLockTtlMs?: number | undefined;
  /** Age at which a transaction's heartbeat stops, ms; it can then take no more locks. @default 3600000 */
  readonly maxTxnAgeMs?: number | undefined;
  /**
   * Transactions whose keys are few commit once all their locks are written, and the commits of the keys follow in the background.
   * @default true
   */
  readonly asyncCommit?: boolean | undefined;
  /** Transactions that fit into one request are written and committed by it. @default true */
  readonly onePhaseCommit?: boolean | undefined;
  /**
   * Pessimistic transactions that wait for a single key get its lock in turn, also when the key has changed meanwhile, instead of asking
   * for it again. Has no effect while a store is older than TiKV 7.1. @default true
   */
  readonly fairLocking?: boolean | undefined;
  /** Optimistic transactions of this client queue up on their keys before they prewrite. @default false */
  readonly localLatches?: boolean | undefined;
  /** Repeats of `runTransaction` after failures that another attempt may heal. @default 50 */
  readonly maxRetries?: number | undefined;
  /**
   * Watches open transactions: one that is garbage-collected before its end is rolled back, with a warning, and `close` rolls back
   * the others. @default true
   */
  readonly warnOnLeak?: boolean | undefined;
  /** How keys appear in errors. @default 'off' */
  readonly redactKeys?: RedactMode | undefined;
  /** Factor on backoff budgets. @default 2 */
  readonly backoffWeight?: number | undefined;
}

export interface ResolvedTxnClientOptions extends TxnSettings {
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
  // 909 whole groups of eight bytes become 8,190 encoded; four are kept for a keyspace.
  maxKeyBytes: 7275,
  maxEntryBytes: 6 * 1024 * 1024,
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

/** Fills in the defaults; an unknown option or a wrong value is a `ConfigError`. */
export function resolveTxnClientOptions(options: TxnClientOptions = {}): ResolvedTxnClientOptions {
  const resolved: Record<string, unknown> = { ...defaults };
  for (const [name, value] of Object.entries(options) as [string, unknown][]) {
    if (value === undefined) continue;
    if (!Object.hasOwn(defaults, name)) throw ConfigError.unknown(`txn.${name}`, Object.keys(defaults));
    const wanted = typeof defaults[name as keyof ResolvedTxnClientOptions];
    if (typeof value !== wanted) throw new ConfigError(`txn.${name}`, `must be a ${wanted}`);
    if (typeof value === 'number') checkNumber(name, value);
    resolved[name] = value;
  }
  if (!['off', 'on', 'marker'].includes(String(resolved.redactKeys))) {
    throw new ConfigError('txn.redactKeys', "must be 'off', 'on' or 'marker'");
  }
  return resolved as unknown as ResolvedTxnClientOptions;
}

function checkNumber(name: string, value: number): void {
  const least = mayBeZero.has(name) ? 0 : 1;
  if (!mayBeFraction.has(name) && !Number.isInteger(value)) {
    throw new ConfigError(`txn.${name}`, `must be a whole number of at least ${least}`);
  }
  if (!Number.isFinite(value) || value < least) throw new ConfigError(`txn.${name}`, `must be at least ${least}`);
}
