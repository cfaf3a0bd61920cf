import { types } from 'node:util';
import { ConfigError, OptionWarnings, checkConfigNames } from '@tikv-client/errors';
import type { ServerTls } from '@tikv-client/transport';
import { isWildcard, outsideAddress } from './advertised-listener.js';
import type { ReplicationDelay } from '../store/store-links.js';
import { findRelease, releases, tikvVersions } from '../version/release.js';
import type { Release, TikvVersion } from '../version/release.js';

/** Options of `createEmbeddedCluster`. Times are in milliseconds. Unknown names are rejected. */
export interface EmbeddedClusterOptions {
  /**
   * The version of TiKV and PD to imitate: `'6.5'`, `'7.1'`, `'7.5'`, `'8.1'`, `'8.5'` or `'main'`. A series means its
   * last patch release, whose full number (`'8.5.7'`) is accepted too.
   * @default 'main'
   */
  readonly version?: TikvVersion | `${'' | 'v'}${number}.${number}.${string}` | undefined;
  /** Number of PD members, 1 to 9. @default 1 */
  readonly pds?: number | undefined;
  /** Number of stores, 1 to 64. A region has up to three replicas. @default 3 */
  readonly stores?: number | undefined;
  /** One object of labels per store, in order, such as `[{ zone: 'east' }, { zone: 'west' }]`. @default none */
  readonly storeLabels?: readonly Readonly<Record<string, string>>[] | undefined;
  /**
   * Number of initial regions, 1 to 16,384, split evenly by the first two key bytes. Their boundaries are memcomparable
   * in every API version.
   * @default 1
   */
  readonly regions?: number | undefined;
  /**
   * Also splits regions at the boundaries of the `DEFAULT` keyspace under API v1, as a real PD does. A new cluster of
   * 7.1 to 8.5 then has five regions. API v2 always has these boundaries.
   * @default false
   */
  readonly splitDefaultKeyspace?: boolean | undefined;
  /**
   * `'v1'`, `'v1ttl'` or `'v2'`, as in the client. The numbers 1 and 2 of `storage.api-version` are accepted too.
   * @default 'v1'
   */
  readonly apiVersion?: 'v1' | 'v1ttl' | 'v2' | 1 | 2 | undefined;
  /**
   * TiKV's `storage.enable-ttl`. With `'v1'` it is the same as `'v1ttl'`, and stores accept only raw commands. API v2
   * always has TTL.
   * @default false
   */
  readonly enableTtl?: boolean | undefined;
  /**
   * A region with more keys or versions than this splits in half. The split is delayed by 1 ms for each request
   * rejected for a stale epoch since the last split, up to 10 s.
   * @default never
   */
  readonly splitKeys?: number | undefined;
  /** The host on which all ports listen. @default '127.0.0.1' */
  readonly host?: string | undefined;
  /**
   * The host that PD and the stores advertise to clients, like TiKV's `advertise-addr`.
   * @default `host`, or the machine's first external address if that is `0.0.0.0` or `::`
   */
  readonly advertiseHost?: string | undefined;
  /** `host:port` of the first PD member. The port may be 0. @default a free port on `host` */
  readonly pdAddress?: string | undefined;
  /**
   * TLS on all ports: `{ cert, key, clientCa }` as PEM. `clientCa` requires client certificates.
   * @default plain text
   */
  readonly tls?: ServerTls | undefined;
  /**
   * `'port'` binds ports on `host`. `'name'` uses addresses such as `pd-0:2379` and `store-1:20160`, for an in-memory
   * network.
   * @default `'port'`, or `'name'` with a custom listener
   */
  readonly addressing?: 'port' | 'name' | undefined;
  /** The cluster id, from 1 to 2^64 - 1. @default random */
  readonly clusterId?: bigint | undefined;
  /**
   * Minimum time without a leader before a replica starts an election. The maximum is twice that. 10 to 600,000.
   * @default 150
   */
  readonly electionTimeoutMs?: number | undefined;
  /** Interval of the replicas' periodic work. 1 to 60,000. @default 20 */
  readonly tickMs?: number | undefined;
  /**
   * `{ minMs, maxMs }`: a uniformly random delay of each message between stores. Without it, a write is on all
   * reachable stores when it is acknowledged.
   * @default none
   */
  readonly replicationDelay?: ReplicationDelay | undefined;
  /** Interval of heartbeats to PD. Changes are reported immediately. 10 to 3,600,000. @default 10000 */
  readonly heartbeatMs?: number | undefined;
  /**
   * After a split by a client or by `splitKeys`, PD returns the old region for this long, and then no region for part
   * of its range for as long again. Splits by the cluster's methods or by PD are reported immediately. 0 to 60,000.
   * @default 2
   */
  readonly splitReportDelayMs?: number | undefined;
  /**
   * How often the safe timestamps for stale reads advance (`resolved-ts.advance-ts-interval`). 1 to 3,600,000.
   * @default 20000
   */
  readonly safeTsIntervalMs?: number | undefined;
  /**
   * How long old versions are kept, like TiDB's `tidb_gc_life_time`. An older snapshot is rejected. 1,000 to 2^40, or
   * `Infinity` to keep all.
   * @default 180000
   */
  readonly gcLifeTimeMs?: number | undefined;
  /** Bytes of uncommitted writes per region. Further writes get `server_is_busy`. @default 100 MiB */
  readonly maxPendingWriteBytes?: number | undefined;
  /**
   * Log entries kept per region, also limited to 64 MiB. A replica that lags further gets a snapshot. At least 2.
   * @default 1024
   */
  readonly maxLogEntries?: number | undefined;
  /** Longest wait of one lock request (`pessimistic-txn.wait-for-lock-timeout`). 1 to 3,600,000. @default 1000 */
  readonly waitForLockTimeoutMs?: number | undefined;
  /**
   * Delay before all but the first waiter for a key are woken (`pessimistic-txn.wake-up-delay-duration`). 0 to 60,000.
   * @default 20
   */
  readonly wakeUpDelayMs?: number | undefined;
  /** Waiting lock requests per store. Further requests get their lock error immediately. 1 to 2^24. @default 65536 */
  readonly maxLockWaiters?: number | undefined;
  /**
   * Bytes of in-memory pessimistic locks per leader, also limited to 100 MiB per store. Further locks are persisted. 0
   * to 1 GiB.
   * @default 512 KiB
   */
  readonly maxMemoryLockBytes?: number | undefined;
  /** How often a store sends resolved timestamps to change feeds (`cdc.min-ts-interval`). At least 1. @default 1000 */
  readonly cdcResolvedTsIntervalMs?: number | undefined;
  /**
   * Bytes of change events that one store queues for slow consumers (`cdc.sink-memory-quota`). When the quota is used
   * up, a write to a region ends all change feed subscriptions to that region. At least 1,024.
   * @default 512 MiB
   */
  readonly cdcMemoryQuotaBytes?: number | undefined;
  /**
   * Under API v2, how far the timestamps of raw writes and all resolved timestamps are behind PD's
   * (`causal-ts.alloc-ahead-buffer`).
   * @default 3000
   */
  readonly rawTimestampLagMs?: number | undefined;
}

export interface ResolvedClusterOptions {
  readonly release: Release;
  readonly pds: number;
  readonly stores: number;
  readonly storeLabels: readonly Readonly<Record<string, string>>[];
  readonly regions: number;
  readonly splitDefaultKeyspace: boolean;
  readonly apiVersion: 1 | 2;
  readonly enableTtl: boolean;
  readonly splitKeys: number | undefined;
  readonly host: string;
  readonly advertiseHost: string;
  readonly pdAddress: string | undefined;
  readonly tls: ServerTls | undefined;
  readonly addressing: 'port' | 'name';
  readonly clusterId: bigint | undefined;
  readonly electionTimeoutMs: number;
  readonly tickMs: number;
  readonly replicationDelay: ReplicationDelay;
  readonly heartbeatMs: number;
  readonly splitReportDelayMs: number;
  readonly safeTsIntervalMs: number;
  readonly gcLifeTimeMs: number;
  readonly maxPendingWriteBytes: number;
  readonly maxLogEntries: number;
  readonly waitForLockTimeoutMs: number;
  readonly wakeUpDelayMs: number;
  readonly maxLockWaiters: number;
  readonly maxMemoryLockBytes: number;
  readonly cdcResolvedTsIntervalMs: number;
  readonly cdcMemoryQuotaBytes: number;
  readonly rawTimestampLagMs: number;
}

const optionNames = {
  pds: true,
  stores: true,
  storeLabels: true,
  regions: true,
  splitDefaultKeyspace: true,
  apiVersion: true,
  enableTtl: true,
  splitKeys: true,
  host: true,
  advertiseHost: true,
  pdAddress: true,
  tls: true,
  addressing: true,
  clusterId: true,
  electionTimeoutMs: true,
  tickMs: true,
  replicationDelay: true,
  heartbeatMs: true,
  splitReportDelayMs: true,
  safeTsIntervalMs: true,
  gcLifeTimeMs: true,
  maxPendingWriteBytes: true,
  maxLogEntries: true,
  waitForLockTimeoutMs: true,
  wakeUpDelayMs: true,
  maxLockWaiters: true,
  maxMemoryLockBytes: true,
  cdcResolvedTsIntervalMs: true,
  cdcMemoryQuotaBytes: true,
  rawTimestampLagMs: true,
  version: true,
} satisfies Record<keyof EmbeddedClusterOptions, true>;

/** The property names of the second argument of `createEmbeddedCluster`. */
export const depNames = {
  clock: true,
  random: true,
  logger: true,
  listener: true,
  seededBugs: true,
  mutations: true,
  createPlacementDriver: true,
} as const;

const mebibyte = 1024 * 1024;
const maxU64 = (1n << 64n) - 1n;

/** Validates the options and applies defaults. Throws `ConfigError`. */
export function resolveClusterOptions(
  options: EmbeddedClusterOptions,
  defaultAddressing: 'port' | 'name',
): ResolvedClusterOptions {
  checkConfigNames(options, optionNames, { deps: depNames });
  const warnings = new OptionWarnings('The embedded cluster', 'TIKV_UNKNOWN_OPTION');
  // A number has no unknown names, so `createEmbeddedCluster(3)` gets this far.
  warnings.check('createEmbeddedCluster', options, optionNames);
  warnings.check('replicationDelay', options.replicationDelay, ['minMs', 'maxMs']);
  const {
    pds,
    stores,
    regions,
    apiVersion,
    enableTtl,
    splitKeys,
    host,
    advertiseHost,
    pdAddress,
    addressing,
    clusterId,
    ...rest
  } = options;
  const { electionTimeoutMs, tickMs, replicationDelay, heartbeatMs, maxPendingWriteBytes, maxLogEntries, ...more } =
    rest;
  const {
    waitForLockTimeoutMs,
    wakeUpDelayMs,
    maxLockWaiters,
    maxMemoryLockBytes,
    safeTsIntervalMs,
    gcLifeTimeMs,
    storeLabels,
    tls,
  } = more;
  const storageVersion = storageVersionOf(apiVersion);
  if (enableTtl !== undefined && typeof enableTtl !== 'boolean')
    throw new ConfigError('enableTtl', 'must be a boolean');
  const { splitDefaultKeyspace = false } = options;
  if (typeof splitDefaultKeyspace !== 'boolean') throw new ConfigError('splitDefaultKeyspace', 'must be a boolean');
  const alwaysTtl = storageVersion === 2 || apiVersion === 'v1ttl';
  if (alwaysTtl && enableTtl === false) throw new ConfigError('enableTtl', `API version ${apiVersion} always has TTL`);
  if (addressing !== undefined && addressing !== 'port' && addressing !== 'name') {
    throw new ConfigError('addressing', "must be 'port' or 'name'");
  }
  if (clusterId !== undefined && !(typeof clusterId === 'bigint' && clusterId > 0n && clusterId <= maxU64)) {
    throw new ConfigError('clusterId', 'must be a bigint between 1 and 2^64 - 1');
  }
  const listensOn = (text('host', host) ?? '127.0.0.1').replace(/^\[(.*)\]$/, '$1');
  return {
    release: releaseOf(options.version),
    pds: integer('pds', pds, 1, 1, 9),
    stores: integer('stores', stores, 3, 1, 64),
    storeLabels: labels(storeLabels),
    regions: integer('regions', regions, 1, 1, 16_384),
    splitDefaultKeyspace: splitDefaultKeyspace || storageVersion === 2,
    apiVersion: storageVersion,
    enableTtl: alwaysTtl || enableTtl === true,
    splitKeys: splitKeys === undefined ? undefined : integer('splitKeys', splitKeys, 1, 1, Number.MAX_SAFE_INTEGER),
    host: listensOn,
    advertiseHost: advertised(advertiseHost, listensOn),
    pdAddress: text('pdAddress', pdAddress),
    tls: serverTls(tls),
    addressing: addressing ?? defaultAddressing,
    clusterId,
    electionTimeoutMs: integer('electionTimeoutMs', electionTimeoutMs, 150, 10, 600_000),
    tickMs: integer('tickMs', tickMs, 20, 1, 60_000),
    replicationDelay: delay(replicationDelay),
    heartbeatMs: integer('heartbeatMs', heartbeatMs, 10_000, 10, 3_600_000),
    splitReportDelayMs: integer('splitReportDelayMs', options.splitReportDelayMs, 2, 0, 60_000),
    safeTsIntervalMs: integer('safeTsIntervalMs', safeTsIntervalMs, 20_000, 1, 3_600_000),
    gcLifeTimeMs: gcLifeTimeMs === Infinity ? Infinity : integer('gcLifeTimeMs', gcLifeTimeMs, 180_000, 1000, 2 ** 40),
    maxPendingWriteBytes: integer('maxPendingWriteBytes', maxPendingWriteBytes, 100 * mebibyte, 1, 2 ** 40),
    maxLogEntries: integer('maxLogEntries', maxLogEntries, 1024, 2, 1_000_000),
    waitForLockTimeoutMs: integer('waitForLockTimeoutMs', waitForLockTimeoutMs, 1000, 1, 3_600_000),
    wakeUpDelayMs: integer('wakeUpDelayMs', wakeUpDelayMs, 20, 0, 60_000),
    maxLockWaiters: integer('maxLockWaiters', maxLockWaiters, 65_536, 1, 2 ** 24),
    maxMemoryLockBytes: integer('maxMemoryLockBytes', maxMemoryLockBytes, 512 * 1024, 0, 2 ** 30),
    cdcResolvedTsIntervalMs: integer('cdcResolvedTsIntervalMs', options.cdcResolvedTsIntervalMs, 1000, 1, 3_600_000),
    cdcMemoryQuotaBytes: integer('cdcMemoryQuotaBytes', options.cdcMemoryQuotaBytes, 512 * mebibyte, 1024, 2 ** 40),
    rawTimestampLagMs: integer('rawTimestampLagMs', options.rawTimestampLagMs, 3000, 0, 3_600_000),
  };
}

function releaseOf(version: unknown): Release {
  if (version === undefined) return releases.main;
  const release = typeof version === 'string' ? findRelease(version) : undefined;
  if (release === undefined) {
    throw new ConfigError('version', `must be one of ${tikvVersions.map((name) => `'${name}'`).join(', ')}`);
  }
  return release;
}

/** The value of `storage.api-version`, which does not express TTL. */
function storageVersionOf(apiVersion: unknown): 1 | 2 {
  if (apiVersion === 'v2' || apiVersion === 2) return 2;
  if (apiVersion === undefined || apiVersion === 'v1' || apiVersion === 'v1ttl' || apiVersion === 1) return 1;
  throw new ConfigError('apiVersion', "must be 'v1', 'v1ttl' or 'v2'");
}

function integer(field: string, value: unknown, fallback: number, min: number, max: number): number {
  if (value === undefined) return fallback;
  if (typeof value !== 'number' || !Number.isInteger(value) || value < min || value > max) {
    throw new ConfigError(field, `must be an integer between ${min} and ${max}`);
  }
  return value;
}

function text(field: string, value: unknown): string | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== 'string' || value === '') throw new ConfigError(field, 'must be a non-empty string');
  return value;
}

function advertised(value: unknown, host: string): string {
  const given = text('advertiseHost', value);
  if (given !== undefined && isWildcard(given)) {
    throw new ConfigError('advertiseHost', 'must be a host that clients can connect to');
  }
  return given ?? (isWildcard(host) ? outsideAddress() : host);
}

function serverTls(value: unknown): ServerTls | undefined {
  if (value === undefined) return undefined;
  if (typeof value !== 'object' || value === null) throw new ConfigError('tls', 'must be an object with cert and key');
  checkConfigNames(value, ['cert', 'key', 'clientCa'], { prefix: 'tls.' });
  const { cert, key, clientCa } = value as Partial<ServerTls>;
  for (const [name, pem] of Object.entries({ cert, key, clientCa })) {
    const optional = name === 'clientCa' && pem === undefined;
    if (!optional && typeof pem !== 'string' && !types.isUint8Array(pem)) {
      throw new ConfigError(`tls.${name}`, 'must be PEM text');
    }
  }
  return value as ServerTls;
}

function labels(value: EmbeddedClusterOptions['storeLabels']): readonly Readonly<Record<string, string>>[] {
  if (value === undefined) return [];
  const isRight = (one: unknown): boolean =>
    typeof one === 'object' && one !== null && Object.values(one).every((text) => typeof text === 'string');
  if (!Array.isArray(value) || !value.every(isRight)) {
    throw new ConfigError('storeLabels', 'must be an array of objects with string values');
  }
  return value;
}

function delay(value: ReplicationDelay | undefined): ReplicationDelay {
  if (value === undefined) return { minMs: 0, maxMs: 0 };
  const { minMs, maxMs } = value;
  if (!(minMs >= 0 && maxMs >= minMs && Number.isFinite(maxMs))) {
    throw new ConfigError('replicationDelay', 'needs minMs and maxMs with 0 ≤ minMs ≤ maxMs');
  }
  return { minMs, maxMs };
}
