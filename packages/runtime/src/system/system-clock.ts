import { performance } from 'node:perf_hooks';
import type { Clock, Timer } from '../clock.js';
import { sleepOn } from '../sleep.js';

/** The maximum delay of Node's timers. A longer one would fire immediately. */
const maxDelayMs = 2 ** 31 - 1;

/** The `Clock` of the real system. */
export const systemClock: Clock = Object.freeze({
  now: () => Date.now(),
  monotonic: () => performance.now(),
  setTimer: (ms: number, fn: () => void): Timer => new SystemTimer(ms, fn),
  sleep: (ms: number, signal?: AbortSignal): Promise<void> => sleepOn(systemClock, ms, signal),
  nextTurn: (fn: () => void): void => {
    setImmediate(fn);
  },
});

/**
 * A timer that lets pending socket input be read before it fires. Node runs timers before I/O, so after the process was
 * busy or descheduled, a deadline could otherwise expire although the response has already arrived.
 */
class SystemTimer implements Timer {
  readonly #fn: () => void;
  #due: NodeJS.Immediate | undefined;
  #remainingMs: number;
  #handle: NodeJS.Timeout;
  #unref = false;

  constructor(ms: number, fn: () => void) {
    this.#fn = fn;
    // Round up, because Node truncates fractions. A timer that fired early would have to be set again.
    this.#remainingMs = ms > 0 ? Math.ceil(ms) : 0;
    this.#handle = this.#arm();
  }

  cancel(): void {
    clearTimeout(this.#handle);
    clearImmediate(this.#due);
  }

  unref(): void {
    this.#unref = true;
    this.#handle.unref();
  }

  #arm(): NodeJS.Timeout {
    const delayMs = Math.min(this.#remainingMs, maxDelayMs);
    this.#remainingMs -= delayMs;
    const handle = setTimeout(() => this.#fire(), delayMs);
    if (this.#unref) handle.unref();
    return handle;
  }

  #fire(): void {
    if (this.#remainingMs > 0) this.#handle = this.#arm();
    else this.#due = setImmediate(this.#fn);
  }
}
