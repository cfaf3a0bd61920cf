import { ConfigError, checkConfigNames } from '@tikv-client/errors';

/** Options of a raw client. */
export interface RawClientOptions {
  /**
   * Default deadline of a raw call with all its attempts, or of one page of an iterator.
   * @default the client's, or 30,000
   */
  readonly timeoutMs?: number | undefined;
  /**
   * Enables `compareAndSwap`, `update` and `increment`, and makes other writes atomic with respect to them. All writers
   * of a key must use the same setting.
   * @default false
   */
  readonly atomic?: boolean | undefined;
  /**
   * Default column family, where empty means `default`. `lock` and `write` belong to transactions and can be read. Puts
   * in either of them, and deletes of single keys in `lock`, are rejected because they can crash a store.
   * @default ''
   */
  readonly columnFamily?: string | undefined;
  /** Whether the cluster supports time to live (API v1ttl and v2). @default true */
  readonly ttl?: boolean | undefined;
  /** Maximum key size. Corresponds to TiKV's `storage.max-key-size`. @default 8192 */
  readonly maxKeyBytes?: number | undefined;
  /**
   * Maximum size of a key and its value together. TiKV's `raftstore.raft-entry-max-size` (8 MiB) also counts a header,
   * so leave 256 bytes spare, plus an eighth of the key under API v2. Otherwise the write can fail with a `RegionError`
   * of kind `raftEntryTooLarge`.
   * @default 8388576
   */
  readonly maxEntryBytes?: number | undefined;
  /** Largest `limit` of a scan. @default 10240 */
  readonly maxScanLimit?: number | undefined;
  /** Pairs per page of an iterator, which holds at most two pages. @default 512 */
  readonly scanPagePairs?: number | undefined;
  /** Keys per request of `batchGet` and `batchDelete`. @default 1024 */
  readonly batchKeys?: number | undefined;
  /** Pairs per request of `batchPut`. @default 2048 */
  readonly batchPairs?: number | undefined;
  /**
   * Bytes of keys and values per request. A larger pair is sent alone. client-go uses 16 KiB, which costs more CPU per
   * pair.
   * @default 256 KiB
   */
  readonly batchBytes?: number | undefined;
  /** Requests in flight per batch call. @default 16 */
  readonly batchConcurrency?: number | undefined;
}

/** `RawClientOptions` with the defaults filled in. */
export type ResolvedRawClientOptions = {
  readonly [K in keyof RawClientOptions]-?: Exclude<RawClientOptions[K], undefined>;
};

/** Every Raft entry also holds the region, the peer, the epoch and the framing of its command. */
const minEntryHeaderBytes = 32;

const defaults: ResolvedRawClientOptions = {
  timeoutMs: 30_000,
  atomic: false,
  columnFamily: '',
  ttl: true,
  maxKeyBytes: 8 * 1024,
  maxEntryBytes: 8 * 1024 * 1024 - minEntryHeaderBytes,
  maxScanLimit: 10_240,
  scanPagePairs: 512,
  batchKeys: 1024,
  batchPairs: 2048,
  batchBytes: 256 * 1024,
  batchConcurrency: 16,
};

/** Validates the options and fills in the defaults. @throws ConfigError for an unknown option or an invalid value */
export function resolveRawClientOptions(options: RawClientOptions = {}): ResolvedRawClientOptions {
  checkConfigNames(options, defaults, { prefix: 'raw.', allowUndefined: true });
  const resolved: Record<string, unknown> = { ...defaults };
  for (const [name, value] of Object.entries(options) as [string, unknown][]) {
    if (value === undefined) continue;
    const wanted = typeof defaults[name as keyof RawClientOptions];
    if (typeof value !== wanted) throw new ConfigError(`raw.${name}`, `must be a ${wanted}`);
    if (typeof value === 'number' && name !== 'timeoutMs' && !Number.isInteger(value)) {
      throw new ConfigError(`raw.${name}`, 'must be an integer of at least 1');
    }
    if (typeof value === 'number' && (!Number.isFinite(value) || value < 1)) {
      throw new ConfigError(`raw.${name}`, 'must be at least 1');
    }
    resolved[name] = value;
  }
  return resolved as unknown as ResolvedRawClientOptions;
}
