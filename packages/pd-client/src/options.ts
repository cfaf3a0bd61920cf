import { ConfigError, describeValue } from '@tikv-client/errors';
import { endpointsOf, parseEndpoint, resolveAddressMap } from '@tikv-client/transport';
import type { AddressMap, AddressMapper, ChannelOptions, ChannelTls } from '@tikv-client/transport';
import type { BreakerSettings, RegionBreakerOptions } from './region-breaker.js';
import { resolveBreaker } from './region-breaker.js';

/** Settings of `createPdClient`. */
export interface PdClientOptions {
  /**
   * `host:port` or `http(s)://host:port` of one or more members of one cluster; the others are found. A list, or one text with
   * commas between them.
   */
  readonly endpoints: string | readonly string[];
  /** Authorities, certificate and key; left out: plain text connections. */
  readonly tls?: ChannelTls | undefined;
  /**
   * Maps the addresses of members, `endpoints` included, to reachable ones. Only the TCP destination changes: `members()`, forwarding
   * headers, `:authority` and the name that TLS verifies remain as advertised. @default no mapping
   */
  readonly addressMap?: AddressMap | undefined;
  /** Time for a call that brings no deadline of its own, and for `createPdClient`, in milliseconds. @default 15,000 */
  readonly timeoutMs?: number | undefined;
  /**
   * How long `createPdClient` tries while no member answers at all, in milliseconds; a `timeoutMs` or `deadline` of its call goes
   * before. A program that starts before its cluster needs more. @default 5,000
   */
  readonly startTimeoutMs?: number | undefined;
  /** Time for one attempt of a call at one member, in milliseconds; the call goes on with the next. @default 3,000 */
  readonly attemptTimeoutMs?: number | undefined;
  /** Time for one member to answer GetMembers, in milliseconds. @default 1,000 */
  readonly memberTimeoutMs?: number | undefined;
  /** Members are asked for anew so often, in milliseconds, and whenever the leader fails. @default 60,000 */
  readonly memberRefreshMs?: number | undefined;
  /** Least time between two rounds of GetMembers, in milliseconds, however many calls fail. @default 100 */
  readonly memberRefreshPauseMs?: number | undefined;
  /** Most timestamps in one request to PD, 1 to 131,072. @default 10,000 */
  readonly maxTsoBatchSize?: number | undefined;
  /** Most TSO requests without an answer, 1 to 1,024. @default 64 */
  readonly maxTsoBatchesInFlight?: number | undefined;
  /** Most `getTimestamp(s)` calls that wait, 1 to 1,000,000; more are refused with `PdError`. @default 100,000 */
  readonly maxTsoQueue?: number | undefined;
  /** Streams that timestamps are asked for over at a time, 1 to 16: more where the way to PD is long. @default 1 */
  readonly tsoStreams?: number | undefined;
  /** Timestamps are asked for through followers, too, which ask the leader for many clients at once. @default false */
  readonly tsoFollowers?: boolean | undefined;
  /** `RequestHeader.caller_component`. @default 'tikv-client' */
  readonly callerComponent?: string | undefined;
  /**
   * Questions about regions go to followers, too, which takes load off the leader; what one of them does not know, or not yet, the
   * leader is asked. @default false
   */
  readonly followerReads?: boolean | undefined;
  /** While the leader cannot be reached, followers pass calls on to it. @default false */
  readonly forwarding?: boolean | undefined;
  /**
   * Holds questions about regions back while too many of them fail, and asks again after a pause: thousands of clients that all ask
   * keep an overloaded PD down. Calls wait meanwhile, within their deadlines. @default never
   */
  readonly regionBreaker?: RegionBreakerOptions | undefined;
  /** Keepalive and limits of every connection. */
  readonly channel?: ChannelOptions | undefined;
}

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
  for (const field of Object.keys(options)) {
    if (!known.has(field)) throw ConfigError.unknown(`pd.${field}`, known);
  }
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
