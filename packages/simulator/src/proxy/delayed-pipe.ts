import type { Duplex } from 'node:stream';
import type { Clock, Random, Timer } from '@tikv-client/runtime';

/** A delayed piece of the stream. `null` bytes mark its end. */
type Chunk = { readonly dueAt: number; readonly bytes: Buffer | null };

/** The delay and bandwidth of one direction. */
export interface Pace {
  /** @default 0 */
  readonly latencyMs?: number | undefined;
  /** The maximum random delay that is added to the latency of each piece. @default 0 */
  readonly jitterMs?: number | undefined;
  /** @default no bound */
  readonly bytesPerSecond?: number | undefined;
  /**
   * The size of the pieces into which longer writes are split. They arrive a millisecond apart. @default no splitting
   */
  readonly pieceBytes?: number | undefined;
  readonly stalled: boolean;
}

export interface DelayedPipeDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** Called before bytes are forwarded. If it returns false, they are dropped. */
  readonly admits?: ((bytes: Buffer) => boolean) | undefined;
}

const betweenPiecesMs = 1;

/**
 * One direction of a proxied connection. It forwards bytes in order after a delay, and holds them while it is stalled.
 */
export class DelayedPipe {
  readonly #deps: DelayedPipeDeps;
  readonly #maxHeldBytes: number;
  #queue: Chunk[] = [];
  #held = 0;
  #busyUntil = 0;
  #pace: Pace = { stalled: false };
  #timer: Timer | undefined;
  #from: Duplex | undefined;
  #to: Duplex | undefined;

  constructor(deps: DelayedPipeDeps, maxHeldBytes: number) {
    this.#deps = deps;
    this.#maxHeldBytes = maxHeldBytes;
  }

  join(from: Duplex, to: Duplex): void {
    this.#from = from;
    this.#to = to;
    from.on('data', (bytes) => this.#take(bytes as Buffer));
    from.on('end', () => this.#take(null));
    to.on('drain', () => this.#flush());
    from.resume();
  }

  set(pace: Pace): void {
    this.#pace = pace;
    this.#flush();
  }

  close(): void {
    this.#timer?.cancel();
    this.#queue = [];
    this.#held = 0;
    this.#to = undefined;
  }

  #take(bytes: Buffer | null): void {
    const { pieceBytes = Infinity } = this.#pace;
    if (bytes === null || bytes.length <= pieceBytes) this.#hold(bytes, 0);
    else
      for (let at = 0; at < bytes.length; at += pieceBytes)
        this.#hold(bytes.subarray(at, at + pieceBytes), at === 0 ? 0 : betweenPiecesMs);
    this.#flush();
    if (this.#isFull()) this.#from?.pause();
  }

  #hold(bytes: Buffer | null, pauseMs: number): void {
    const { latencyMs = 0, jitterMs = 0, bytesPerSecond = Infinity } = this.#pace;
    const now = this.#deps.clock.monotonic();
    // A chunk's transmission begins after that of the earlier chunks.
    this.#busyUntil = Math.max(this.#busyUntil, now) + pauseMs + ((bytes?.length ?? 0) * 1000) / bytesPerSecond;
    const after = this.#queue.at(-1)?.dueAt ?? 0;
    const delayMs = latencyMs + (jitterMs === 0 ? 0 : this.#deps.random.next() * jitterMs);
    this.#queue.push({ dueAt: Math.max(after, this.#busyUntil + delayMs), bytes });
    this.#held += bytes?.length ?? 0;
  }

  #flush(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    const to = this.#to;
    if (this.#pace.stalled || to === undefined) return;
    while (this.#queue.length > 0) {
      const [chunk] = this.#queue;
      if (chunk === undefined) return;
      const waitMs = chunk.dueAt - this.#deps.clock.monotonic();
      if (waitMs > 0) {
        this.#timer = this.#deps.clock.setTimer(waitMs, () => this.#flush());
        return;
      }
      this.#queue.shift();
      if (chunk.bytes === null) to.end();
      else if (this.#deps.admits?.(chunk.bytes) !== false) to.write(chunk.bytes);
      this.#held -= chunk.bytes?.length ?? 0;
    }
    if (!this.#isFull()) this.#from?.resume();
  }

  #isFull(): boolean {
    return this.#held + (this.#to?.writableLength ?? 0) > this.#maxHeldBytes;
  }
}
