import type { Clock, Timer } from '@tikv-client/runtime';

/**
 * The outcome for one packet in a `MemoryNetwork`.
 *
 * - `{ delayMs }` delivers the packet after that delay, where 0 means the next event-loop iteration. With
 *   `bytesPerSecond`, the packet is first transmitted at that rate, behind the connection's earlier packets.
 *   Connections do not share bandwidth.
 * - `'drop-connection'` breaks the connection for both sides.
 * - `'stall'` holds the packet, and all later packets in that direction, until `MemoryNetwork.wake`.
 */
export type LinkVerdict =
  | { readonly delayMs: number; readonly bytesPerSecond?: number | undefined }
  | 'drop-connection'
  | 'stall';

/**
 * A function that decides the latency and faults of a `MemoryNetwork`. It is called when a packet is sent, and again on
 * `wake` for a stalled one. `from` and `to` are client host names and server addresses. Connecting, closing and GOAWAY
 * are packets of 0 bytes.
 */
export type LinkPolicy = (from: string, to: string, bytes: number) => LinkVerdict;

/** The packets that a socket would write with one system call. */
interface Batch {
  isDiscarded: boolean;
}

interface Packet {
  readonly bytes: number;
  readonly batch: Batch;
  readonly deliver: () => void;
}

const settled = Promise.resolve();
/** Saved at load, because Jest's fake timers replace it. */
const nextTick = process.nextTick.bind(process);

export interface LinkEnds {
  readonly from: string;
  readonly to: string;
  /** The time after which a stalled direction breaks the connection, as HTTP/2 keepalive would. */
  readonly keepaliveMs: number;
  onBroken(): void;
}

/** One direction of a connection: packets arrive in the order they were sent, or not at all. */
export class Link {
  readonly #clock: Clock;
  readonly #policy: LinkPolicy;
  readonly #ends: LinkEnds;
  readonly #inFlight: Packet[] = [];
  #held: Packet[] = [];
  #unflushed: Batch | undefined;
  #transmittedAt = -Infinity;
  #arrivesAt = -Infinity;
  #keepalive: Timer | undefined;
  #closed = false;
  #bytesDelivered = 0;

  constructor(clock: Clock, policy: LinkPolicy, ends: LinkEnds) {
    this.#clock = clock;
    this.#policy = policy;
    this.#ends = ends;
  }

  get bytesDelivered(): number {
    return this.#bytesDelivered;
  }

  get stalled(): boolean {
    return this.#held.length > 0;
  }

  send(bytes: number, deliver: () => void): void {
    if (this.#closed) return;
    const packet = { bytes, batch: (this.#unflushed ??= this.#beginBatch()), deliver };
    if (this.stalled) this.#held.push(packet);
    else this.#admit(packet);
  }

  /** Loses the packets that a socket would not have written yet. Earlier and later packets still arrive. */
  discardUnflushed(): void {
    if (this.#unflushed !== undefined) this.#unflushed.isDiscarded = true;
    this.#unflushed = undefined;
  }

  /** Runs the policy again for the stalled packets. */
  wake(): void {
    const held = this.#held;
    if (held.length === 0) return;
    this.#held = [];
    this.#keepalive?.cancel();
    for (const packet of held) {
      if (this.#closed) return;
      if (this.stalled) this.#held.push(packet);
      else this.#admit(packet);
    }
  }

  close(): void {
    this.#closed = true;
    this.#held = [];
    this.#inFlight.length = 0;
    this.#keepalive?.cancel();
  }

  /**
   * A batch is flushed once the pending microtasks have run, as in the HTTP/2 transport. That is before the clock's next
   * event, so it needs no event of its own.
   */
  #beginBatch(): Batch {
    void settled.then(() => nextTick(() => (this.#unflushed = undefined)));
    return { isDiscarded: false };
  }

  #admit(packet: Packet): void {
    const verdict = this.#policy(this.#ends.from, this.#ends.to, packet.bytes);
    if (verdict === 'drop-connection') {
      this.close();
      this.#clock.nextTurn(() => this.#ends.onBroken());
      return;
    }
    if (verdict === 'stall') {
      this.#held.push(packet);
      this.#keepalive = this.#clock.setTimer(this.#ends.keepaliveMs, () => this.#ends.onBroken());
      return;
    }
    const now = this.#clock.monotonic();
    const transmitMs = (1_000 * packet.bytes) / (verdict.bytesPerSecond ?? Infinity);
    this.#transmittedAt = Math.max(this.#transmittedAt, now) + transmitMs;
    this.#arrivesAt = Math.max(this.#arrivesAt, this.#transmittedAt + Math.max(0, verdict.delayMs));
    this.#inFlight.push(packet);
    // Each event delivers the oldest packet, so that packets stay in order even if a `nextTurn` callback overtakes a
    // timer.
    if (this.#arrivesAt <= now) this.#clock.nextTurn(() => this.#arrive());
    else this.#clock.setTimer(this.#arrivesAt - now, () => this.#arrive());
  }

  #arrive(): void {
    const packet = this.#inFlight.shift();
    if (packet === undefined || packet.batch.isDiscarded) return;
    this.#bytesDelivered += packet.bytes;
    packet.deliver();
  }
}
