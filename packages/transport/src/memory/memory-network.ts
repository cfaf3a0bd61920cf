import { TikvError } from '@tikv-client/errors';
import { guardedLogger, silentLogger } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import type {
  Channel,
  ChannelOptions,
  Handlers,
  HttpRequest,
  HttpResponse,
  Listener,
  RpcOptions,
  Server,
  ServerOptions,
  StreamHandlers,
  Transport,
  UnaryDone,
} from '@tikv-client/http2';
import { ReconnectingChannel, resolveChannelOptions } from '@tikv-client/http2/building-blocks';
import type { DialEvents, Driver, OnOver } from '@tikv-client/http2/building-blocks';
import type { LinkPolicy } from './link.js';
import { MemoryStreamCall, MemoryUnaryCall } from './memory-call.js';
import { MemoryConnection } from './memory-connection.js';
import type { Dialing } from './memory-connection.js';
import { MemoryServer } from './memory-server.js';

/** Dependencies of a `MemoryNetwork`. */
export interface MemoryNetworkDeps {
  /** The clock that times deliveries and deadlines. */
  readonly clock: Clock;
  /** The logger for failed connections and handlers. @default silentLogger */
  readonly logger?: Logger | undefined;
  /**
   * The policy that decides each packet's latency and faults.
   * @default every packet arrives in the next event-loop iteration
   */
  readonly link?: LinkPolicy | undefined;
}

const nextTurn = { delayMs: 0 };

/**
 * An in-process network of gRPC servers and clients, with addresses such as `store-1:20160`.
 *
 * Messages are copied. Deadlines, cancellation, metadata, size limits, draining, closing and reconnecting behave as
 * over sockets. On a simulated clock, runs are deterministic.
 * @example
 * ```ts
 * const network = new MemoryNetwork({ clock: systemClock });
 * const server = await network.listen({ unary: { '/demo.Echo/Say': (request) => request } }, { address: 'echo:1' });
 * const channel = network.open(server.address);
 * ```
 */
export class MemoryNetwork implements Transport, Listener {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #policy: LinkPolicy;
  readonly #servers = new Map<string, MemoryServer>();
  readonly #connections = new Set<MemoryConnection>();
  #nextPort = 20_000;

  constructor(deps: MemoryNetworkDeps) {
    this.#clock = deps.clock;
    this.#logger = guardedLogger(deps.logger ?? silentLogger);
    this.#policy = deps.link ?? (() => nextTurn);
  }

  /** Opens a channel from the host named `client`. */
  open(address: string, options: ChannelOptions = {}): Channel {
    return this.#open('client', address, options);
  }

  /** Returns a transport whose channels originate from the host `name`, as seen by the link policy. */
  from(name: string): Transport {
    return { open: (address, options = {}) => this.#open(name, address, options) };
  }

  /** Starts a server. Port 0 picks a free port. Rejects with a `TikvError` of code CONFIG if the address is in use. */
  async listen(handlers: Handlers, options: ServerOptions): Promise<Server> {
    const address = options.address.endsWith(':0')
      ? `${options.address.slice(0, -1)}${this.#nextPort++}`
      : options.address;
    if (this.#servers.has(address)) throw new TikvError('CONFIG', `address: ${address} is in use`);
    const deps = { clock: this.#clock, logger: this.#logger };
    const server = new MemoryServer(address, handlers, options, deps, () => this.#servers.delete(address));
    this.#servers.set(address, server);
    return server;
  }

  /**
   * Sends a request directly to a server's HTTP handler, bypassing the link policy. Resolves with `undefined` if
   * nothing listens at the address.
   */
  async http(
    address: string,
    request: Partial<HttpRequest> & { readonly url: string },
  ): Promise<HttpResponse | undefined> {
    return this.#servers.get(address)?.http({
      method: 'GET',
      headers: {},
      body: new Uint8Array(0),
      signal: new AbortController().signal,
      ...request,
    });
  }

  /** Runs the link policy again for every stalled packet. Call it after healing a link. */
  wake(): void {
    for (const connection of Array.from(this.#connections)) {
      connection.toServer.wake();
      connection.toClient.wake();
    }
  }

  /** Resets every connection between two hosts, in both directions. Name a server by its address. */
  breakConnections(a: string, b: string): void {
    for (const connection of Array.from(this.#connections)) {
      const { from, to } = connection.dialing;
      if ((from === a && to === b) || (from === b && to === a)) connection.breakOff('connection reset');
    }
  }

  #open(from: string, to: string, options: ChannelOptions): Channel {
    const resolved = resolveChannelOptions(options);
    const dialing: Dialing = {
      clock: this.#clock,
      policy: this.#policy,
      from,
      to,
      connectTimeoutMs: resolved.connectTimeoutMs,
      keepaliveMs: resolved.keepaliveTimeMs + resolved.keepaliveTimeoutMs,
      maxReceiveBytes: resolved.maxReceiveBytes,
      tls: resolved.tls,
      accept: (connection) => this.#servers.get(to)?.accept(connection) ?? 'connection refused',
      onOver: (connection) => this.#connections.delete(connection),
    };
    return new ReconnectingChannel(to, this.#clock, this.#logger, new MemoryDriver(dialing, this.#connections));
  }
}

class MemoryDriver implements Driver<MemoryConnection> {
  readonly refusal = undefined;
  readonly #dialing: Dialing;
  readonly #connections: Set<MemoryConnection>;

  constructor(dialing: Dialing, connections: Set<MemoryConnection>) {
    this.#dialing = dialing;
    this.#connections = connections;
  }

  dial(events: DialEvents<MemoryConnection>): MemoryConnection {
    const connection = new MemoryConnection(this.#dialing, events);
    this.#connections.add(connection);
    return connection;
  }

  unary(path: string, request: Uint8Array, options: RpcOptions, onOver: OnOver<MemoryConnection>, done: UnaryDone) {
    return new MemoryUnaryCall(path, request, options, onOver, done);
  }

  stream(path: string, options: RpcOptions, onOver: OnOver<MemoryConnection>, handlers: StreamHandlers) {
    return new MemoryStreamCall(path, options, onOver, handlers);
  }
}
