import type { Clock } from './clock.js';
import type { CallLimits } from './deadline.js';
import { followSignals } from './follow-signals.js';
import { waitWithin } from './wait.js';

/** The longest wait for the calls that a callback left in flight. */
const settleMs = 1000;

const nextTickAtLoad = process.nextTick.bind(process);

/**
 * Calls `fn` twice, after all pending microtasks. Test runners fake `setImmediate`, and Jest also `nextTick`.
 * Either its current value or the one at load time can be the fake.
 */
function afterMicrotasks(fn: () => void): void {
  process.nextTick(fn);
  nextTickAtLoad(fn);
}

/** Tracks the calls that one run of a `runTransaction` callback makes, to find a forgotten `await`. */
export class CallbackCalls {
  readonly #clock: Clock;
  readonly #limits: CallLimits;
  #inFlight = 0;
  #writes = 0;
  #onIdle: (() => void) | undefined;
  #commit: Promise<unknown> | undefined;

  /** `limits` are those of the `runTransaction` call. */
  constructor(clock: Clock, limits: CallLimits) {
    this.#clock = clock;
    this.#limits = limits;
  }

  /** The transaction's commit, once it has begun. */
  get commit(): Promise<unknown> | undefined {
    return this.#commit;
  }

  /** Counts a call as in flight until it settles. */
  async track<T>(call: Promise<T>): Promise<T> {
    this.#inFlight += 1;
    try {
      return await call;
    } finally {
      this.#inFlight -= 1;
      if (this.#inFlight === 0) this.#onIdle?.();
    }
  }

  /** Runs the commit within its own limits and those of `runTransaction`, which can therefore wait for its outcome. */
  async trackCommit<T>(own: CallLimits, commit: (limits: CallLimits) => Promise<T>): Promise<T> {
    const { deadline, signal } = this.#limits;
    const either = signal === undefined || signal === own.signal ? undefined : followSignals(own.signal, signal);
    const committing = commit({ deadline: Math.min(deadline, own.deadline), signal: either?.signal ?? own.signal });
    this.#commit = committing;
    try {
      return await committing;
    } finally {
      either?.release();
    }
  }

  /** Reports a write, or anything else that must not happen after the callback has returned. */
  noteWrite(): void {
    this.#writes += 1;
  }

  /**
   * Waits for the calls in flight and for those that follow them, and resolves to whether a write came in that time. It
   * leaves the commit at least half of the remaining time.
   */
  async writesFollow(): Promise<boolean> {
    const clock = this.#clock;
    const before = this.#writes;
    const now = clock.monotonic();
    const limits = { ...this.#limits, deadline: now + Math.min(settleMs, (this.#limits.deadline - now) / 2) };
    for (;;) {
      // The code after an `await`, even of a plain write, can be many microtasks away.
      await new Promise<void>(afterMicrotasks);
      if (this.#inFlight === 0 || clock.monotonic() >= limits.deadline) return this.#writes > before;
      const idle = new Promise<void>((resolve) => (this.#onIdle = resolve));
      const wait = waitWithin(idle, clock, limits, () => new Error('calls are still in flight'));
      await wait.catch(() => limits.signal?.throwIfAborted());
    }
  }
}
