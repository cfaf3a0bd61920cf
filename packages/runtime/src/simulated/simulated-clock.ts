import type { Clock, Timer } from '../clock.js';
import { sleepOn } from '../sleep.js';
import { afterMicrotasks } from '../system/loop-turn.js';
import { EventHeap } from './event-heap.js';
import type { HeapEvent } from './event-heap.js';

/** Options of a `SimulatedClock`. */
export interface SimulatedClockOptions {
  /** The initial wall-clock time, in milliseconds since the Unix epoch. @default 1_700_000_000_000 */
  readonly startMs?: number | undefined;
  /** The number of events without time advancing after which a run fails. @default 1_000_000 */
  readonly maxEventsPerInstant?: number | undefined;
}

/** Options of `SimulatedClock.runUntil`. */
export interface RunOptions {
  /** The simulated time after which the run fails, in milliseconds. @default 3_600_000 */
  readonly limitMs?: number | undefined;
}

/** The error of a `SimulatedClock` run that is out of events, exceeds its time limit, or is stuck at one instant. */
export class SimulationStalledError extends Error {
  /** The name of the error class. */
  override readonly name = 'SimulationStalledError';
  /** The simulated monotonic time of the failure, in milliseconds. */
  readonly atMs: number;

  constructor(message: string, atMs: number) {
    super(message);
    this.atMs = atMs;
  }
}

/**
 * The number of simulated events that are queued per real event-loop iteration. Node runs all microtasks between any
 * two events.
 */
const stepsPerIteration = 32;

interface SimulatedEvent extends HeapEvent {
  readonly fn: () => void;
}

/**
 * A `Clock` whose time advances only on request.
 *
 * Events run one at a time, ordered by time and then by creation. All microtasks run between two events. `nextTurn`
 * callbacks run before any timer of the same instant. If everything else is injected too, two runs with the same seed
 * are identical.
 * @example
 * ```ts
 * const clock = new SimulatedClock();
 * const work = clock.sleep(60_000).then(() => 'done');
 * await clock.runUntil(work); // 'done', without waiting a minute
 * ```
 */
export class SimulatedClock implements Clock {
  readonly #startMs: number;
  readonly #maxEventsPerInstant: number;
  readonly #timers = new EventHeap<SimulatedEvent>();
  #turns: (() => void)[] = [];
  #turn = 0;
  #sequence = 0;
  #time = 0;
  #wallOffsetMs = 0;
  #eventsAtInstant = 0;
  #events = 0;
  #running = false;

  constructor(options: SimulatedClockOptions = {}) {
    this.#startMs = options.startMs ?? 1_700_000_000_000;
    this.#maxEventsPerInstant = options.maxEventsPerInstant ?? 1_000_000;
  }

  /** Returns the simulated wall-clock time in milliseconds since the Unix epoch. */
  now(): number {
    return this.#startMs + Math.floor(this.#time) + this.#wallOffsetMs;
  }

  /** Returns the simulated milliseconds since the clock was created. */
  monotonic(): number {
    return this.#time;
  }

  /** Calls `fn` once, after `ms` simulated milliseconds. */
  setTimer(ms: number, fn: () => void): Timer {
    const time = this.#time + (ms > 0 ? ms : 0);
    const event: SimulatedEvent = { time, sequence: this.#sequence++, slot: -1, fn };
    // A timer at infinity never fires.
    if (time !== Infinity) this.#timers.push(event);
    return { cancel: () => void this.#timers.remove(event), unref() {} };
  }

  /** Resolves after `ms` simulated milliseconds, or rejects with `signal.reason` when `signal` is aborted. */
  sleep(ms: number, signal?: AbortSignal): Promise<void> {
    return sleepOn(this, ms, signal);
  }

  /** Calls `fn` as a separate event, before time advances. */
  nextTurn(fn: () => void): void {
    this.#turns.push(fn);
  }

  /** The number of timers that have neither fired nor been cancelled. */
  get pendingTimers(): number {
    return this.#timers.size;
  }

  /** The monotonic time of the earliest timer, or `undefined` if there is none. */
  get nextTimerAt(): number | undefined {
    return this.#timers.peek()?.time;
  }

  /** The number of events run so far. It is a cheap fingerprint for comparing two runs. */
  get eventCount(): number {
    return this.#events;
  }

  /** Steps the wall clock by `ms`, as an operator or NTP would. Monotonic time and timers are not affected. */
  stepWall(ms: number): void {
    this.#wallOffsetMs += ms;
  }

  /** Advances time by exactly `ms` milliseconds, running every event that becomes due. */
  advance(ms: number): Promise<void> {
    if (!(ms >= 0 && ms < Infinity)) throw new RangeError(`advance: ms must be finite and not negative, got ${ms}`);
    const end = this.#time + ms;
    return this.#run(() => {
      if (this.#step(end)) return false;
      this.#moveTo(end);
      return true;
    });
  }

  /**
   * Runs events until a predicate is true or a promise settles, and returns the promise's result. A predicate is
   * checked after every event.
   * @throws `SimulationStalledError` if no events are left or `limitMs` has passed.
   */
  async runUntil<T>(condition: (() => boolean) | PromiseLike<T>, options: RunOptions = {}): Promise<T | undefined> {
    const limitMs = options.limitMs ?? 3_600_000;
    const end = this.#time + limitMs;
    const awaited = typeof condition === 'function' ? undefined : observe(condition);
    const met = typeof condition === 'function' ? condition : () => awaited?.state !== 'pending';
    await this.#run(() => {
      if (met()) return true;
      if (this.#step(end)) return false;
      const idle = this.#timers.size === 0;
      if (!idle) this.#moveTo(end);
      const why = idle ? 'nothing is left to run' : `the limit of ${limitMs} ms has passed`;
      throw new SimulationStalledError(`runUntil: ${why}, and the condition is not met`, this.#time);
    });
    if (awaited?.state === 'rejected') throw awaited.reason;
    return awaited?.value;
  }

  /** Runs the events that are due now, without advancing time. */
  settle(): Promise<void> {
    return this.advance(0);
  }

  /** Runs one event that is due by `end`. Returns false if there is none. */
  #step(end: number): boolean {
    const turn = this.#turns[this.#turn];
    if (turn !== undefined) {
      this.#turn += 1;
      if (this.#turn === this.#turns.length) {
        this.#turns = [];
        this.#turn = 0;
      }
      this.#count();
      turn();
      return true;
    }
    const next = this.#timers.peek();
    if (next === undefined || next.time > end) return false;
    this.#timers.remove(next);
    this.#moveTo(next.time);
    this.#count();
    next.fn();
    return true;
  }

  #moveTo(time: number): void {
    if (time <= this.#time) return;
    this.#time = time;
    this.#eventsAtInstant = 0;
  }

  #count(): void {
    this.#events += 1;
    this.#eventsAtInstant += 1;
    if (this.#eventsAtInstant <= this.#maxEventsPerInstant) return;
    this.#eventsAtInstant = 0;
    throw new SimulationStalledError(
      `time is stuck: over ${this.#maxEventsPerInstant} events at one instant`,
      this.#time,
    );
  }

  /** Calls `step` until it returns true or throws, and runs all microtasks between calls. */
  #run(step: () => boolean): Promise<void> {
    if (this.#running) throw new Error('the simulated clock is already running: await the previous run first');
    this.#running = true;
    return new Promise((resolve, reject) => {
      let over = false;
      let queued = 0;
      const end = (settle: () => void) => {
        over = true;
        this.#running = false;
        settle();
      };
      const turn = () => {
        queued -= 1;
        if (over) return;
        try {
          if (step()) end(resolve);
          else if (queued === 0) queue();
        } catch (error) {
          end(() => reject(error));
        }
      };
      // Queue several steps at once, because a real event-loop iteration costs more than a simulated event.
      const queue = () => {
        while (queued < stepsPerIteration) {
          queued += 1;
          afterMicrotasks(turn);
        }
      };
      queue();
    });
  }
}

interface Observed<T> {
  state: 'pending' | 'fulfilled' | 'rejected';
  value: T | undefined;
  reason: unknown;
}

function observe<T>(promise: PromiseLike<T>): Observed<T> {
  const seen: Observed<T> = { state: 'pending', value: undefined, reason: undefined };
  promise.then(
    (value) => {
      seen.state = 'fulfilled';
      seen.value = value;
    },
    (reason: unknown) => {
      seen.state = 'rejected';
      seen.reason = reason;
    },
  );
  return seen;
}
