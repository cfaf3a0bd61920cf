import { ConfigError, describeValue } from '@tikv-client/errors';
import { hostOfAuthority } from '../protocol/address.js';
import { within } from '../protocol/option-bounds.js';
import type { ChannelOptions } from './channel.js';

export interface SettledChannelOptions {
  readonly tls: ChannelOptions['tls'];
  readonly authority?: string | undefined;
  readonly connectTimeoutMs: number;
  readonly keepaliveTimeMs: number;
  readonly keepaliveTimeoutMs: number;
  readonly idleTimeoutMs: number;
  readonly maxReceiveBytes: number;
  readonly windowBytes: number;
  readonly compression: 'gzip' | undefined;
}

const mebibyte = 1024 * 1024;

const names = new Set([
  'tls',
  'authority',
  'connectTimeoutMs',
  'keepaliveTimeMs',
  'keepaliveTimeoutMs',
  'idleTimeoutMs',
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
]);

/** Fills in the defaults. What is unknown or out of bounds is a `ConfigError` that names it. */
export function settleChannelOptions(options: ChannelOptions): SettledChannelOptions {
  refuseUnknown(options, names, '');
  if (options.tls !== undefined) refuseUnknown(options.tls, tlsNames, 'tls.');
  const { authority, compression } = options;
  if (compression !== undefined && compression !== 'gzip') {
    throw new ConfigError('compression', `must be 'gzip' or left out, got ${describeValue(compression)}`);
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
    maxReceiveBytes: within('maxReceiveBytes', options.maxReceiveBytes ?? 256 * mebibyte, 1, 2 ** 31 - 1),
    windowBytes: within('windowBytes', options.windowBytes ?? 16 * mebibyte, 65_535, 2 ** 31 - 1),
    compression,
  };
}

/** The host that the server's certificate must name unless `tls.serverName` is set. */
export function verifiedHost({ authority }: SettledChannelOptions, dialedHost: string): string {
  return (authority === undefined ? undefined : hostOfAuthority(authority)) ?? dialedHost;
}

function refuseUnknown(options: object, known: ReadonlySet<string>, prefix: string): void {
  if (typeof options !== 'object' || options === null)
    throw new ConfigError(prefix.replace(/\.$/, '') || 'channel', 'must be an object');
  for (const name of Object.keys(options)) {
    if (!known.has(name)) throw ConfigError.unknown(`${prefix}${name}`, known);
  }
}
