import type { Server as HttpServer } from 'node:http';
import { createServer as createNetServer, isIP } from 'node:net';
import type { Server as NetServer, Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { checkDeps, ConfigError, describeValue } from '@tikv-client/errors';
import { guardedLogger, rateLimitedLogger, silentLogger, systemClock } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import { formatAddress, parseAddress } from '../../protocol/address.js';
import type { CloseOptions, Handlers, Listener, Server, ServerOptions } from '../server.js';
import { EarlyConnections } from './early-connections.js';
import { Arrivals } from '../../sockets/arrivals.js';
import { addressOfHost } from './host-address.js';
import { createHttpFront } from './http-front.js';
import { TlsPort } from './tls-port.js';
import { KeptPort } from './kept-port.js';
import { detectProtocol } from './protocol-switch.js';
import { peerOf } from '../peer-of.js';
import { removeStaleSocket } from './stale-socket.js';
import type { CreateHttp2Front, Http2Front } from './http2-front.js';
import { resolveServerOptions } from '../resolve-server-options.js';
import type { ResolvedServerOptions } from '../resolve-server-options.js';

/** Dependencies of a listener. All are optional. */
export interface PortListenerDeps {
  /** The clock for deadlines and timeouts. @default systemClock */
  readonly clock?: Clock | undefined;
  /** The logger for failed connections and handlers. @default silentLogger */
  readonly logger?: Logger | undefined;
}

/**
 * Creates a listener like `createHttp2Listener`, with a custom HTTP/2 implementation. The listener handles sockets,
 * TLS, protocol detection and HTTP/1.1, and passes HTTP/2 connections to the result of `createFront`.
 */
export function createPortListener(createFront: CreateHttp2Front, deps: PortListenerDeps = {}): Listener {
  checkDeps(deps, { clock: true, logger: true });
  const clock = deps.clock ?? systemClock;
  // Rate-limit the log: clients cause nearly every line that a server logs, and repeat it with each retry.
  const logger = guardedLogger(rateLimitedLogger(deps.logger ?? silentLogger, clock));
  return {
    listen: async (handlers: Handlers, options: ServerOptions): Promise<Server> => {
      checkHandlers(handlers);
      const resolved = resolveServerOptions(options);
      const limits = { maxBodyBytes: resolved.maxHttpBodyBytes, handshakeTimeoutMs: resolved.handshakeTimeoutMs };
      const http = await createHttpFront(handlers, limits, { clock, logger });
      const server = new PortServer(createFront, handlers, resolved, { http, clock, logger });
      await server.listen();
      return server;
    },
  };
}

/** Rejects invalid handlers at startup, instead of failing each call. */
function checkHandlers(handlers: Handlers): void {
  const given: unknown = handlers;
  if (typeof given !== 'object' || given === null) {
    throw new ConfigError('handlers', `must be an object with unary, stream or http, got ${describeValue(given)}`);
  }
  const { unary = {}, stream = {}, http, upgrade } = handlers;
  const single = (handler: unknown) => (handler === undefined ? {} : { '': handler });
  for (const [kind, methods] of Object.entries({ unary, stream, http: single(http), upgrade: single(upgrade) })) {
    for (const [path, handler] of Object.entries<unknown>(methods)) {
      if (typeof handler === 'function') continue;
      throw new ConfigError(`${kind}${path && ` ${path}`}`, `must be a function, got ${describeValue(handler)}`);
    }
  }
}

/** The minimum interval between warnings about the connection limit, because rejected clients keep retrying. */
const fullEveryMs = 60_000;

class PortServer implements Server {
  readonly #options: ResolvedServerOptions;
  readonly #clock: Clock;
  readonly #sockets = new Set<Socket>();
  /** The listening socket. */
  readonly #net: NetServer;
  readonly #tls: TlsPort | undefined;
  readonly #h2: Http2Front;
  readonly #http: HttpServer;
  readonly #logger: Logger;
  #address = '';
  #closing: Promise<void> | undefined;
  #kept: KeptPort | undefined;
  #onEmpty: (() => void) | undefined;
  /** When the connection limit was last logged. */
  #loggedFullAt = -Infinity;
  /** The connections with an undetected protocol or no HTTP/1.1 request in flight. Shutdown closes them immediately. */
  readonly #idle = new Set<Socket>();
  /** The connections that wait until gRPC is served, or `undefined` once it is. */
  #early: EarlyConnections | undefined;

  constructor(
    createFront: CreateHttp2Front,
    handlers: Handlers,
    options: ResolvedServerOptions,
    { http, clock, logger }: { readonly http: HttpServer; readonly clock: Clock; readonly logger: Logger },
  ) {
    this.#options = options;
    this.#clock = clock;
    this.#logger = logger;
    const arrivals = new Arrivals(clock);
    this.#h2 = createFront(handlers, options, { clock, logger, arrivals });
    this.#http = http;
    const { tls, handshakeTimeoutMs } = options;
    const prefersH2 = this.#h2.servesPlainHttp === true;
    this.#tls = tls === undefined ? undefined : new TlsPort(tls, { clock, logger, handshakeTimeoutMs, prefersH2 });
    this.#net = createNetServer({ noDelay: true }, (socket) => {
      if (this.#tls === undefined || tls?.alsoPlain === true) this.#detect(socket);
      else this.#tls.accept(socket, (secured) => this.#secured(secured));
    });
    this.#net.maxConnections = options.maxConnections;
    this.#net.on('drop', () => this.#noteFull());
    this.#net.on('connection', (socket: Socket) => {
      arrivals.note();
      this.#track(socket);
    });
    this.#http.on('request', ({ socket }, response) => {
      this.#idle.delete(socket);
      response.once('close', () => {
        if (this.#closing !== undefined) socket.end();
        else if (!socket.destroyed) this.#idle.add(socket);
      });
    });
    if (handlers.upgrade !== undefined) this.#http.on('upgrade', ({ socket }) => this.#idle.delete(socket));
    if (options.grpcFrom === undefined) return;
    this.#early = new EarlyConnections();
    void options.grpcFrom.then(() => this.#serveEarly());
  }

  get address(): string {
    return this.#address;
  }

  async listen(): Promise<void> {
    const { address, reusePort } = this.#options;
    if (typeof address === 'string') await removeStaleSocket(address);
    const place = typeof address === 'string' ? { path: address } : { ...address, reusePort };
    if ('host' in place && isIP(place.host) === 0) place.host = await addressOfHost(place.host);
    await new Promise<void>((resolve, reject) => {
      this.#net.once('error', reject);
      this.#net.listen({ ...place, backlog: 4096 }, () => {
        this.#net.removeListener('error', reject);
        this.#net.on('error', (error) => this.#logger.warn('the listening socket failed', { error }));
        const bound = this.#net.address();
        if (typeof bound === 'string') this.#address = `unix:${bound}`;
        else if (bound !== null) this.#address = formatAddress(bound.address, bound.port);
        resolve();
      });
    });
  }

  async close({ graceMs = 0, keepAddress = false }: CloseOptions = {}): Promise<void> {
    this.#closing ??= this.#shutDown(graceMs, keepAddress);
    await this.#closing;
    if (keepAddress) return;
    this.#kept?.release();
    this.#kept = undefined;
  }

  async #shutDown(graceMs: number, keepAddress: boolean): Promise<void> {
    const port = parseAddress(this.#address);
    if (keepAddress && port !== undefined) this.#kept = await KeptPort.prepare(port.host).catch(() => undefined);
    const stopped = new Promise<void>((resolve) => this.#net.close(() => resolve()));
    if (port !== undefined) await this.#kept?.take(port.host, port.port);
    this.#h2.drain();
    for (const socket of this.#idle) socket.destroy();
    // Close the connections that have not started their TLS handshake.
    for (const socket of this.#sockets) if (socket.bytesRead === 0) socket.destroy();
    this.#early?.close();
    if (graceMs > 0) await this.#emptyWithin(graceMs);
    for (const socket of this.#sockets) socket.destroy();
    this.#http.close();
    this.#h2.close();
    await stopped;
  }

  #emptyWithin(graceMs: number): Promise<void> {
    if (this.#sockets.size === 0) return Promise.resolve();
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(graceMs, resolve);
      this.#onEmpty = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  #secured(socket: TLSSocket): void {
    if (socket.alpnProtocol === 'h2') this.#serveGrpc(socket);
    else if (socket.alpnProtocol === 'http/1.1') this.#serveHttp(socket);
    else this.#detect(socket);
  }

  #detect(socket: Socket): void {
    this.#beginsIdle(socket);
    detectProtocol(socket, this.#clock, this.#options.handshakeTimeoutMs, (protocol) => {
      this.#idle.delete(socket);
      if (protocol === 'h2') this.#serveGrpc(socket);
      else if (protocol === 'http1') {
        this.#serveHttp(socket);
        socket.resume();
      } else if (protocol === 'tls' && this.#tls !== undefined && !(socket instanceof TLSSocket)) {
        this.#tls.accept(socket, (secured) => this.#secured(secured));
      } else {
        const reason = protocol === 'tls' ? 'TLS handshake on a plain text port' : 'the protocol is not HTTP';
        this.#logger.warn('rejected a connection', { peer: peerOf(socket), reason });
        socket.destroy();
      }
    });
  }

  #serveGrpc(socket: Socket): void {
    // The handshake may have finished after the server began to close. The client has not sent a call yet.
    if (this.#closing !== undefined) socket.destroy();
    else if (this.#early === undefined) this.#h2.inject(socket);
    else this.#early.add(socket, (one) => this.#h2.inject(one), this.#h2.detectPlainHttp?.());
  }

  #serveHttp(socket: Socket): void {
    this.#beginsIdle(socket);
    this.#http.emit('connection', socket);
  }

  #beginsIdle(socket: Socket): void {
    this.#idle.add(socket);
    socket.once('close', () => this.#idle.delete(socket));
  }

  #serveEarly(): void {
    const early = this.#early;
    this.#early = undefined;
    early?.serve();
  }

  #noteFull(): void {
    const now = this.#clock.monotonic();
    if (now - this.#loggedFullAt < fullEveryMs) return;
    this.#loggedFullAt = now;
    const { maxConnections } = this.#options;
    this.#logger.warn('rejecting connections: the port has reached its connection limit', { maxConnections });
  }

  #track(socket: Socket): void {
    this.#sockets.add(socket);
    // A reset by the peer is an 'error' on the socket; without a listener it would end the process.
    socket.on('error', () => socket.destroy());
    socket.once('close', () => {
      this.#sockets.delete(socket);
      if (this.#sockets.size === 0) this.#onEmpty?.();
    });
  }
}
