import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';
import type { ChannelOptions, ChannelTls } from '@tikv-client/http2';
import { endpointsOf, parseEndpoint } from '@tikv-client/http2/building-blocks';

/** Options of `createEtcdClient`. */
export interface EtcdClientOptions {
  /**
   * The members of one cluster, in an array or a comma-separated string. Each is `host:port`, `http://host:port`,
   * `https://host:port`, `unix://PATH` or a `URL`. Credentials in an endpoint are rejected.
   */
  readonly endpoints: string | URL | readonly (string | URL)[];
  /** The user name, for a cluster with authentication. */
  readonly user?: string | undefined;
  /** The password of `user`. */
  readonly password?: string | undefined;
  /** An auth token that was obtained elsewhere, in place of `user` and `password`. The client cannot renew it. */
  readonly token?: string | undefined;
  /**
   * The milliseconds between reads of the member list. The client then also uses the client URLs that voting members advertise.
   * @default only `endpoints` are used
   */
  readonly autoSyncIntervalMs?: number | undefined;
  /** The TLS options of every connection, such as `{ ca, cert, key, serverName }`. @default plain text */
  readonly tls?: ChannelTls | undefined;
  /**
   * The default timeout of a call, in milliseconds. It does not limit how long `lock` and `campaign` wait.
   * @default 10,000
   */
  readonly timeoutMs?: number | undefined;
  /**
   * The milliseconds after which a read is hedged. A read whose response has not begun, or has stalled, for this long
   * or for half of its remaining time is also sent to the next member. The first response is used. Other idempotent
   * calls, such as revoking a lease, are hedged too. A `put`, `delete` or `txn` that writes is never hedged.
   * @default 2,000
   */
  readonly attemptTimeoutMs?: number | undefined;
  /**
   * The maximum memory of the buffered events of one watch, including object overhead. Further events are requested
   * again once the consumer has caught up.
   * @default 8 MiB
   */
  readonly watchBufferBytes?: number | undefined;
  /**
   * Whether a deletion rejects a range whose `end` is present but `undefined`. Otherwise it deletes all keys from `start`
   * on, with one deprecation warning.
   * @default false
   */
  readonly strictDeleteBounds?: boolean | undefined;
  /**
   * The keepalive settings and limits of every connection. etcd rejects pings that are less than 5 s apart.
   * @default a ping every 6 s, with a 2 s timeout
   */
  readonly channel?: ChannelOptions | undefined;
}

export interface EtcdClientSettings {
  readonly endpoints: readonly string[];
  readonly user?: string | undefined;
  readonly password?: string | undefined;
  readonly token?: string | undefined;
  /** Infinity turns the sync off. */
  readonly autoSyncIntervalMs: number;
  readonly timeoutMs: number;
  readonly attemptTimeoutMs: number;
  readonly watchBufferBytes: number;
  readonly strictDeleteBounds: boolean;
  readonly channel: ChannelOptions;
}

const numbers = {
  timeoutMs: 10_000,
  attemptTimeoutMs: 2_000,
  watchBufferBytes: 8 * 2 ** 20,
  autoSyncIntervalMs: Infinity,
} as const;
const known = new Set([
  ...Object.keys(numbers),
  'endpoints',
  'user',
  'password',
  'token',
  'tls',
  'channel',
  'strictDeleteBounds',
]);

/** The field names of `EtcdClientDeps`. */
export const depNames = { transport: true, clock: true, random: true, logger: true } as const;

/**
 * The default keepalive, which determines when a silent connection and its calls fail. etcd rejects pings that are less
 * than 5 s apart.
 */
const keepalive = { keepaliveTimeMs: 6_000, keepaliveTimeoutMs: 2_000 } as const;

/** The milliseconds to wait for a connection to one member before trying the next. It doubles in each round. */
export const connectTimeoutMs = 300;

/** Applies the defaults and normalises the endpoints. Throws a `ConfigError` that names the invalid field. */
export function resolveEtcdClientOptions(options: EtcdClientOptions): EtcdClientSettings {
  if (typeof options !== 'object' || options === null) {
    throw new ConfigError('options', `must be an object with endpoints, got ${describeValue(options)}`);
  }
  checkConfigNames(options, known, { deps: depNames });
  const { tls, channel, user, password, token, strictDeleteBounds = false } = options;
  if (typeof strictDeleteBounds !== 'boolean') {
    throw new ConfigError('strictDeleteBounds', `must be a boolean, got ${describeValue(strictDeleteBounds)}`);
  }
  const named = endpointsOf(options.endpoints);
  if (named.length === 0) {
    throw new ConfigError('endpoints', "must name at least one member of etcd: 'host:2379'");
  }
  const secure = named.some((endpoint) => String(endpoint).startsWith('https:'));
  const resolvedTls = tls === undefined && secure ? {} : tls;
  for (const [field, value] of Object.entries({ user, password })) {
    if (value !== undefined && typeof value !== 'string') throw new ConfigError(field, 'must be a string');
  }
  if (password !== undefined && user === undefined) throw new ConfigError('user', 'must be given with a password');
  if (token !== undefined && (typeof token !== 'string' || !/^[!-~]+$/.test(token))) {
    throw new ConfigError('token', 'must be a string of printable ASCII characters, without spaces or line breaks');
  }
  if (token !== undefined && user !== undefined) throw new ConfigError('token', 'cannot be combined with user');
  return {
    autoSyncIntervalMs: positive(options, 'autoSyncIntervalMs'),
    timeoutMs: positive(options, 'timeoutMs'),
    attemptTimeoutMs: positive(options, 'attemptTimeoutMs'),
    watchBufferBytes: positive(options, 'watchBufferBytes'),
    endpoints: [...new Set(named.map((endpoint, i) => parseEndpoint(endpoint, `endpoints[${i}]`)))],
    channel: { ...keepalive, ...channel, ...(resolvedTls && { tls: resolvedTls }) },
    strictDeleteBounds,
    user,
    password,
    token,
  };
}

function positive(options: EtcdClientOptions, field: keyof typeof numbers): number {
  const value = options[field] ?? numbers[field];
  if (typeof value === 'number' && value > 0) return value;
  throw new ConfigError(field, `must be a number above 0, got ${describeValue(value)}`);
}
