import { isIP } from 'node:net';
import { checkDeps, ConfigError, describeValue } from '@tikv-client/errors';
import { silentLogger, systemClock } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import { parseAddress, socketPath } from '../protocol/address.js';
import type {
  Channel,
  ChannelOptions,
  ClientStream,
  RpcOptions,
  StreamHandlers,
  Transport,
  UnaryDone,
} from './channel.js';
import { StreamCall, UnaryCall } from './client-call.js';
import { Http2Connection } from './http2-connection.js';
import type { DialTarget } from './http2-connection.js';
import { systemLookup } from './lookup.js';
import type { Lookup } from './lookup.js';
import { ReconnectingChannel } from './reconnecting-channel.js';
import type { DialEvents, Driver, OnOver, Runnable } from './reconnecting-channel.js';
import { resolveChannelOptions, verifiedHost } from './resolve-channel-options.js';
import type { ResolvedChannelOptions } from './resolve-channel-options.js';
import { TlsSource } from './tls.js';

/** Dependencies of `createHttp2Transport`. All are optional. */
export interface TransportDeps {
  /** The clock for deadlines and timeouts. @default systemClock */
  readonly clock?: Clock | undefined;
  /** The logger for failed connections. @default silentLogger */
  readonly logger?: Logger | undefined;
  /** The function that resolves host names. @default `lookupHost` of `@tikv-client/runtime` */
  readonly lookup?: Lookup | undefined;
  /** The local IP address to connect from. @default chosen by the operating system */
  readonly localAddress?: string | undefined;
}

/**
 * Creates a transport that opens gRPC channels over sockets.
 *
 * `open` throws a `ConfigError` for invalid options and unreadable certificates. An address must be `host:port` or
 * `unix:PATH`. Calls to any other address fail with UNAVAILABLE.
 * @example
 * ```ts
 * const channel = createHttp2Transport().open('127.0.0.1:50051');
 * channel.unary('/demo.Echo/Say', Uint8Array.of(1), { deadline: performance.now() + 1_000 }, (failure, response) => {
 *   console.log(failure ?? response);
 *   channel.close();
 * });
 * ```
 */
export function createHttp2Transport(deps: TransportDeps = {}): Transport {
  checkDeps(deps, { clock: true, logger: true, lookup: true, localAddress: true });
  const clock = deps.clock ?? systemClock;
  const logger = deps.logger ?? silentLogger;
  const { localAddress, lookup = systemLookup } = deps;
  if (localAddress !== undefined && isIP(localAddress) === 0) {
    throw new ConfigError('localAddress', `must be an IP address, got ${describeValue(localAddress)}`);
  }
  return {
    open: (address: string, options: ChannelOptions = {}): Channel => {
      const from = { lookup, localAddress };
      const driver = new Http2Driver(address, resolveChannelOptions(options), clock, logger, from);
      return new ReconnectingChannel(address, clock, logger, driver);
    },
  };
}

/** The minimum ping interval that gRPC servers allow by default. */
const usualPingMs = 5 * 60 * 1000;
/**
 * The maximum ping interval. A server that receives too many pings closes the connection and breaks its streams. The
 * interval therefore jumps to the servers' default at once, and then doubles each time up to this limit.
 */
const maxPingMs = 2 * 60 * 60 * 1000;

class Http2Driver implements Driver<Http2Connection> {
  readonly refusal: string | undefined;
  readonly idleTimeoutMs: number;
  readonly #address: string;
  readonly #options: ResolvedChannelOptions;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #tls: TlsSource | undefined;
  #target: Omit<DialTarget, 'tls'>;

  constructor(
    address: string,
    options: ResolvedChannelOptions,
    clock: Clock,
    logger: Logger,
    from: Pick<DialTarget, 'localAddress' | 'lookup'>,
  ) {
    const path = socketPath(address);
    // The certificate of a server on a Unix socket is verified for `localhost`.
    const parsed = path === undefined ? parseAddress(address) : { host: 'localhost', port: 0 };
    this.refusal = parsed === undefined ? `the address must be host:port or unix:PATH, got ${address}` : undefined;
    this.#address = address;
    this.idleTimeoutMs = options.idleTimeoutMs;
    this.#options = options;
    this.#clock = clock;
    this.#logger = logger;
    const target = parsed ?? { host: '', port: 0 };
    const { tls, keepaliveTimeMs } = options;
    const onRefused = (error: unknown): void =>
      logger.warn('cannot reload the certificates; keeping the previous ones', { address, error });
    this.#tls = tls === undefined ? undefined : new TlsSource(tls, verifiedHost(options, target.host), onRefused);
    this.#target = { address: target, path, ...from, pingMs: keepaliveTimeMs };
  }

  dial(events: DialEvents<Http2Connection>): Http2Connection {
    const target = { ...this.#target, tls: this.#tls?.target() };
    return new Http2Connection(this.#clock, target, this.#options, events, (reason) => this.#onGoaway(reason));
  }

  unary(
    path: string,
    request: Uint8Array,
    options: RpcOptions,
    onOver: OnOver<Http2Connection>,
    done: UnaryDone,
  ): Runnable<Http2Connection> {
    return new UnaryCall(path, request, options, onOver, done);
  }

  stream(
    path: string,
    options: RpcOptions,
    onOver: OnOver<Http2Connection>,
    handlers: StreamHandlers,
  ): Runnable<Http2Connection> & ClientStream {
    return new StreamCall(path, options, onOver, handlers);
  }

  #onGoaway(reason: string): void {
    if (reason !== 'too_many_pings') {
      this.#logger.debug('the server sent GOAWAY', { address: this.#address, reason });
      return;
    }
    const pingMs = Math.min(maxPingMs, Math.max(usualPingMs, this.#target.pingMs * 2));
    this.#target = { ...this.#target, pingMs };
    this.#logger.warn('the server closed the connection for excess pings', { address: this.#address, pingMs });
  }
}
