import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { DeadlineWheel } from '@tikv-client/runtime';
import type { Clock, Timer } from '@tikv-client/runtime';
import { finishDrain } from '../../connection/connection.js';
import { SilenceWatch } from '../../sockets/silence-watch.js';
import { SocketLink } from '../../sockets/socket-link.js';
import { clientNameOf } from '../client-name.js';
import { peerOf } from '../peer-of.js';
import { idleMs, keepAliveMs } from '../port/http-front.js';
import type { FrontDeps, Http2Front } from '../port/http2-front.js';
import { createPortListener } from '../port/port-server.js';
import type { PortListenerDeps } from '../port/port-server.js';
import type { Handlers, Listener } from '../server.js';
import type { ResolvedServerOptions } from '../resolve-server-options.js';
import { detectPlainHttp } from './first-request.js';
import type { Methods } from './request-reading.js';
import type { ServerCall } from './server-call.js';
import { ServerSession } from './server-session.js';

/**
 * Creates a listener that serves gRPC and HTTP/1.1 on one port.
 *
 * The protocol is detected from a connection's first bytes, or from ALPN under TLS, where h2 wins if it is
 * offered. `listen` rejects with a `ConfigError` for invalid options, and with Node's error if the address cannot be
 * bound.
 * @example
 * ```ts
 * const server = await createHttp2Listener().listen(
 *   { unary: { '/demo.Echo/Say': (request) => request } },
 *   { address: '127.0.0.1:0' },
 * );
 * await server.close();
 * ```
 */
export function createHttp2Listener(deps: PortListenerDeps = {}): Listener {
  return createPortListener((handlers, options, servingDeps) => new Front(handlers, options, servingDeps), deps);
}

/** The longest delay of a deferred ack of a BDP (bandwidth-delay product) ping, in milliseconds. */
const owedPingMs = 1_000;
/** The time that a plain HTTP client has to acknowledge the ping of a drain, in milliseconds. */
const drainAckMs = 1_000;
/** The output that is assumed to fit in the TCP receive buffer of a client that is not reading. */
const receiveBufferBytes = 64 * 1024;

class Front implements Http2Front {
  readonly servesPlainHttp = true;
  readonly #methods: Methods;
  readonly #options: ResolvedServerOptions;
  readonly #deps: FrontDeps;
  readonly #deadlines: DeadlineWheel<ServerCall>;
  readonly #served = new Set<ServedSocket>();
  /** The connections that may still have a deferred ping ack. */
  #owing = new Set<ServedSocket>();
  #owingTimer: Timer | undefined;
  #servesGrpc: boolean;

  constructor(handlers: Handlers, options: ResolvedServerOptions, deps: FrontDeps) {
    this.#methods = {
      unary: new Map(Object.entries(handlers.unary ?? {})),
      stream: new Map(Object.entries(handlers.stream ?? {})),
      http: handlers.http,
    };
    this.#options = options;
    this.#deps = deps;
    this.#servesGrpc = options.grpcFrom === undefined;
    void options.grpcFrom?.then(() => (this.#servesGrpc = true));
    const { clock } = deps;
    this.#deadlines = new DeadlineWheel({ clock, onExpired: (call) => call.onExpired(), resolutionMs: 5 });
  }

  detectPlainHttp(): (chunk: Buffer) => boolean {
    return detectPlainHttp(this.#methods);
  }

  inject(socket: Socket): void {
    const open = (peer: string, events: Events): ServerSession => {
      const client = { peer, clientName: clientNameOf(socket), isSecure: socket instanceof TLSSocket };
      return new ServerSession(this.#methods, client, this.#options, this.#deps, this.#deadlines, events);
    };
    const served: ServedSocket = new ServedSocket(socket, this.#options, this.#deps, open, {
      onPingOwed: () => this.#ackLater(served),
      servesGrpc: () => this.#servesGrpc,
    });
    this.#served.add(served);
    socket.once('close', () => {
      this.#served.delete(served);
      this.#owing.delete(served);
    });
  }

  drain(): void {
    for (const served of this.#served) served.drain();
  }

  close(): void {
    // A destroyed socket emits 'close' later. Until then its connection would process input that was already read.
    for (const served of this.#served) served.close('the server is closed');
    this.#deadlines.close();
    this.#owingTimer?.cancel();
  }

  #ackLater(served: ServedSocket): void {
    this.#owing.add(served);
    this.#owingTimer ??= this.#deps.clock.setTimer(owedPingMs, () => {
      const owing = this.#owing;
      this.#owing = new Set();
      this.#owingTimer = undefined;
      for (const one of owing) one.answerOwedPing();
    });
  }
}

type Events = ConstructorParameters<typeof ServerSession>[5];

/** One client's connection. */
class ServedSocket {
  readonly #session: ServerSession;
  readonly #link: SocketLink;
  readonly #silence: SilenceWatch;
  readonly #handshake: Timer;
  readonly #clock: Clock;
  /** `http` while the connection has carried only requests that are not gRPC. */
  #use: 'none' | 'http' | 'grpc' = 'none';
  #idle: Timer | undefined;
  #drainAck: Timer | undefined;
  #isDrained = false;

  constructor(
    socket: Socket,
    options: ResolvedServerOptions,
    { clock, logger, arrivals }: FrontDeps,
    open: (peer: string, events: Events) => ServerSession,
    { onPingOwed, servesGrpc }: { readonly onPingOwed: () => void; readonly servesGrpc: () => boolean },
  ) {
    this.#clock = clock;
    const peer = peerOf(socket);
    this.#link = new SocketLink(socket, clock, undefined, arrivals);
    this.#handshake = clock.setTimer(options.handshakeTimeoutMs, () => {
      logger.warn('rejected a connection', {
        peer,
        reason: `no HTTP/2 settings within ${options.handshakeTimeoutMs} ms`,
      });
      socket.destroy();
    });
    this.#session = open(peer, {
      onOutput: () => this.#link.wake(),
      onPingOwed,
      onReady: () => this.#handshake.cancel(),
      onError: (reason) => {
        logger.warn('disconnected an HTTP/2 client', { peer, reason });
        this.#link.end();
      },
      admit: (isGrpc) => {
        if (this.#use !== 'grpc') this.#chooseKeepalive(isGrpc);
        return !isGrpc || servesGrpc();
      },
      onCallOver: () => {
        if (this.#isIdleHttp) this.#startIdleTimeout();
        this.#endIfDone();
      },
    });
    const { connection } = this.#session;
    this.#silence = new SilenceWatch({
      clock,
      pingMs: options.keepaliveTimeMs,
      answerMs: options.keepaliveTimeoutMs,
      ping: (onAnswer) => connection.ping(onAnswer),
      traffic: () => ({
        read: connection.bytesReceived,
        written: socket.bytesWritten,
        queued: socket.writableLength,
      }),
      onSilent: (silentMs) => {
        logger.info('disconnected an unresponsive HTTP/2 client', { peer, silentMs: Math.round(silentMs) });
        socket.destroy();
      },
    });
    this.#silence.begin();
    this.#link.start(
      connection,
      () => this.#session.onProgress(),
      () => this.close('the client disconnected'),
    );
  }

  /** Stops the timers, cancels the calls, and ignores further input. Idempotent. */
  close(reason: string): void {
    this.#handshake.cancel();
    this.#silence.close();
    this.#session.connection.abandon(reason);
    this.#drainAck?.cancel();
    this.#idle?.cancel();
  }

  answerOwedPing(): void {
    this.#session.connection.answerOwedPing();
  }

  drain(): void {
    this.#session.connection.drain(() => {
      this.#isDrained = true;
      this.#endIfDone();
    });
    if (this.#use !== 'http') return;
    // An HTTP client may not be reading, and would never acknowledge the GOAWAY's ping.
    this.#drainAck ??= this.#clock.setTimer(drainAckMs, () => finishDrain(this.#session.connection));
  }

  get #isIdleHttp(): boolean {
    return this.#use === 'http' && this.#session.connection.streamCount === 0;
  }

  /**
   * A client such as curl acknowledges no ping while its consumer is busy. A connection without gRPC therefore gets the
   * TCP keepalive and the idle timeout of HTTP/1.1 instead.
   */
  #chooseKeepalive(isGrpc: boolean): void {
    this.#idle?.cancel();
    if (isGrpc && this.#use === 'http') this.#silence.begin();
    if (!isGrpc && this.#use === 'none') {
      this.#silence.end();
      this.#link.socket.setKeepAlive(true, keepAliveMs);
    }
    this.#use = isGrpc ? 'grpc' : 'http';
  }

  #startIdleTimeout(): void {
    this.#idle?.cancel();
    this.#idle = this.#clock.setTimer(idleMs, () => this.drain());
  }

  #endIfDone(): void {
    if (!this.#isDrained || this.#session.connection.streamCount > 0) return;
    // A slow reader's response may still be in the send buffer. If the socket were destroyed, the client's next frame
    // would cause a TCP reset, which discards that buffer.
    const mayBeReading = this.#use === 'http' && this.#link.socket.bytesWritten > receiveBufferBytes;
    this.#link.end(mayBeReading ? idleMs : undefined);
  }
}
