import { ConfigError } from '@tikv-client/etcd-client';
import type { EtcdClientOptions } from '@tikv-client/etcd-client';
import type { IOptions } from './options.js';
import { concernsLogin, concernsTls } from './unsupported-options.js';
import type { UnsupportedOptions } from './unsupported-options.js';

type Channel = NonNullable<EtcdClientOptions['channel']>;

type Environment = Readonly<Record<string, string | undefined>>;

const maxInt32 = 2 ** 31 - 1;

/** Converts `etcd3`'s options to those of `etcd-client`. Throws a `ConfigError` for one that must not be ignored. */
export function toClientOptions(
  options: Partial<IOptions>,
  unsupported: UnsupportedOptions,
  env: Environment,
): EtcdClientOptions {
  const { hosts = '127.0.0.1:2379', credentials, auth, grpcOptions, dialTimeout, ...rest } = options;
  // Applications pass their whole configuration, with the fields from which they have built the real options.
  const isRedundant = (name: string): boolean =>
    Boolean(
      (credentials && concernsTls.test(name)) ||
      (auth && concernsLogin.test(name)) ||
      (options.hosts && name === 'host'),
    );
  unsupported.check({ ...rest, defaultCallOptions: undefined, faultHandling: undefined }, '', isRedundant);
  const list = typeof hosts === 'string' ? [hosts] : hosts;
  if (!Array.isArray(list) || list.length === 0 || list.some((host) => typeof host !== 'string')) {
    throw new ConfigError('hosts', "must be 'host:port', or an array with at least one such string");
  }
  const { serverName, ...channel } = channelOf(grpcOptions ?? {}, unsupported);
  const tls = tlsOf(credentials, list, unsupported);
  if (tls === undefined && serverName !== undefined) {
    throw new ConfigError('grpcOptions.grpc.ssl_target_name_override', 'needs credentials or https:// hosts');
  }
  if (tls !== undefined && tls.ca === undefined && env['GRPC_DEFAULT_SSL_ROOTS_FILE_PATH']) {
    throw new ConfigError(
      'credentials.rootCertificate',
      'must be given, because GRPC_DEFAULT_SSL_ROOTS_FILE_PATH is set and is not supported',
    );
  }
  const endpoints = list.flatMap(endpointsOf);
  const proxy = proxyVariable(endpoints, { ...grpcOptions }, env);
  if (proxy !== undefined) unsupported.ignore(`the environment variable ${proxy}, and connects without a proxy`);
  return {
    endpoints,
    tls: tls && { ...tls, serverName, ciphers: env['GRPC_SSL_CIPHER_SUITES'] || undefined },
    channel: {
      ...channel,
      allowExitOnIdle: true,
      ...(dialTimeout ? { connectTimeoutMs: clamp(dialTimeout, 1, 600_000) } : {}),
    },
    ...userOf(auth, unsupported),
  };
}

/** Returns the addresses in one of gRPC's target names. As in gRPC, the port defaults to 443. */
function endpointsOf(host: string): string[] {
  if (host.startsWith('unix:')) return [host];
  const addresses = host
    .split(',')
    .map((one) => one.trim().replace(/^(?:https?:\/\/|(?:dns|ipv[46]):(?!\d+$)(?:\/\/\/)?)/, ''));
  return addresses.map((address) => (/:\d+\/?$/.test(address) ? address : `${address}:443`));
}

/** Returns the name of the environment variable that would make grpc-js use a proxy. Its value may hold a password. */
function proxyVariable(
  endpoints: readonly string[],
  grpcOptions: Readonly<Record<string, unknown>>,
  env: Environment,
): string | undefined {
  const exempt = (env['no_grpc_proxy'] || env['no_proxy'] || undefined)?.split(',') ?? [];
  const isDirect = (endpoint: string): boolean =>
    endpoint.startsWith('unix:') || exempt.some((suffix) => endpoint.replace(/:\d+\/?$/, '').endsWith(suffix));
  if (grpcOptions['grpc.enable_http_proxy'] === 0 || endpoints.every(isDirect)) return undefined;
  return ['grpc_proxy', 'https_proxy', 'http_proxy'].find((name) => env[name]);
}

function tlsOf(
  credentials: IOptions['credentials'],
  hosts: readonly string[],
  unsupported: UnsupportedOptions,
): EtcdClientOptions['tls'] {
  if (credentials) {
    const { rootCertificate, privateKey, certChain, ...rest } = credentials;
    unsupported.check(rest, 'credentials.');
    return { ca: rootCertificate ?? undefined, key: privateKey ?? undefined, cert: certChain ?? undefined };
  }
  const isSecure = hosts.flatMap((host) => host.split(',')).map((host) => host.trim().startsWith('https:'));
  if (!isSecure.includes(true)) return undefined;
  if (isSecure.includes(false)) throw new ConfigError('hosts', 'must not be a mix of secure and insecure hosts');
  return {};
}

function userOf(auth: IOptions['auth'], unsupported: UnsupportedOptions): Pick<EtcdClientOptions, 'user' | 'password'> {
  if (!auth) return {};
  const { username, password, callOptions: _callOptions, ...rest } = auth;
  unsupported.check(rest, 'auth.');
  if (typeof username !== 'string') throw new ConfigError('auth.username', 'must be a string');
  return { user: username, password };
}

function channelOf(grpcOptions: object, unsupported: UnsupportedOptions): Channel & { serverName?: string } {
  const channel: { -readonly [Name in keyof Channel]: Channel[Name] } & { serverName?: string } = {};
  for (const [name, value] of Object.entries(grpcOptions) as [string, unknown][]) {
    if (value === undefined || value === null) continue;
    if (name === 'grpc.ssl_target_name_override') channel.serverName = value as string;
    else if (name === 'grpc.default_authority') channel.authority = value as string;
    // etcd closes a connection whose pings are less than 5 s apart.
    else if (name === 'grpc.keepalive_time_ms') channel.keepaliveTimeMs = clamp(value, 6_000, 86_400_000);
    else if (name === 'grpc.keepalive_timeout_ms') channel.keepaliveTimeoutMs = clamp(value, 10, 600_000);
    else if (name === 'grpc.client_idle_timeout_ms') channel.idleTimeoutMs = clamp(value, 10, maxInt32);
    else if (name === 'grpc.max_receive_message_length') channel.maxReceiveBytes = clamp(value, 1, maxInt32);
    else if (name !== 'grpc.enable_http_proxy') unsupported.check({ [name]: value }, 'grpcOptions.');
  }
  return channel;
}

/** Limits a number to the range that the client accepts. gRPC uses -1 for "unlimited". */
function clamp(value: unknown, min: number, max: number): number {
  return value === -1 ? max : Math.min(max, Math.max(min, Math.round(Number(value))));
}
