import { ConfigError, describeValue } from '@tikv-client/errors';
import type { ChannelOptions, ChannelTls } from '@tikv-client/transport';
import { endpointsOf, parseEndpoint } from '@tikv-client/transport';

/** Settings of `createEtcdClient`. */
export interface EtcdClientOptions {
  /** `host:port` or `http(s)://host:port` of members of one cluster: a list, or one text with commas. */
  readonly endpoints: string | URL | readonly (string | URL)[];
  /** Name of the user, on a cluster with authentication. */
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly tls?: ChannelTls | undefined;
  /** Time for a call that brings no `timeoutMs` of its own, in milliseconds. @default 10,000 */
  readonly timeoutMs?: number | undefined;
  /**
   * A read whose response has not begun, or has stalled, for this many milliseconds or for half of its remaining time is also sent
   * to the next member. The first response counts. Writes are never sent twice. @default 2,000
   */
  readonly attemptTimeoutMs?: number | undefined;
  /**
   * Memory for the events that wait for the consumer of one watch, including the objects that hold them. Further events are requested
   * again when there is room.
   * @default 8 MiB
   */
  readonly watchBufferBytes?: number | undefined;
  /** Keepalive and limits of every connection. */
  readonly channel?: ChannelOptions | undefined;
}

export interface EtcdClientSettings {
  readonly endpoints: readonly string[];
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly timeoutMs: number;
  readonly attemptTimeoutMs: number;
  readonly watchBufferBytes: number;
  readonly channel: ChannelOptions;
}

const numbers = { timeoutMs: 10_000, attemptTimeoutMs: 2_000, watchBufferBytes: 8 * 2 ** 20 } as const;
const known = new Set([...Object.keys(numbers), 'endpoints', 'user', 'password', 'tls', 'channel']);

/** What the second argument of `createEtcdClient` has. */
export const depNames = { transport: true, clock: true, random: true, logger: true } as const;

/**
 * For how long a member may be silent before it is given up with all that waits there, in milliseconds: etcd refuses pings that come more
 * often than every 5 s.
 */
const keepalive = { keepaliveTimeMs: 6_000, keepaliveTimeoutMs: 2_000 } as const;

/** How long a connection to one member is waited for before the next one is tried; twice as long in each further round. Milliseconds. */
export const connectPatienceMs = 300;

/** Fills in the defaults and normalises the endpoints. Throws `ConfigError` that names the field. */
export function resolveEtcdClientOptions(options: EtcdClientOptions): EtcdClientSettings {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigError('options', `must be an object with endpoints, got ${describeValue(options)}`);
  }
  for (const field of Object.keys(options)) {
    if (!known.has(field)) throw ConfigError.unknown(field, known, depNames);
  }
  const { tls, channel, user, password } = options;
  const named = endpointsOf(options.endpoints);
  if (named.length === 0) {
    throw new ConfigError('endpoints', "must name at least one member of etcd: 'host:2379'");
  }
  const secure = named.some((endpoint) => String(endpoint).startsWith('https:'));
  const settled = tls === undefined && secure ? {} : tls;
  for (const [field, value] of Object.entries({ user, password })) {
    if (value !== undefined && typeof value !== 'string') throw new ConfigError(field, 'must be a string');
  }
  if (password !== undefined && user === undefined) throw new ConfigError('user', 'must be given with a password');
  return {
    timeoutMs: positive(options, 'timeoutMs'),
    attemptTimeoutMs: positive(options, 'attemptTimeoutMs'),
    watchBufferBytes: positive(options, 'watchBufferBytes'),
    endpoints: [...new Set(named.map((endpoint, i) => parseEndpoint(endpoint, `endpoints[${i}]`)))],
    channel: { ...keepalive, ...channel, ...(settled && { tls: settled }) },
    user,
    password,
  };
}

function positive(options: EtcdClientOptions, field: keyof typeof numbers): number {
  const value = options[field] ?? numbers[field];
  if (typeof value === 'number' && value > 0) return value;
  throw new ConfigError(field, `must be a number above 0, got ${describeValue(value)}`);
}
