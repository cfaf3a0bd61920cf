import type { Clock, Timer } from '@tikv-client/runtime';
import type { ChannelOptions } from '@tikv-client/http2';
import type { DialEvents, Dialed } from '@tikv-client/http2/building-blocks';
import type { ClientConnection, ClientHalf, ServedConnection } from './halves.js';
import { Link } from './link.js';
import type { LinkPolicy } from './link.js';

/** The parameters and network callbacks of a client's connections. */
export interface Dialing {
  readonly clock: Clock;
  readonly policy: LinkPolicy;
  readonly from: string;
  readonly to: string;
  readonly connectTimeoutMs: number;
  readonly keepaliveMs: number;
  readonly maxReceiveBytes: number;
  readonly tls: ChannelOptions['tls'];
  /** Called when the first packet arrives. Returns the server's half, or the reason why the connection is refused. */
  accept(connection: ClientConnection): ServedConnection | string;
  onOver(connection: MemoryConnection): void;
}

/** The client's half of one connection, with both directions of its link. */
export class MemoryConnection implements Dialed, ClientConnection {
  readonly startedAt: number;
  readonly dialing: Dialing;
  readonly toServer: Link;
  readonly toClient: Link;
  readonly calls = new Set<ClientHalf>();
  readonly #events: DialEvents<MemoryConnection>;
  readonly #timer: Timer;
  #server: ServedConnection | undefined;
  #state: 'connecting' | 'ready' | 'draining' | 'over' = 'connecting';
  #running = 0;

  constructor(dialing: Dialing, events: DialEvents<MemoryConnection>) {
    const { clock, policy, from, to, keepaliveMs, connectTimeoutMs } = dialing;
    this.dialing = dialing;
    this.#events = events;
    this.startedAt = clock.monotonic();
    const onBroken = () => this.breakOff('connection dropped');
    this.toServer = new Link(clock, policy, { from, to, keepaliveMs, onBroken });
    this.toClient = new Link(clock, policy, { from: to, to: from, keepaliveMs, onBroken });
    this.#timer = clock.setTimer(connectTimeoutMs, () => this.breakOff(`no connection within ${connectTimeoutMs} ms`));
    this.toServer.send(0, () => this.#arriveAtServer());
  }

  get ready(): boolean {
    return this.#state === 'ready';
  }

  get busy(): boolean {
    return this.#running > 0;
  }

  get server(): ServedConnection | undefined {
    return this.#server;
  }

  bytesReceived(): number {
    return this.toClient.bytesDelivered;
  }

  bytesSent(): number {
    return this.toServer.bytesDelivered;
  }

  progressAt(): number {
    return this.startedAt;
  }

  callStarted(): void {
    this.#running += 1;
  }

  callEnded(): void {
    this.#running -= 1;
    if (this.#running === 0 && this.#state === 'draining') this.abandon();
  }

  /**
   * Closes the client's side, and loses its unflushed packets. The server is notified by a packet, if the link delivers
   * it.
   */
  abandon(): void {
    if (this.#state === 'over') return;
    const server = this.#server;
    this.#leave();
    if (server === undefined) this.toServer.close();
    else {
      this.toServer.discardUnflushed();
      this.toServer.send(0, () => {
        server.onGone();
        this.toServer.close();
      });
    }
  }

  /** Reports that the server accepts no new calls. */
  goAway(): void {
    if (this.#state !== 'ready') return;
    this.#state = 'draining';
    this.#events.onLost(this);
    if (this.#running === 0) this.abandon();
  }

  /** Breaks the connection immediately, for both sides. */
  breakOff(reason: string): void {
    if (this.#state === 'over') {
      this.toServer.close();
      this.#server?.onGone();
      return;
    }
    const was = this.#state;
    this.#leave();
    this.toServer.close();
    this.#server?.onGone();
    for (const call of Array.from(this.calls)) call.onBroken(reason);
    if (was === 'connecting') this.#events.onFailed(this, reason);
    else if (was === 'ready') this.#events.onLost(this);
  }

  #leave(): void {
    this.#state = 'over';
    this.#timer.cancel();
    this.toClient.close();
    this.dialing.onOver(this);
  }

  #completeHandshake(): void {
    if (this.#state !== 'connecting') return;
    this.toClient.send(0, () => {
      if (this.#state !== 'connecting') return;
      this.#state = 'ready';
      this.#timer.cancel();
      this.#events.onReady(this);
    });
  }

  #arriveAtServer(): void {
    if (this.#state !== 'connecting') return;
    const accepted = this.dialing.accept(this);
    if (typeof accepted === 'string') {
      this.toClient.send(0, () => this.breakOff(accepted));
      return;
    }
    this.#server = accepted;
    if (accepted.from === undefined) this.#completeHandshake();
    else void accepted.from.then(() => this.#completeHandshake());
  }
}
