import { isIP } from 'node:net';
import type { Socket } from 'node:net';
import type { Clock, Logger, Timer } from '@tikv-client/runtime';
import type { HostPort, Lookup, Metadata } from '@tikv-client/http2';
import { SilenceWatch, explainBreak } from '@tikv-client/http2/building-blocks';
import type {
  DialEvents,
  Dialed,
  ResolvedChannelOptions,
  TlsTarget,
  Traffic,
} from '@tikv-client/http2/building-blocks';
import type { DialObserver } from './channel-credentials.js';
import type { CallListener, GrpcCall, GrpcChannel } from './grpc-channel.js';

/**
 * A connection attempt and, if it succeeds, the connection. Each grpc-js channel is used for only one connection,
 * because its built-in reconnection can neither time out an attempt nor retry immediately after a fault has healed.
 */
export class Connection implements Dialed {
  readonly startedAt: number;
  readonly #clock: Clock;
  readonly #options: ResolvedChannelOptions;
  readonly #events: DialEvents<Connection>;
  readonly #abort = new AbortController();
  #timer: Timer | undefined;
  #channel: GrpcChannel | undefined;
  #phase: 'resolving' | 'connecting' | 'ready' | 'over' = 'resolving';
  #stage = 'name resolution';
  #isSecure = false;
  #advice: string | undefined;
  #tlsError: Error | undefined;
  #socket: Socket | undefined;
  #secured: Socket | undefined;
  #progressAt: number;
  #bytesSeen = 0;
  #calls = 0;
  readonly #logger: Logger;
  readonly #silence: SilenceWatch;
  #givenUp: string | undefined;

  constructor(clock: Clock, logger: Logger, options: ResolvedChannelOptions, events: DialEvents<Connection>) {
    this.#clock = clock;
    this.#logger = logger;
    this.#options = options;
    this.#events = events;
    this.#silence = new SilenceWatch({
      clock,
      pingMs: options.keepaliveTimeMs,
      answerMs: options.keepaliveTimeoutMs,
      traffic: () => this.#traffic(),
      onSilent: (silentMs) => this.#giveUp(`no data from the peer for ${Math.round(silentMs)} ms`),
    });
    this.startedAt = clock.monotonic();
    this.#progressAt = this.startedAt;
  }

  get busy(): boolean {
    return this.#calls > 0;
  }

  get ready(): boolean {
    return this.#phase === 'ready';
  }

  /** Creates a call, which grpc-js cancels at the deadline. The connection must be ready. */
  createCall(path: string, deadline: number): GrpcCall {
    if (this.#channel === undefined) throw new Error('cannot start a call on a connection that is not ready');
    const left = deadline - this.#clock.monotonic();
    const wall = left === Infinity ? Infinity : this.#clock.now() + left;
    return this.#channel.createCall(path, wall);
  }

  startCall(call: GrpcCall, metadata: Metadata | undefined, listener: CallListener): void {
    this.#channel?.startCall(call, metadata, listener);
  }

  start(target: HostPort, tls: TlsTarget | undefined, lookup: Lookup): void {
    // A server that advertises its wildcard address is reachable only from its own machine.
    if (/^(?:0\.0\.0\.0|::)$/.test(target.host)) {
      this.#advice = `${target.host} is a wildcard address: configure the server to advertise an address that clients can reach`;
    }
    const { connectTimeoutMs } = this.#options;
    this.#timer = this.#clock.setTimer(connectTimeoutMs, () =>
      this.#fail(`no connection within ${connectTimeoutMs} ms (waiting for ${this.#stage})`),
    );
    if (isIP(target.host) !== 0) {
      this.#dial(target, tls, [target.host]);
      return;
    }
    const onResolved: Parameters<Lookup>[1] = (error, found) => {
      if (this.#phase !== 'resolving') return;
      if (error !== null) this.#fail(`name resolution of ${target.host} failed: ${error.message}`);
      else if (found.length === 0) this.#fail(`name resolution of ${target.host} failed: no addresses`);
      else this.#dial(target, tls, found);
    };
    lookup(target.host, onResolved, this.#abort.signal);
  }

  progressAt(): number {
    const bytes = this.#socket?.bytesRead ?? 0;
    if (bytes !== this.#bytesSeen) {
      this.#bytesSeen = bytes;
      this.#progressAt = this.#clock.monotonic();
    }
    return this.#progressAt;
  }

  bytesSent(): number {
    const { written, queued } = this.#traffic();
    return written - queued;
  }

  /** Returns the bytes received so far. */
  bytesReceived(): number {
    return this.#socket?.bytesRead ?? 0;
  }

  /** Stops accepting calls because the HTTP/2 session is broken, which grpc-js may notice only later. */
  distrust(): void {
    if (this.#phase === 'ready') this.#lose();
  }

  /**
   * Handles a call's timeout. If nothing has arrived since the call started, the peer may have vanished before
   * keepalive could detect it. New calls then get a new connection, and calls in flight stay on this connection.
   */
  suspect(bytesReadAtStart: number): void {
    if (this.#phase === 'ready' && this.bytesReceived() === bytesReadAtStart) this.#lose();
  }

  /** Why the connection was closed with calls in flight, or `undefined` if it was not. */
  get givenUp(): string | undefined {
    return this.#givenUp;
  }

  callStarted(): void {
    this.#calls += 1;
    if (this.#calls === 1) this.#silence.begin();
  }

  /** The socket of a draining connection is closed when its last call ends. */
  callEnded(): void {
    this.#calls -= 1;
    if (this.#calls === 0) this.#silence.end();
    if (this.#calls === 0 && this.#phase === 'over') this.#close();
  }

  abandon(): void {
    this.#retire();
    this.#close();
  }

  #dial(target: HostPort, tls: TlsTarget | undefined, hosts: readonly string[]): void {
    this.#phase = 'connecting';
    this.#isSecure = tls !== undefined;
    this.#stage = 'the TCP connection';
    const { signal } = this.#abort;
    const addresses = hosts.map((host) => ({ host, port: target.port, signal }));
    const observer: DialObserver = {
      onSocket: (socket) => {
        this.#socket = socket;
        this.#progressAt = this.#clock.monotonic();
        this.#stage = tls === undefined ? 'HTTP/2 settings' : 'TLS and HTTP/2 settings';
      },
      onSecured: (socket) => {
        this.#secured = socket;
      },
      onTlsError: (error) => {
        this.#tlsError ??= error;
      },
    };
    // grpc-js is imported lazily, so that programs on the default implementation never load it.
    import('./grpc-channel.js')
      .then(({ GrpcChannel }) => {
        if (this.#phase === 'over') return;
        const channel = new GrpcChannel({
          target,
          addresses,
          tls,
          options: this.#options,
          observer,
          logger: this.#logger,
        });
        this.#channel = channel;
        channel.watch((state) => {
          if (state === 'ready') this.#becomeReady();
          else if (state === 'failed') this.#explain(channel);
          else if (this.#phase === 'ready') this.#lose();
        });
      })
      .catch((error: unknown) => this.#fail(`grpc-js could not be started: ${String(error)}`));
  }

  #becomeReady(): void {
    if (this.#phase === 'ready') return;
    this.#phase = 'ready';
    this.#timer?.cancel();
    this.#events.onReady(this);
  }

  /** Fails the connection attempt. grpc-js reports the reason only to calls, so a probe call fetches it. */
  #explain(channel: GrpcChannel): void {
    if (this.#phase === 'ready') {
      this.#lose();
      return;
    }
    if (this.#tlsError !== undefined) {
      this.#fail(explainBreak(true, `TLS: ${this.#tlsError.message}`, this.bytesReceived()));
      return;
    }
    channel.explainFailure((reason) => {
      // Without a socket the server was never reached, so a protocol mismatch cannot be the cause.
      const isReached = this.#socket !== undefined;
      this.#fail(isReached ? explainBreak(this.#isSecure, reason, this.bytesReceived()) : reason);
    });
  }

  #fail(reason: string): void {
    if (this.#phase === 'over' || this.#phase === 'ready') return;
    this.abandon();
    this.#events.onFailed(this, this.#advice === undefined ? reason : `${reason} (${this.#advice})`);
  }

  #lose(): void {
    this.#retire();
    if (this.#calls === 0) this.#close();
    this.#events.onLost(this);
  }

  #giveUp(reason: string): void {
    this.#givenUp = reason;
    this.#lose();
    this.#close();
  }

  #close(): void {
    this.#silence.close();
    // With TLS, destroy the TLS socket and not the TCP socket beneath it. Destroying the TCP socket would crash the
    // process if Node's TLS and HTTP/2 had a large write pending.
    if (this.#secured === undefined) this.#abort.abort();
    else this.#secured.destroy();
  }

  #traffic(): Traffic {
    const socket = this.#socket;
    if (socket === undefined) return { read: 0, written: 0, queued: 0 };
    // Once HTTP/2 owns the socket, Node has no public API for the size of its write queue.
    const handle: unknown = Reflect.get(socket, '_handle');
    const queued: unknown = typeof handle === 'object' && handle !== null ? Reflect.get(handle, 'writeQueueSize') : 0;
    return { read: socket.bytesRead, written: socket.bytesWritten, queued: typeof queued === 'number' ? queued : 0 };
  }

  #retire(): void {
    if (this.#phase === 'over') return;
    this.#phase = 'over';
    this.#timer?.cancel();
    if (this.#channel === undefined) return;
    // grpc-js logs why it lost a connection only after it has reported the loss.
    this.#clock.nextTurn(this.#channel.releaseLogs);
    this.#channel.close();
  }
}
