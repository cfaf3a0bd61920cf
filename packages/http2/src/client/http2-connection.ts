import { isIP } from 'node:net';
import type { Socket } from 'node:net';
import type { Clock, Timer } from '@tikv-client/runtime';
import { ReadMemory } from '../sockets/read-memory.js';
import { SocketLink } from '../sockets/socket-link.js';
import { formatAddress } from '../protocol/address.js';
import type { HostPort } from '../protocol/address.js';
import type { RpcOptions } from './channel.js';
import type { CallHost } from './client-call.js';
import { ClientSession } from './client-session.js';
import { connectFirst } from './connect-first.js';
import type { Place } from './connect-first.js';
import { explainBreak } from './explain-break.js';
import type { Lookup } from './lookup.js';
import type { DialEvents, Dialed, Runnable } from './reconnecting-channel.js';
import type { ResolvedChannelOptions } from './resolve-channel-options.js';
import { SilenceWatch } from '../sockets/silence-watch.js';
import { secure } from './tls.js';
import type { TlsTarget } from './tls.js';

export interface DialTarget {
  readonly address: HostPort;
  /** The path of a Unix socket, which is used instead of `address`. */
  readonly path: string | undefined;
  readonly tls: TlsTarget | undefined;
  readonly lookup: Lookup;
  /** The local IP address to connect from, or `undefined` to let the operating system choose. */
  readonly localAddress: string | undefined;
  /** The keepalive interval in milliseconds. It grows if the server reports too many pings. */
  readonly pingMs: number;
}

/**
 * The maximum number of consecutive liveness probes, which are pings that are sent after a call times out. gRPC servers
 * close a connection that sends more pings while they have sent no data (gRFC A8).
 */
const maxProbes = 3;

/** A connection attempt and, once the server's SETTINGS have arrived, the connection. */
export class Http2Connection implements Dialed, CallHost {
  readonly startedAt: number;
  readonly session: ClientSession;
  readonly #clock: Clock;
  readonly #target: DialTarget;
  readonly #events: DialEvents<Http2Connection>;
  readonly #silence: SilenceWatch;
  readonly #pingTimeoutMs: number;
  readonly #allowExitOnIdle: boolean;
  #timer: Timer;
  #phase: 'dialing' | 'ready' | 'doubted' | 'over' = 'dialing';
  #stage = 'name resolution';
  #progressAt: number;
  #bytesSeen = 0;
  /** The number of consecutive probes between which the peer sent nothing but the ping ack. */
  #probes = 0;
  #bytesAtAck = 0;
  #calls = 0;
  /** When the peer was last known to be alive. It is wall-clock time, because the monotonic clock can stop in a freeze. */
  #aliveAt = 0;
  #stopDialing = (): void => {};
  #link: SocketLink | undefined;
  /** The TCP socket, once a TLS handshake has begun on it. */
  #underTls: Socket | undefined;

  constructor(
    clock: Clock,
    target: DialTarget,
    options: ResolvedChannelOptions,
    events: DialEvents<Http2Connection>,
    onGoaway: (reason: string) => void,
  ) {
    this.#clock = clock;
    this.#target = target;
    this.#events = events;
    this.#allowExitOnIdle = options.allowExitOnIdle === true;
    this.startedAt = clock.monotonic();
    this.#progressAt = this.startedAt;
    const { address, path, tls } = target;
    const name = tls?.serverName ?? address.host;
    this.session = new ClientSession(
      {
        authority: options.authority ?? (path === undefined ? formatAddress(name, address.port) : name),
        isSecure: tls !== undefined,
        maxReceiveBytes: options.maxReceiveBytes,
        windowBytes: options.windowBytes,
        compression: options.compression,
      },
      clock,
      {
        onOutput: () => this.#link?.wake(),
        onReady: () => this.#becomeReady(),
        onGoing: () => this.#lose('the server accepts no new calls'),
        onGoaway,
        onError: (reason) => {
          // Flush the GOAWAY with the error before closing the socket.
          this.#stopDialing = () => this.#link?.end();
          this.#lose(reason);
        },
      },
    );
    this.#silence = new SilenceWatch({
      clock,
      pingMs: target.pingMs,
      answerMs: options.keepaliveTimeoutMs,
      ping: (onAnswer) => this.#ping(onAnswer),
      traffic: () => {
        const socket = this.#link?.socket;
        return {
          read: this.bytesReceived(),
          written: socket?.bytesWritten ?? 0,
          queued: socket?.writableLength ?? 0,
        };
      },
      onSilent: (silentMs) => this.#giveUp(`no data from the peer for ${Math.round(silentMs)} ms`),
    });
    this.#pingTimeoutMs = options.keepaliveTimeoutMs;
    const { connectTimeoutMs } = options;
    this.#timer = clock.setTimer(connectTimeoutMs, () =>
      this.#fail(`no connection within ${connectTimeoutMs} ms (waiting for ${this.#stage})`),
    );
    this.#resolve();
  }

  get ready(): boolean {
    return this.#phase === 'ready';
  }

  get busy(): boolean {
    return this.#calls > 0;
  }

  get keepaliveOverdue(): boolean {
    return this.#isOverdue(this.#clock.now());
  }

  now(): number {
    return this.#clock.monotonic();
  }

  bytesReceived(): number {
    return this.session.connection.bytesReceived;
  }

  bytesSent(): number {
    return this.#link?.bytesSent ?? 0;
  }

  progressAt(): number {
    const bytes = this.#link?.socket.bytesRead ?? 0;
    if (bytes !== this.#bytesSeen) {
      this.#bytesSeen = bytes;
      this.#progressAt = this.#clock.monotonic();
    }
    return this.#progressAt;
  }

  callStarted(): void {
    this.#calls += 1;
    if (this.#calls > 1) return;
    this.#silence.begin();
    if (this.#allowExitOnIdle) this.#link?.socket.ref();
  }

  /** The socket of a draining connection is closed when its last call ends. */
  callEnded(): void {
    this.#calls -= 1;
    if (this.#calls > 0) return;
    this.#silence.end();
    if (this.#allowExitOnIdle) this.#link?.socket.unref();
    if (this.#phase === 'over') this.#close('the connection is closed');
  }

  finishHandshake(): boolean {
    this.#timer.unref();
    this.#underTls?.unref();
    return this.#underTls !== undefined;
  }

  abandon(): void {
    this.#phase = 'over';
    this.#close('the connection is closed');
  }

  /**
   * Probes the connection with a ping if nothing has arrived since a timed-out call started, because the peer may be
   * dead or only slow. New calls wait for the ack, or for another connection if the ack is slow. Calls in flight stay
   * on this connection.
   */
  suspect(bytesBefore: number): void {
    if (this.#phase !== 'ready' || this.bytesReceived() !== bytesBefore) return;
    this.#probes = bytesBefore === this.#bytesAtAck ? this.#probes + 1 : 1;
    if (this.#probes > maxProbes) {
      this.#lose('the peer is not responding');
      return;
    }
    this.#probe();
  }

  checkIfOverdue(): void {
    if (this.#phase !== 'ready' || !this.keepaliveOverdue) return;
    // Restart the idle period, so that the call does not begin with a second ping.
    if (this.#calls === 0) this.#silence.end();
    this.#probe();
  }

  #probe(): void {
    this.#phase = 'doubted';
    this.#bytesSeen = this.#link?.socket.bytesRead ?? 0;
    this.#progressAt = this.#clock.monotonic();
    this.#timer = this.#clock.setTimer(this.#pingTimeoutMs, () => this.#lose('the peer is not responding'));
    this.#events.onDoubted(this);
    this.#ping(() => this.#regain());
  }

  #ping(onAck: () => void): void {
    const sentAt = this.#clock.now();
    this.session.connection.ping(() => {
      this.#aliveAt = sentAt;
      onAck();
    });
  }

  #isOverdue(now: number): boolean {
    return now - this.#aliveAt > this.#target.pingMs + this.#pingTimeoutMs;
  }

  /** Once the keepalive is overdue, only a ping ack counts. Other data may have waited in the socket during a freeze. */
  #onReceived(): void {
    const now = this.#clock.now();
    if (!this.#isOverdue(now)) this.#aliveAt = now;
  }

  retry(call: Runnable<CallHost>, options: RpcOptions): void {
    this.#events.onReturned(call, options);
  }

  #resolve(): void {
    const { address, localAddress, path } = this.#target;
    const { host, port } = address;
    if (path !== undefined) {
      this.#dial([{ path }]);
      return;
    }
    if (isIP(host) !== 0) {
      this.#dial([{ host, port, localAddress }]);
      return;
    }
    const resolving = new AbortController();
    this.#stopDialing = () => resolving.abort();
    const onResolved: Parameters<Lookup>[1] = (error, found) => {
      if (this.#phase !== 'dialing') return;
      if (error !== null) this.#fail(`name resolution of ${host} failed: ${error.message}`);
      else if (found.length === 0) this.#fail(`name resolution of ${host} failed: no addresses`);
      else this.#dial(found.map((one) => ({ host: one, port, localAddress })));
    };
    this.#target.lookup(host, onResolved, resolving.signal);
  }

  #dial(places: readonly Place[]): void {
    this.#stage = 'the TCP connection';
    const { tls } = this.#target;
    const memory = tls === undefined ? new ReadMemory() : undefined;
    this.#stopDialing = connectFirst(places, memory?.options, this.#clock, (error, socket) => {
      if (socket === undefined) this.#fail(error?.message ?? 'no connection');
      else if (this.#phase !== 'dialing') socket.destroy();
      else if (tls === undefined) this.#startHttp2(socket, 'HTTP/2 settings', memory);
      else this.#secure(socket, tls);
    });
  }

  #secure(socket: Socket, tls: TlsTarget): void {
    this.#stage = 'TLS and HTTP/2 settings';
    this.#underTls = socket;
    this.#progressAt = this.#clock.monotonic();
    this.#stopDialing = () => void socket.destroy();
    secure(socket, tls).then(
      (secured) => {
        if (this.#phase === 'dialing') this.#startHttp2(secured, this.#stage);
        else secured.destroy();
      },
      (error: unknown) =>
        this.#fail(
          explainBreak(true, `TLS: ${error instanceof Error ? error.message : String(error)}`, socket.bytesRead),
        ),
    );
  }

  #startHttp2(socket: Socket, stage: string, memory?: ReadMemory): void {
    this.#stage = stage;
    this.#progressAt = this.#clock.monotonic();
    this.#stopDialing = () => void socket.destroy();
    this.#link = new SocketLink(socket, this.#clock, memory);
    this.#link.start(
      this.session.connection,
      () => this.#onReceived(),
      () => this.#onClosed(socket),
    );
  }

  #onClosed({ errored, bytesRead }: Socket): void {
    const description = errored === null ? 'the connection was closed' : `the connection broke: ${errored.message}`;
    const isSecure = this.#target.tls !== undefined;
    const reason = this.#phase === 'dialing' ? explainBreak(isSecure, description, bytesRead) : description;
    this.#lose(reason);
    this.#close(reason);
  }

  #becomeReady(): void {
    if (this.#phase !== 'dialing') return;
    this.#phase = 'ready';
    this.#aliveAt = this.#clock.now();
    this.#timer.cancel();
    if (this.#allowExitOnIdle) this.#link?.socket.unref();
    this.#events.onReady(this);
  }

  #regain(): void {
    if (this.#phase !== 'doubted') return;
    this.#phase = 'ready';
    this.#bytesAtAck = this.bytesReceived();
    this.#timer.cancel();
    this.#events.onReady(this);
  }

  #fail(reason: string): void {
    if (this.#phase !== 'dialing') return;
    this.abandon();
    this.#events.onFailed(this, `${this.session.explain(reason)}${adviceFor(this.#target.address.host)}`);
  }

  /** Stops accepting new calls. Before the server's SETTINGS, this fails the connection attempt. */
  #lose(reason: string): void {
    if (this.#phase === 'dialing') this.#fail(reason);
    if (this.#phase !== 'ready' && this.#phase !== 'doubted') return;
    this.#phase = 'over';
    this.#events.onLost(this);
    if (this.#calls === 0) this.#close(reason);
  }

  #giveUp(reason: string): void {
    this.#lose(reason);
    this.#close(reason);
  }

  #close(reason: string): void {
    this.#timer.cancel();
    this.#silence.close();
    this.#stopDialing();
    this.session.close(reason);
  }
}

/** Returns a hint for a server that advertises its wildcard address, which works only from its own machine. */
function adviceFor(host: string): string {
  if (!/^(?:0\.0\.0\.0|::)$/.test(host)) return '';
  return ` (${host} is a wildcard address: configure the server to advertise an address that clients can reach)`;
}
