import { deadlineAfter, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

export interface BroadcastOptions {
  readonly clock?: Clock | undefined;
  /** How many past events are kept for those who ask later. Default 1,000. */
  readonly maxKept?: number | undefined;
}

export interface WaitOptions {
  /** Default 30,000. */
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** Events that everybody hears, late comers as well. */
export class Broadcast<Event> {
  readonly #clock: Clock;
  readonly #maxKept: number;
  readonly #kept: Event[] = [];
  readonly #listeners = new Set<(event: Event) => void>();

  constructor({ clock = systemClock, maxKept = 1_000 }: BroadcastOptions = {}) {
    this.#clock = clock;
    this.#maxKept = maxKept;
  }

  /** What was said so far, oldest first. */
  get events(): readonly Event[] {
    return [...this.#kept];
  }

  publish(event: Event): void {
    this.#kept.push(event);
    if (this.#kept.length > this.#maxKept) this.#kept.shift();
    for (const listener of this.#listeners) listener(event);
  }

  /** Calls `listener` with every event from now on; the function it returns ends that. */
  subscribe(listener: (event: Event) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** The first event that fits, past ones first. Rejects with `Error` when none comes in time. */
  async waitFor(fits: (event: Event) => boolean, { timeoutMs = 30_000, signal }: WaitOptions = {}): Promise<Event> {
    const past = this.#kept.find(fits);
    if (past !== undefined) return past;
    let stop = (): void => {};
    const next = new Promise<Event>((resolve) => {
      stop = this.subscribe((event) => {
        if (fits(event)) resolve(event);
      });
    });
    const limits = { deadline: deadlineAfter(this.#clock, timeoutMs), signal };
    try {
      return await waitWithin(next, this.#clock, limits, () => new Error(`no such event within ${timeoutMs} ms`));
    } finally {
      stop();
    }
  }
}
