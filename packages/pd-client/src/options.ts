import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';
import { endpointsOf, parseEndpoint, resolveAddressMap } from '@tikv-client/transport';
import type { AddressMap, AddressMapper, ChannelOptions, ChannelTls } from '@tikv-client/transport';
import type { BreakerSettings, RegionBreakerOptions } from './region-breaker.js';
import { resolveBreaker } from './region-breaker.js';

/** Options of `createPdClient`. Times are in milliseconds. */
export interface PdClientOptions {
  /**
   * One or more members of a cluster, as `host:port` or `http(s)://host:port`, in an array or a comma-separated string.
   * The other members are discovered.
   */
  readonly endpoints: string | readonly string[];
  /** CA certificates, client certificate and key. @default plain text */
  readonly tls?: ChannelTls | undefined;
  /**
   * Maps the addresses of members, `endpoints` included, to reachable ones. Only the TCP destination changes:
   * `members()`, forwarding headers, `:authority` and the name that TLS verifies remain as advertised.
   * @default no mapping
   */
  readonly addressMap?: AddressMap | undefined;
  /** Default deadline of a PD call, and of connecting unless `startTimeoutMs` is longer. At least 1. @default 15,000 */
  readonly timeoutMs?: number | undefined;
  /**
   * How long `createPdClient` tries while no member responds. A `timeoutMs` of that call overrides it, and a `deadline`
   * can shorten it. Raise it for a program that starts before its cluster.
   * @default 5,000, or `timeoutMs` if that is less
   */
  readonly startTimeoutMs?: number | undefined;
  /** Timeout of one attempt at one member, and of silence on a timestamp stream. 1 to 600,000. @default 3,000 */
  readonly attemptTimeoutMs?: number | undefined;
  /** Timeout of one `GetMembers`. 1 to 600,000. @default 1,000 */
  readonly memberTimeoutMs?: number | undefined;
  /** Interval of the periodic member refresh, which also runs when the leader fails. At least 100. @default 60,000 */
  readonly memberRefreshMs?: number | undefined;
  /** Shortest interval between member refreshes. 1 to 60,000. @default 100 */
  readonly memberRefreshPauseMs?: number | undefined;
  /** Timestamps per request. 1 to 131,072. @default 10,000 */
  readonly maxTsoBatchSize?: number | undefined;
  /** Maximum timestamp requests in flight, per stream. 1 to 1,024. @default 64 */
  readonly maxTsoBatchesInFlight?: number | undefined;
  /**
   * Maximum calls waiting for a timestamp, per stream. Further calls fail with `PdError`. 1 to 1,000,000.
   * @default 100,000
   */
  readonly maxTsoQueue?: number | undefined;
  /** Concurrent timestamp streams. More help when the round trip to PD is long. 1 to 16. @default 1 */
  readonly tsoStreams?: number | undefined;
  /** Also requests timestamps through followers, which batch the requests of many clients. @default false */
  readonly tsoFollowers?: boolean | undefined;
  /** Sent as `caller_component` in each request header. @default 'tikv-client' */
  readonly callerComponent?: string | undefined;
  /** Also sends region lookups to followers, falling back to the leader. @default false */
  readonly followerReads?: boolean | undefined;
  /** Sends calls through a follower while the leader is unreachable. @default false */
  readonly forwarding?: boolean | undefined;
  /**
   * A circuit breaker for region lookups, which keeps thousands of clients from prolonging an overload of PD. While the
   * breaker is open, lookups wait within their deadlines.
   * @default off
   */
  readonly regionBreaker?: RegionBreakerOptions | undefined;
  /** Keepalive and limits of every connection. */
  readonly channel?: ChannelOptions | undefined;
}

/** `PdClientOptions` with the defaults filled in and the endpoints normalised. */
export type PdClientSettings = Omit<
  { readonly [K in keyof PdClientOptions]-?: Exclude<PdClientOptions[K], undefined> },
  'tls' | 'endpoints' | 'regionBreaker' | 'addressMap'
> & {
  readonly endpoints: readonly string[];
  readonly regionBreaker: BreakerSettings | undefined;
  readonly addressMap?: AddressMapper | undefined;
};

const defaults = {
  timeoutMs: 15_000,
  startTimeoutMs: 5_000,
  attemptTimeoutMs: 3_000,
  memberTimeoutMs: 1_000,
  memberRefreshMs: 60_000,
  memberRefreshPauseMs: 100,
  maxTsoBatchSize: 10_000,
  maxTsoBatchesInFlight: 64,
  maxTsoQueue: 100_000,
  tsoStreams: 1,
  tsoFollowers: false,
  callerComponent: 'tikv-client',
  followerReads: false,
  forwarding: false,
};

const bounds: ReadonlyArray<readonly [field: keyof typeof defaults, from: number, to: number]> = [
  ['timeoutMs', 1, Number.MAX_SAFE_INTEGER],
  ['startTimeoutMs', 1, Number.MAX_SAFE_INTEGER],
  ['attemptTimeoutMs', 1, 600_000],
  ['memberTimeoutMs', 1, 600_000],
  ['memberRefreshMs', 100, Number.MAX_SAFE_INTEGER],
  ['memberRefreshPauseMs', 1, 60_000],
  ['maxTsoBatchSize', 1, 131_072],
  ['maxTsoBatchesInFlight', 1, 1_024],
  ['maxTsoQueue', 1, 1_000_000],
  ['tsoStreams', 1, 16],
];

const known = new Set([...Object.keys(defaults), 'endpoints', 'tls', 'channel', 'regionBreaker', 'addressMap']);

/** Fills in the defaults and normalises the endpoints. Throws `ConfigError` that names the field. */
export function resolvePdClientOptions(options: PdClientOptions): PdClientSettings {
  checkConfigNames(options, known, { prefix: 'pd.' });
  const { tls, channel, regionBreaker, addressMap } = options;
  const endpoints = endpointsOf(options.endpoints);
  if (endpoints.length === 0) {
    throw new ConfigError('pd.endpoints', "must name at least one member of PD, as '127.0.0.1:2379'");
  }
  const values: Record<string, unknown> = { ...defaults };
  for (const field of Object.keys(defaults)) {
    const value = options[field as keyof typeof defaults];
    if (value !== undefined) values[field] = value;
  }
  for (const [field, from, to] of bounds) {
    const value = values[field];
    if (typeof value !== 'number' || !Number.isFinite(value) || value < from || value > to) {
      throw new ConfigError(`pd.${field}`, `must be a number from ${from} to ${to}, got ${describeValue(value)}`);
    }
  }
  if (typeof values['callerComponent'] !== 'string') throw new ConfigError('pd.callerComponent', 'must be a string');
  for (const field of ['followerReads', 'forwarding', 'tsoFollowers']) {
    if (typeof values[field] !== 'boolean') throw new ConfigError(`pd.${field}`, 'must be a boolean');
  }
  const addresses = endpoints.map((endpoint, i) => parseEndpoint(endpoint, `pd.endpoints[${i}]`));
  return {
    ...(values as typeof defaults),
    endpoints: [...new Set(addresses)],
    regionBreaker: regionBreaker === undefined ? undefined : resolveBreaker('pd.regionBreaker', regionBreaker),
    addressMap: addressMap === undefined ? undefined : resolveAddressMap(addressMap, 'pd.addressMap'),
    channel: tls === undefined ? (channel ?? {}) : { ...channel, tls },
  };
}
