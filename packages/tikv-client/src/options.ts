import type { ConnectionOptions } from '@tikv-client/connection';
import { checkColumnFamily, resolveConnectionOptions, resolveNumber, section } from '@tikv-client/connection/internal';
import { resolveRawClientOptions } from '@tikv-client/rawkv';
import type { RawClientOptions } from '@tikv-client/rawkv';
import { resolveTxnClientOptions } from '@tikv-client/txnkv';
import type { TxnClientOptions } from '@tikv-client/txnkv';
import { depNames } from './deps.js';

/** Options of `createTikvClient`. Times are in milliseconds. */
export interface TikvClientOptions extends ConnectionOptions, ApiOptions {}

/** The options of the APIs that a client opens on its connection. */
interface ApiOptions {
  /** Options of raw calls: TTL, atomic operations and batch sizes. */
  readonly raw?: RawClientOptions | undefined;
  /** Options of transactions: lock TTLs, size limits and background work. */
  readonly txn?: TxnClientOptions | undefined;
  /** Refresh interval of `minSafeTs` after its first use. At least 10. @default 2000 */
  readonly safeTsIntervalMs?: number | undefined;
}

/** `TikvClientOptions` with the defaults filled in. */
export interface ResolvedTikvClientOptions extends TikvClientOptions {
  readonly timeoutMs: number;
  readonly startTimeoutMs: number;
  readonly attemptTimeoutMs: number;
  readonly versionCheckTimeoutMs: number;
  readonly safeTsIntervalMs: number;
  readonly maxBackoffMs: number;
  readonly backoffWeight: number;
}

const otherNames = { options: ['raw', 'txn', 'safeTsIntervalMs'], deps: depNames };

/**
 * Validates all options, including nested ones, and fills in the defaults.
 * @throws ConfigError that names the option
 */
export function resolveTikvClientOptions(given: TikvClientOptions | string | URL): ResolvedTikvClientOptions {
  const resolved = resolveConnectionOptions(given, otherNames);
  const options: TikvClientOptions = resolved;
  checkColumnFamily(options.apiVersion, options.raw?.columnFamily);
  resolveRawClientOptions(section(options, 'raw'));
  resolveTxnClientOptions(section(options, 'txn'));
  return { ...resolved, safeTsIntervalMs: resolveNumber('safeTsIntervalMs', options.safeTsIntervalMs, 2000, 10) };
}
