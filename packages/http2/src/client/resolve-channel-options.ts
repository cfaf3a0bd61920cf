import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';
import { hostOfAuthority } from '../protocol/address.js';
import { within } from '../protocol/option-bounds.js';
import type { ChannelOptions } from './channel.js';

/** {@link ChannelOptions} after validation, with defaults filled in. */
export interface ResolvedChannelOptions {
  /** The TLS options, or `undefined` for plain text. */
  readonly tls: ChannelOptions['tls'];
  /** The `:authority` of every request, if it was set. */
  readonly authority?: string | undefined;
  /** The timeout of one connection attempt, in milliseconds. */
  readonly connectTimeoutMs: number;
  /** The interval between keepalive pings, in milliseconds. */
  readonly keepaliveTimeMs: number;
  /** The time to wait after a keepalive ping, in milliseconds. */
  readonly keepaliveTimeoutMs: number;
  /** The time without a call after which the connection is closed, in milliseconds. */
  readonly idleTimeoutMs: number;
  /** Whether the process may exit while the connection has no call. */
  readonly allowExitOnIdle?: boolean | undefined;
  /** The maximum size of a received message, in bytes. */
  readonly maxReceiveBytes: number;
  /** The HTTP/2 flow-control window, in bytes. */
  readonly windowBytes: number;
  /** The compression of requests, if any. */
  readonly compression: 'gzip' | undefined;
}

/** @deprecated Use {@link ResolvedChannelOptions}. */
export type SettledChannelOptions = ResolvedChannelOptions;

const mebibyte = 1024 * 1024;

const names = new Set([
  'tls',
  'authority',
  'connectTimeoutMs',
  'keepaliveTimeMs',
  'keepaliveTimeoutMs',
  'idleTimeoutMs',
  'allowExitOnIdle',
  'maxReceiveBytes',
  'windowBytes',
  'compression',
]);
const tlsNames = new Set([
  'ca',
  'cert',
  'key',
  'serverName',
  'checkServer',
  'rejectUnauthorized',
  'minVersion',
  'maxVersion',
  'ciphers',
  'opensslOnly',
]);

/**
 * Validates channel options and fills in the defaults. Throws a `ConfigError` that names an unknown or invalid option.
 */
export function resolveChannelOptions(options: ChannelOptions): ResolvedChannelOptions {
  rejectUnknown(options, names, '');
  if (options.tls !== undefined) rejectUnknown(options.tls, tlsNames, 'tls.');
  const { allowExitOnIdle, authority, compression } = options;
  if (allowExitOnIdle !== undefined && typeof allowExitOnIdle !== 'boolean') {
    throw new ConfigError('allowExitOnIdle', `must be a boolean, got ${describeValue(allowExitOnIdle)}`);
  }
  if (compression !== undefined && compression !== 'gzip') {
    throw new ConfigError('compression', `must be 'gzip' or omitted, got ${describeValue(compression)}`);
  }
  if (authority !== undefined && (typeof authority !== 'string' || hostOfAuthority(authority) === undefined)) {
    throw new ConfigError('authority', `must be host or host:port, got ${describeValue(authority)}`);
  }
  return {
    tls: options.tls,
    authority,
    connectTimeoutMs: within('connectTimeoutMs', options.connectTimeoutMs ?? 5_000, 1, 600_000),
    keepaliveTimeMs: within('keepaliveTimeMs', options.keepaliveTimeMs ?? 10_000, 100, 86_400_000),
    keepaliveTimeoutMs: within('keepaliveTimeoutMs', options.keepaliveTimeoutMs ?? 3_000, 10, 600_000),
    idleTimeoutMs: within('idleTimeoutMs', options.idleTimeoutMs ?? 1_800_000, 10, 2 ** 31 - 1),
    allowExitOnIdle,
    maxReceiveBytes: within('maxReceiveBytes', options.maxReceiveBytes ?? 256 * mebibyte, 1, 2 ** 31 - 1),
    windowBytes: within('windowBytes', options.windowBytes ?? 16 * mebibyte, 65_535, 2 ** 31 - 1),
    compression,
  };
}

/** @deprecated Use {@link resolveChannelOptions}. */
export function settleChannelOptions(options: ChannelOptions): ResolvedChannelOptions {
  return resolveChannelOptions(options);
}

/** Returns the host that the server's certificate must name, unless `tls.serverName` is set. */
export function verifiedHost({ authority }: ResolvedChannelOptions, dialedHost: string): string {
  return (authority === undefined ? undefined : hostOfAuthority(authority)) ?? dialedHost;
}

function rejectUnknown(options: object, known: ReadonlySet<string>, prefix: string): void {
  if (typeof options !== 'object' || options === null)
    throw new ConfigError(prefix.replace(/\.$/, '') || 'channel', 'must be an object');
  checkConfigNames(options, known, { prefix });
}
