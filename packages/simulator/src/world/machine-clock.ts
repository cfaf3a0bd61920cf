import type { Clock, Timer } from '@tikv-client/runtime';

/** The error of a machine's clock. */
export interface ClockSkew {
  /** The offset of the wall clock in milliseconds. A positive offset is ahead. */
  readonly wallMs: number;
  /** The clock's speed relative to simulated time. It also applies to timers. */
  readonly rate: number;
}

/**
 * The minimum wait in milliseconds. Rounding can leave a shorter wait, which would not advance simulated time at all.
 */
const minWaitMs = 1e-6;

/**
 * The clock of one simulated machine. It follows the simulation's shared clock (the world's clock) until `skew` is
 * called.
 */
export class MachineClock implements Clock {
  readonly #world: Clock;
  #wallMs = 0;
  #rate = 1;
  /** The instant at which the current rate took effect, on the world's clock and on this one. */
  #since = { world: 0, own: 0 };

  constructor(world: Clock) {
    this.#world = world;
  }

  /** Applies a skew from now on. `monotonic` stays continuous. */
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

  /** Converts the world's monotonic time to this clock's. */
  toOwn(worldMs: number): number {
    return this.#since.own + (worldMs - this.#since.world) * this.#rate;
  }

  /** Converts this clock's monotonic time to the world's. */
  toWorld(ownMs: number): number {
    return this.#since.world + (ownMs - this.#since.own) / this.#rate;
  }

  setTimer(ms: number, fn: () => void): Timer {
    const due = this.monotonic() + Math.max(ms, 0);
    const fire = (): void => {
      // The rate may have changed meanwhile. A timer may fire late, but never early.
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
    return left > 0 ? Math.max(left / this.#rate, minWaitMs) : 0;
  }
}
