import { ConfigError, OptionWarnings, checkConfigNames, describeValue } from '@tikv-client/errors';
import { parseAddress, socketPath } from '../protocol/address.js';
import type { HostPort } from '../protocol/address.js';
import type { ServerOptions, ServerTls } from './server.js';
import { within } from '../protocol/option-bounds.js';

/** {@link ServerOptions} after validation, with defaults filled in. */
export interface ResolvedServerOptions {
  /** The host and port, or the path of a Unix socket. */
  readonly address: HostPort | string;
  /** The TLS options, or `undefined` for plain text. */
  readonly tls: ServerTls | undefined;
  /** The maximum size of a received message, in bytes. */
  readonly maxReceiveBytes: number;
  /** The maximum size of an HTTP request body, in bytes. */
  readonly maxHttpBodyBytes: number;
  /** The timeout of a new connection's handshake, in milliseconds. */
  readonly handshakeTimeoutMs: number;
  /** The interval between keepalive pings, in milliseconds. */
  readonly keepaliveTimeMs: number;
  /** The time to wait after a keepalive ping, in milliseconds. */
  readonly keepaliveTimeoutMs: number;
  /** The maximum number of open connections. */
  readonly maxConnections: number;
  /** Whether the port may be shared with other listeners. */
  readonly reusePort: boolean;
  /** The maximum number of concurrent calls per connection. */
  readonly maxConcurrentStreams: number;
  /** The HTTP/2 flow-control window, in bytes. */
  readonly windowBytes: number;
  /** See {@link ServerOptions.deferBdpPingAcks}. */
  readonly deferBdpPingAcks?: boolean | undefined;
  /** The promise that delays serving gRPC, if any. It never rejects. */
  readonly grpcFrom: Promise<void> | undefined;
}

/** @deprecated Use {@link ResolvedServerOptions}. */
export type SettledServerOptions = ResolvedServerOptions;

const mebibyte = 1024 * 1024;

const known = {
  address: true,
  tls: true,
  maxReceiveBytes: true,
  maxHttpBodyBytes: true,
  handshakeTimeoutMs: true,
  keepaliveTimeMs: true,
  keepaliveTimeoutMs: true,
  maxConnections: true,
  reusePort: true,
  maxConcurrentStreams: true,
  windowBytes: true,
  deferBdpPingAcks: true,
  grpcFrom: true,
} satisfies Record<keyof ServerOptions, true>;

const tlsNames = {
  cert: true,
  key: true,
  clientCa: true,
  checkClient: true,
  onRejected: true,
  alsoPlain: true,
  minVersion: true,
  maxVersion: true,
  ciphers: true,
  opensslOnly: true,
} satisfies Record<keyof ServerTls, true>;

function checkTlsNames(tls: ServerTls): void {
  // Ignoring a misspelt `clientCa`, or Node's `requestCert`, would admit clients that have no certificate.
  const misspelt = Object.keys(tls).find(
    (name) => name !== 'clientCa' && /^(?:client.?ca|requestCert$)/i.test(name) && Boolean(Reflect.get(tls, name)),
  );
  if (misspelt !== undefined && tls.clientCa === undefined) {
    throw ConfigError.unknown(`tls.${misspelt}`, Object.keys(tlsNames));
  }
  new OptionWarnings('A server', 'TIKV_UNKNOWN_OPTION').check('tls', tls, tlsNames);
}

/**
 * Validates server options and fills in the defaults. Throws a `ConfigError` that names an unknown or invalid option.
 */
export function resolveServerOptions(options: ServerOptions): ResolvedServerOptions {
  const given: unknown = options;
  if (typeof given !== 'object' || given === null) {
    throw new ConfigError('options', `must be an object with an address, got ${describeValue(given)}`);
  }
  checkConfigNames(given, known);
  if (options.tls) checkTlsNames(options.tls);
  const address = socketPath(options.address) ?? parseAddress(options.address);
  if (address === undefined)
    throw new ConfigError('address', `must be host:port or unix:PATH, got ${describeValue(options.address)}`);
  return {
    address,
    tls: options.tls,
    maxReceiveBytes: within('maxReceiveBytes', options.maxReceiveBytes ?? 256 * mebibyte, 1, 2 ** 31 - 1),
    maxHttpBodyBytes: within('maxHttpBodyBytes', options.maxHttpBodyBytes ?? 16 * mebibyte, 0, 2 ** 31 - 1),
    handshakeTimeoutMs: within('handshakeTimeoutMs', options.handshakeTimeoutMs ?? 10_000, 10, 600_000),
    keepaliveTimeMs: within('keepaliveTimeMs', options.keepaliveTimeMs ?? 10_000, 10, 86_400_000),
    keepaliveTimeoutMs: within('keepaliveTimeoutMs', options.keepaliveTimeoutMs ?? 10_000, 10, 600_000),
    maxConnections: within('maxConnections', options.maxConnections ?? 2 ** 31 - 1, 1, 2 ** 31 - 1),
    reusePort: options.reusePort ?? false,
    maxConcurrentStreams: within('maxConcurrentStreams', options.maxConcurrentStreams ?? 10_000, 1, 2 ** 31 - 1),
    windowBytes: within('windowBytes', options.windowBytes ?? 16 * mebibyte, 65_535, 2 ** 31 - 1),
    deferBdpPingAcks: options.deferBdpPingAcks ?? false,
    // A rejection ends the delay too. Reporting the error is left to the caller.
    grpcFrom: options.grpcFrom?.catch(() => undefined),
  };
}
