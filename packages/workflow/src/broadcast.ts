import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/** Options of a {@link Broadcast}. */
export interface BroadcastOptions {
  /** The clock that measures timeouts. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** How many past events are retained for later `waitFor` calls. Default 1,000. */
  readonly maxKept?: number | undefined;
}

/** Limits of a wait. */
export interface WaitOptions {
  /** The timeout in milliseconds. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** Cancels the wait, which then rejects with `signal.reason`. */
  readonly signal?: AbortSignal | undefined;
}

/** An event channel that delivers to every subscriber and retains recent events for late readers. */
export class Broadcast<Event> {
  readonly #clock: Clock;
  readonly #maxKept: number;
  readonly #kept: Event[] = [];
  readonly #listeners = new Set<(event: Event) => void>();

  constructor({ clock = systemClock, maxKept = 1_000 }: BroadcastOptions = {}) {
    this.#clock = clock;
    this.#maxKept = maxKept;
  }

  /** The retained events, oldest first. */
  get events(): readonly Event[] {
    return [...this.#kept];
  }

  /** Retains an event and passes it synchronously to every subscriber. */
  publish(event: Event): void {
    this.#kept.push(event);
    if (this.#kept.length > this.#maxKept) this.#kept.shift();
    for (const listener of this.#listeners) listener(event);
  }

  /** Calls `listener` with every future event. Returns a function that unsubscribes. */
  subscribe(listener: (event: Event) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Waits for the first matching event, searching the retained events first. Rejects on timeout. */
  async waitFor(matches: (event: Event) => boolean, { timeoutMs = 30_000, signal }: WaitOptions = {}): Promise<Event> {
    const past = this.#kept.find(matches);
    if (past !== undefined) return past;
    let stop = (): void => {};
    const next = new Promise<Event>((resolve) => {
      stop = this.subscribe((event) => {
        if (matches(event)) resolve(event);
      });
    });
    const limits = { deadline: deadlineAfter(this.#clock, timeoutMs), signal };
    try {
      return await waitWithin(next, this.#clock, limits, () => new Error(`no matching event within ${timeoutMs} ms`));
    } finally {
      stop();
    }
  }
}
