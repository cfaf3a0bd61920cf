import type { Clock } from '@tikv-client/runtime';
import type { Region } from '../region/region.js';

/** A lookup in flight, and the key range that it is expected to cover. */
export interface Flight {
  readonly start: string;
  readonly end: string;
  /** The regions found, including any that the cache rejected because it had newer ones. */
  readonly done: Promise<readonly Region[]>;
  /** On the monotonic scale of the clock. */
  readonly startedAt: number;
}

/**
 * Tracks region lookups in flight by the key range that they are expected to cover. A cache miss inside such a range
 * waits for that lookup, and then checks the cache again. Any other miss starts a new lookup. So does a miss long after
 * the covering lookup began, because that lookup may be stuck on a fault that has since healed.
 */
export class Flights {
  readonly #flights = new Set<Flight>();
  readonly #clock: Clock;
  readonly #joinMs: number;

  /** New callers do not join a lookup that is older than `joinMs`. */
  constructor(clock: Clock, joinMs: number) {
    this.#clock = clock;
    this.#joinMs = joinMs;
  }

  get size(): number {
    return this.#flights.size;
  }

  covering(key: string): Flight | undefined {
    for (const flight of this.#flights) {
      if (key >= flight.start && (flight.end === '' || key < flight.end) && this.#isYoung(flight)) return flight;
    }
    return undefined;
  }

  /** Like `covering`, for the key just before `key`. An empty key means the end of the key space. */
  coveringEnd(key: string): Flight | undefined {
    for (const flight of this.#flights) {
      const covers = key === '' ? flight.end === '' : key > flight.start && (flight.end === '' || key <= flight.end);
      if (covers && this.#isYoung(flight)) return flight;
    }
    return undefined;
  }

  start(start: string, end: string, run: () => Promise<readonly Region[]>): Flight {
    const startedAt = this.#clock.monotonic();
    const flight: Flight = { start, end, startedAt, done: run().finally(() => this.#flights.delete(flight)) };
    // Waiters still receive the failure. This handler prevents an unhandled rejection if every waiter has given up.
    flight.done.catch(() => undefined);
    this.#flights.add(flight);
    return flight;
  }

  #isYoung({ startedAt }: Flight): boolean {
    return this.#clock.monotonic() - startedAt < this.#joinMs;
  }
}
