import { types } from 'node:util';
import { ConfigError } from '@tikv-client/errors';
import type { ServerTls } from '@tikv-client/transport';
import { isWildcard, outsideAddress } from './advertised-listener.js';
import type { ReplicationDelay } from '../store/store-links.js';
import { findRelease, releases, tikvVersions } from '../version/release.js';
import type { Release, TikvVersion } from '../version/release.js';

/** Settings of an embedded cluster. Unknown names are refused. */
export interface EmbeddedClusterOptions {
  /**
   * The version of TiKV and PD to imitate. A series stands for its last patch release, whose full number (`'8.5.7'`)
   * is accepted too. @default 'main'
   */
  readonly version?: TikvVersion | `${'' | 'v'}${number}.${number}.${string}` | undefined;
  /** PD members. @default 1, at most 9 */
  readonly pds?: number | undefined;
  /** Stores. @default 3, at most 64 */
  readonly stores?: number | undefined;
  /** Labels of the stores, in their order: `[{ zone: 'east' }, { zone: 'west' }]`. @default none */
  readonly storeLabels?: readonly Readonly<Record<string, string>>[] | undefined;
  /** Regions to start with: an even split of the key space by its first two bytes. @default 1, at most 16384 */
  readonly regions?: number | undefined;
  /** As the client spells it: `v1ttl` is version 1 with `enableTtl`. The numbers of `storage.api-version` are fine too. @default 'v1' */
  readonly apiVersion?: 'v1' | 'v1ttl' | 'v2' | 1 | 2 | undefined;
  /** `storage.enable-ttl`; with version 1 the store then takes raw commands only. Always on with version 2. @default false */
  readonly enableTtl?: boolean | undefined;
  /** A region with more keys than this splits in half. @default never */
  readonly splitKeys?: number | undefined;
  /** Interface that ports are bound to. @default '127.0.0.1' */
  readonly host?: string | undefined;
  /**
   * Host that PD and stores name to their clients, as TiKV's `advertise-addr`. @default `host`, or this machine's first outside
   * address when `host` means every interface (`0.0.0.0`, `::`)
   */
  readonly advertiseHost?: string | undefined;
  /** `host:port` of the first PD member; the port may be 0. @default any port on `host` */
  readonly pdAddress?: string | undefined;
  /** PEM of the certificate and key that all ports serve with, and of who may sign the clients' if they need one. @default plain text */
  readonly tls?: ServerTls | undefined;
  /** `port`: bind ports of `host`. `name`: use names such as `store-1:20160`, for a memory network. @default 'port', with a listener of your own 'name' */
  readonly addressing?: 'port' | 'name' | undefined;
  /** @default drawn at random */
  readonly clusterId?: bigint | undefined;
  /** Shortest time without a leader until a replica tries to become one, in ms; the longest is twice that. @default 150, at least 10 */
  readonly electionTimeoutMs?: number | undefined;
  /** How often stores look after their replicas, in ms. @default 20, at least 1 */
  readonly tickMs?: number | undefined;
  /** Delay of each message between stores, drawn evenly. @default none: a write is on all reachable stores when it is answered */
  readonly replicationDelay?: ReplicationDelay | undefined;
  /** How often stores report to PD, in ms; what changes is reported at once. @default 10000, at least 10 */
  readonly heartbeatMs?: number | undefined;
  /**
   * After a split by a client or by size, PD shows the old region for this long, and then has a hole in place of the new
   * regions for this long, in ms. The cluster's own `splitRegion` and `splitRegions` skip the delay. @default 2, at most 60000
   */
  readonly splitReportDelayMs?: number | undefined;
  /** How often the safe time stamps that stale reads go by move, in ms (`resolved-ts.advance-ts-interval`). @default 20000, at least 1 */
  readonly safeTsIntervalMs?: number | undefined;
  /**
   * How long old versions of transactional keys can be read, in ms, as TiDB's `tidb_gc_life_time`; a snapshot older than that is
   * refused. `Infinity`: all are kept for ever. @default 180000, at least 1000
   */
  readonly gcLifeTimeMs?: number | undefined;
  /** Bytes of writes that a region holds without a majority before it answers busy. @default 100 MiB */
  readonly maxPendingWriteBytes?: number | undefined;
  /** Entries of a region's log that are kept for replicas that lag; beyond, they get a snapshot. @default 1024, at least 2 */
  readonly maxLogEntries?: number | undefined;
  /** Longest wait of a request for a lock, in ms (`pessimistic-txn.wait-for-lock-timeout`). @default 1000, at least 1 */
  readonly waitForLockTimeoutMs?: number | undefined;
  /** Delay after which all but the first waiter of a key are woken, in ms (`pessimistic-txn.wake-up-delay-duration`). @default 20 */
  readonly wakeUpDelayMs?: number | undefined;
  /** Requests that wait for locks on one store; beyond, they get their error at once. @default 65536, at least 1 */
  readonly maxLockWaiters?: number | undefined;
  /** Bytes of pessimistic locks that a leader keeps in memory only; beyond, and with 0 always, they are written. @default 512 KiB */
  readonly maxMemoryLockBytes?: number | undefined;
  /** How often a store sends resolved timestamps to change feeds, in ms (`cdc.min-ts-interval`). @default 1000, at least 1 */
  readonly cdcResolvedTsIntervalMs?: number | undefined;
  /**
   * Bytes of change events that one store queues for slow consumers (`cdc.sink-memory-quota`). When the quota is used up,
   * a region that is written to ends all its registrations. @default 512 MiB, at least 1024
   */
  readonly cdcMemoryQuotaBytes?: number | undefined;
  /**
   * Under API v2, how far the timestamps of raw writes and all resolved timestamps are behind PD's, in ms
   * (`causal-ts.alloc-ahead-buffer`). @default 3000
   */
  readonly rawTimestampLagMs?: number | undefined;
}

export interface ResolvedClusterOptions {
  readonly release: Release;
  readonly pds: number;
  readonly stores: number;
  readonly storeLabels: readonly Readonly<Record<string, string>>[];
  readonly regions: number;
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

/** What the second argument of `createEmbeddedCluster` has. */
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

/** Checks the settings and fills in what is not given. Throws `ConfigError`. */
export function resolveClusterOptions(
  options: EmbeddedClusterOptions,
  defaultAddressing: 'port' | 'name',
): ResolvedClusterOptions {
  const stranger = Object.keys(options).find((name) => !Object.hasOwn(optionNames, name));
  if (stranger !== undefined) throw ConfigError.unknown(stranger, Object.keys(optionNames), depNames);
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

/** `storage.api-version`, which has no word for TTL. */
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
  if (typeof value !== 'string' || value === '') throw new ConfigError(field, 'must be a string that is not empty');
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
  const { cert, key, clientCa, ...unknown } = value as Partial<ServerTls>;
  const [stranger] = Object.keys(unknown);
  if (stranger !== undefined) throw ConfigError.unknown(`tls.${stranger}`, ['cert', 'key', 'clientCa']);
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
    throw new ConfigError('storeLabels', 'must be an array of objects with texts');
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
