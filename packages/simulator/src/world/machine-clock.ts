import type { Clock, Timer } from '@tikv-client/runtime';

/** The error of a machine's clock. */
export interface ClockSkew {
  /** The offset of the wall clock in milliseconds. A positive offset is ahead. */
  readonly wallMs: number;
  /** The clock's speed relative to simulated time. It also applies to timers. */
  readonly rate: number;
}

/** Shorter waits, the rounding of a quotient, would not move time at all. */
const leastWaitMs = 1e-6;

/** The clock of one machine, which may be wrong. It is right until it is told otherwise. */
export class MachineClock implements Clock {
  readonly #world: Clock;
  #wallMs = 0;
  #rate = 1;
  /** One moment, on the world's clock and on this one: since then the rate holds. */
  #since = { world: 0, own: 0 };

  constructor(world: Clock) {
    this.#world = world;
  }

  /** From now on the clock is wrong in this way. What it has shown stays: `monotonic` never jumps. */
  skew({ wallMs, rate }: ClockSkew): void {
    if (!(rate > 0)) throw new RangeError(`rate must be above 0, got ${rate}`);
    this.#since = { world: this.#world.monotonic(), own: this.monotonic() };
    this.#wallMs = wallMs;
    this.#rate = rate;
  }

  now(): number {
    const ahead = this.monotonic() - this.#world.monotonic();
    return this.#world.now() + Math.floor(ahead) + this.#wallMs;
  }

  monotonic(): number {
    return this.toOwn(this.#world.monotonic());
  }

  /** What this clock shows at a moment of the world's `monotonic`. */
  toOwn(worldMs: number): number {
    return this.#since.own + (worldMs - this.#since.world) * this.#rate;
  }

  /** When this clock shows a time, on the world's `monotonic`. */
  toWorld(ownMs: number): number {
    return this.#since.world + (ownMs - this.#since.own) / this.#rate;
  }

  setTimer(ms: number, fn: () => void): Timer {
    const due = this.monotonic() + Math.max(ms, 0);
    const fire = (): void => {
      // The rate may have changed meanwhile: a timer comes late, and never early.
      if (this.monotonic() < due) timer = this.#world.setTimer(this.#waitUntil(due), fire);
      else fn();
    };
    let timer = this.#world.setTimer(this.#waitUntil(due), fire);
    return { cancel: () => timer.cancel(), unref: () => timer.unref() };
  }

  async sleep(ms: number, signal?: AbortSignal): Promise<void> {
    const due = this.monotonic() + Math.max(ms, 0);
    do await this.#world.sleep(this.#waitUntil(due), signal);
    while (this.monotonic() < due);
  }

  nextTurn(fn: () => void): void {
    this.#world.nextTurn(fn);
  }

  #waitUntil(due: number): number {
    const left = due - this.monotonic();
    return left > 0 ? Math.max(left / this.#rate, leastWaitMs) : 0;
  }
}
