import type { Clock, Logger } from '@tikv-client/runtime';
import { parseAddress } from '@tikv-client/http2';
import type { ClientStream, HostPort, Lookup, RpcOptions, StreamHandlers, UnaryDone } from '@tikv-client/http2';
import { TlsSource, verifiedHost } from '@tikv-client/http2/building-blocks';
import type { DialEvents, Driver, OnOver, Runnable, ResolvedChannelOptions } from '@tikv-client/http2/building-blocks';
import { Connection } from './connection.js';
import { StreamCall, UnaryCall } from './grpc-call.js';

/** Connections and calls of one channel on grpc-js. */
export class GrpcDriver implements Driver<Connection> {
  readonly refusal: string | undefined;
  readonly idleTimeoutMs: number;
  readonly #target: HostPort;
  readonly #tls: TlsSource | undefined;
  readonly #options: ResolvedChannelOptions;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #lookup: Lookup;

  constructor(address: string, options: ResolvedChannelOptions, clock: Clock, logger: Logger, lookup: Lookup) {
    const target = parseAddress(address);
    this.refusal = target === undefined ? `not a host:port address: ${address}` : undefined;
    this.#target = target ?? { host: '', port: 0 };
    this.idleTimeoutMs = options.idleTimeoutMs;
    this.#options = options;
    this.#clock = clock;
    this.#logger = logger;
    this.#lookup = lookup;
    const { tls } = options;
    const onRefused = (error: unknown): void =>
      logger.warn('cannot reload the certificates; keeping the previous ones', { address, error });
    if (tls !== undefined) this.#tls = new TlsSource(tls, verifiedHost(options, this.#target.host), onRefused);
  }

  dial(events: DialEvents<Connection>): Connection {
    const connection = new Connection(this.#clock, this.#logger, this.#options, events);
    connection.start(this.#target, this.#tls?.target(), this.#lookup);
    return connection;
  }

  unary(
    path: string,
    request: Uint8Array,
    options: RpcOptions,
    onOver: OnOver<Connection>,
    done: UnaryDone,
  ): Runnable<Connection> {
    return new UnaryCall(path, request, options, onOver, done);
  }

  stream(
    path: string,
    options: RpcOptions,
    onOver: OnOver<Connection>,
    handlers: StreamHandlers,
  ): Runnable<Connection> & ClientStream {
    return new StreamCall(path, options, onOver, handlers);
  }
}
