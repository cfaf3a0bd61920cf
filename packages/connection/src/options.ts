import { types } from 'node:util';
import { ConfigError, checkConfigNames } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import { resolvePdClientOptions } from '@tikv-client/pd-client';
import type { PdClientOptions } from '@tikv-client/pd-client';
import { resolveRegionCacheOptions } from '@tikv-client/region-cache';
import type { RegionCacheOptions } from '@tikv-client/region-cache';
import { resolveStoreRpcOptions } from '@tikv-client/rpc';
import type { StoreRpcOptions } from '@tikv-client/rpc';
import { resolveAddressMap, resolveChannelOptions } from '@tikv-client/transport';
import type { AddressMap, ChannelOptions, ChannelTls } from '@tikv-client/transport';
import { expandConnectionUrl } from './connection-url.js';

/** TiKV's API version. `v1` has no TTL, `v1ttl` has TTL but only raw data, and `v2` has both TTL and keyspaces. */
export type ApiVersion = 'v1' | 'v1ttl' | 'v2';

/** Options of `connect`. Times are in milliseconds. */
export interface ConnectionOptions {
  /**
   * The `host:port` of one or more PD members, as an array or separated by commas. The client discovers the others. It can also be a
   * connection URL, such as `tikv://pd1,pd2?keyspace=shop`, whose parameters are merged with the other options.
   */
  readonly pd: string | readonly string[];
  /**
   * The cluster's API version: `'v1'`, `'v1ttl'` or `'v2'`. If it is given and the stores run another version,
   * connecting fails with `ConfigError`.
   * @default detected
   */
  readonly apiVersion?: ApiVersion | undefined;
  /** Keyspace name. Needs `apiVersion: 'v2'`. @default 'DEFAULT' */
  readonly keyspace?: string | undefined;
  /** `{ ca, cert, key, serverName, opensslOnly }`, with the certificates and key as PEM. @default plain text */
  readonly tls?: ChannelTls | undefined;
  /**
   * Maps the addresses that PD advertises to reachable ones, for a cluster in Docker or behind port forwards:
   * `{ 'pd-0:2379': '127.0.0.1:12379', 'tikv-0': '127.0.0.1' }`, or a function. It applies to every connection: PD members (those in
   * `pd` too), stores and their status ports. Only the TCP destination changes: `:authority`, the name that TLS verifies and
   * forwarding headers remain as advertised. @default no mapping
   */
  readonly addressMap?: AddressMap | undefined;
  /** Keepalive, connect timeout and limits of every connection to PD and to stores. */
  readonly channel?: Omit<ChannelOptions, 'tls'> | undefined;
  /** How keys appear in errors and spans, including those in the stores' messages. @default 'off' */
  readonly redactKeys?: RedactMode | undefined;
  /**
   * Default deadline of a call, and of the initial connection unless `startTimeoutMs` is longer. It covers connecting,
   * every attempt and every backoff. At least 1.
   * @default 30000
   */
  readonly timeoutMs?: number | undefined;
  /**
   * How long the initial connection is retried while no PD member responds. A `timeoutMs` of that call overrides it. Raise it
   * for a program that starts before its cluster.
   * @default 5,000, or `timeoutMs` if that is less
   */
  readonly startTimeoutMs?: number | undefined;
  /** How long an attempt may go without progress. At least 1. @default 5000 */
  readonly attemptTimeoutMs?: number | undefined;
  /** Timeout for detecting the API version. 0 disables detection, and `apiVersion` then defaults to `'v1'`. @default 2000 */
  readonly versionCheckTimeoutMs?: number | undefined;
  /** Backoff budget of a call, before `backoffWeight` is applied. At least 1. @default 20000 */
  readonly maxBackoffMs?: number | undefined;
  /** Multiplier of the backoff budget. At least 1. @default 2 */
  readonly backoffWeight?: number | undefined;
  /** Sends requests through another store while the leader's store is unreachable. @default false */
  readonly forwarding?: boolean | undefined;
  /**
   * Rejects a `deleteRange` whose `start` or `end` is present but `undefined`. Without it, such a bound is open and causes
   * one deprecation warning. An omitted bound is always open.
   * @default false
   */
  readonly strictDeleteBounds?: boolean | undefined;
  /** Labels the client in the stores' metrics, such as `external_shop`. @default none */
  readonly requestSource?: string | undefined;
  /** The client's zone, which traffic metrics compare with the stores' `zone` label. @default none */
  readonly zone?: string | undefined;
  /** The resource group of all requests. Stores schedule by its priority. @default the stores' `default` group */
  readonly resourceGroup?: string | undefined;
  /**
   * Makes requests wait for their resource group's request units, which all clients of the group share.
   * @default false
   */
  readonly resourceControl?: boolean | undefined;
  /** Options of the region cache: TTLs and store probes. */
  readonly regionCache?: RegionCacheOptions | undefined;
  /** Options of store connections: pool size and batching. */
  readonly rpc?: Omit<StoreRpcOptions, 'channel' | 'addressMap'> | undefined;
  /** Options of the PD client: timeouts and timestamp batching. */
  readonly pdClient?:
    | Omit<PdClientOptions, 'endpoints' | 'tls' | 'channel' | 'startTimeoutMs' | 'addressMap'>
    | undefined;
}

/** `ConnectionOptions` with the defaults filled in. */
export interface ResolvedConnectionOptions extends ConnectionOptions {
  readonly timeoutMs: number;
  readonly startTimeoutMs: number;
  readonly attemptTimeoutMs: number;
  readonly versionCheckTimeoutMs: number;
  readonly maxBackoffMs: number;
  readonly backoffWeight: number;
  /** What a connection URL sets for raw clients. */
  readonly raw?: { readonly atomic?: boolean | undefined } | undefined;
}

const numbers = {
  timeoutMs: [30_000, 1],
  startTimeoutMs: [5000, 1],
  attemptTimeoutMs: [5000, 1],
  versionCheckTimeoutMs: [2000, 0],
  maxBackoffMs: [20_000, 1],
  backoffWeight: [2, 1],
} as const satisfies Record<string, readonly [byDefault: number, lowest: number]>;

const known = new Set([
  'pd',
  'apiVersion',
  'keyspace',
  'tls',
  'addressMap',
  'channel',
  'forwarding',
  'strictDeleteBounds',
  'requestSource',
  'zone',
  'resourceGroup',
  'resourceControl',
  'redactKeys',
  'regionCache',
  'rpc',
  'pdClient',
  ...Object.keys(numbers),
]);
const apiVersions: readonly unknown[] = ['v1', 'v1ttl', 'v2', undefined];
const redactModes: readonly unknown[] = ['off', 'on', 'marker', undefined];
export const callOptionNames = ['signal', 'timeoutMs'] as const;
/** The fields of `ConnectionDeps` that `createTikvClient` has too. */
export const sharedDepNames = {
  transport: true,
  clock: true,
  random: true,
  logger: true,
  interceptors: true,
  http: true,
} as const;

/** The names that a caller of `resolveConnectionOptions` accepts besides those of `ConnectionOptions`. */
interface OtherNames {
  readonly options: readonly string[];
  /** The fields of its second argument, for the error about one that is passed as an option. */
  readonly deps: Readonly<Record<string, true>>;
}

const tlsFields = new Set(['ca', 'cert', 'key', 'serverName', 'opensslOnly']);

/**
 * Validates all options, including nested ones, and fills in the defaults.
 * @throws ConfigError that names the option
 */
export function resolveConnectionOptions(
  given: ConnectionOptions | string | URL,
  others: OtherNames,
): ResolvedConnectionOptions {
  const options = expandConnectionUrl(given) as ConnectionOptions;
  if (typeof options !== 'object' || options === null || Array.isArray(options))
    throw new ConfigError('options', "must be an object, as { pd: '127.0.0.1:2379' }, or a tikv:// URL");
  checkConfigNames(options, new Set([...known, ...others.options]), { deps: others.deps });
  const resolved: Record<string, unknown> = { ...options };
  for (const [name, [byDefault, lowest]] of Object.entries(numbers)) {
    resolved[name] = resolveNumber(name, resolved[name], byDefault, lowest);
  }
  resolved['startTimeoutMs'] =
    options.startTimeoutMs ?? Math.min(numbers.startTimeoutMs[0], options.timeoutMs ?? Infinity);
  if (!apiVersions.includes(options.apiVersion)) throw new ConfigError('apiVersion', "must be 'v1', 'v1ttl' or 'v2'");
  checkKeyspace(options);
  for (const name of ['forwarding', 'resourceControl', 'strictDeleteBounds'] as const) {
    if (!['boolean', 'undefined'].includes(typeof options[name])) throw new ConfigError(name, 'must be a boolean');
  }
  for (const name of ['requestSource', 'resourceGroup', 'zone'] as const) {
    if (!['string', 'undefined'].includes(typeof options[name])) throw new ConfigError(name, 'must be a string');
  }
  if (!redactModes.includes(options.redactKeys)) throw new ConfigError('redactKeys', "must be 'off', 'on' or 'marker'");
  checkTls(options.tls);
  if (options.addressMap !== undefined) resolveAddressMap(options.addressMap, 'addressMap');
  rejectInside('channel', section(options, 'channel'), ['tls']);
  renamed('channel.', '', () => resolveChannelOptions(section(options, 'channel')));
  rejectInside('pdClient', section(options, 'pdClient'), [
    'endpoints',
    'tls',
    'channel',
    'startTimeoutMs',
    'addressMap',
  ]);
  renamed('pd', 'pd.endpoints', () => resolvePdClientOptions({ endpoints: options.pd }));
  renamed('pdClient', 'pd', () => resolvePdClientOptions({ ...section(options, 'pdClient'), endpoints: options.pd }));
  rejectInside('rpc', section(options, 'rpc'), ['channel', 'addressMap']);
  resolveStoreRpcOptions(section(options, 'rpc'));
  resolveRegionCacheOptions(section(options, 'regionCache'));
  return resolved as unknown as ResolvedConnectionOptions;
}

function checkKeyspace({ apiVersion, keyspace }: ConnectionOptions): void {
  if (keyspace !== undefined && (typeof keyspace !== 'string' || keyspace === '')) {
    throw new ConfigError('keyspace', 'must be a name');
  }
  if (keyspace !== undefined && apiVersion !== 'v2') throw new ConfigError('keyspace', "needs apiVersion 'v2'");
}

export function checkColumnFamily(apiVersion: ApiVersion | undefined, columnFamily: string | undefined): void {
  if (apiVersion === 'v2' && columnFamily !== undefined && columnFamily !== '') {
    throw new ConfigError('raw.columnFamily', 'cannot be used with API v2, which has no column families');
  }
}

/** Rejects fields of a nested section that must be set on the client itself. */
function rejectInside(name: string, part: object, fields: readonly string[]): void {
  for (const field of fields) {
    if (field in part) throw new ConfigError(`${name}.${field}`, 'is not an option here');
  }
}

/** Runs a component's option check, and replaces the prefix `its` with `prefix` in the field name of its errors. */
function renamed(prefix: string, its: string, check: () => unknown): void {
  try {
    check();
  } catch (error) {
    if (!(error instanceof ConfigError) || !error.field.startsWith(its)) throw error;
    const problem = error.message.slice(error.field.length + 2);
    throw new ConfigError(prefix + error.field.slice(its.length), problem, { cause: error });
  }
}

export function resolveNumber(name: string, given: unknown, byDefault: number, lowest: number): number {
  const value = given === undefined ? byDefault : given;
  if (typeof value !== 'number' || !Number.isFinite(value) || value < lowest) {
    throw new ConfigError(name, `must be a number of at least ${lowest}`);
  }
  return value;
}

/** Returns the nested options called `name`, or `{}` if they are absent. */
export function section<Options, Name extends keyof Options & string>(
  options: Options,
  name: Name,
): NonNullable<Options[Name]> | Record<never, never> {
  const value = options[name];
  if (value === undefined) return {};
  if (typeof value !== 'object' || value === null || Array.isArray(value))
    throw new ConfigError(name, 'must be an object');
  return value;
}

function checkTls(tls: unknown): void {
  if (tls === undefined) return;
  if (typeof tls !== 'object' || tls === null) throw new ConfigError('tls', 'must be an object');
  checkConfigNames(tls, tlsFields, { prefix: 'tls.' });
  for (const [name, value] of Object.entries(tls) as [string, unknown][]) {
    if (name === 'opensslOnly') {
      if (value !== undefined && typeof value !== 'boolean')
        throw new ConfigError('tls.opensslOnly', 'must be a boolean');
    } else if (value !== undefined && typeof value !== 'string' && !types.isUint8Array(value)) {
      throw new ConfigError(`tls.${name}`, 'must be PEM text');
    }
  }
  const { cert, key } = tls as ChannelTls;
  if ((cert === undefined) !== (key === undefined)) throw new ConfigError('tls', 'needs cert and key together');
}

/** The options that every connection to PD or a store shares. */
export function channelOptions({
  channel,
  tls,
  addressMap,
}: ConnectionOptions): Pick<StoreRpcOptions, 'channel' | 'addressMap'> {
  return { channel: tls === undefined ? { ...channel } : { ...channel, tls }, addressMap };
}
