/** A pending timer, as returned by `Clock.setTimer`. */
export interface Timer {
  /** Cancels the timer. Does nothing if it has already fired or been cancelled. */
  cancel(): void;
  /** Lets the process exit while this timer is pending (system clock only; the simulated clock ignores it). */
  unref(): void;
}

/** A source of time and timers. Use `systemClock` in production, and a `SimulatedClock` in tests and simulations. */
export interface Clock {
  /** Returns the wall-clock time in milliseconds since the Unix epoch. */
  now(): number;
  /** Returns the monotonic time in fractional milliseconds, from an arbitrary origin. Deadlines use this scale. */
  monotonic(): number;
  /** Calls `fn` once, `ms` milliseconds from now. */
  setTimer(ms: number, fn: () => void): Timer;
  /** Resolves after `ms` milliseconds; rejects with `signal.reason` as soon as `signal` is aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void>;
  /** Calls `fn` in the next event-loop iteration. A simulated clock calls it before time advances. */
  nextTurn(fn: () => void): void;
}
