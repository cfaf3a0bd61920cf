import type { Clock } from '@tikv-client/runtime';
import { throwLater } from '../protocol/throw-later.js';

/** The longest time that existing connections wait while new ones are accepted, in milliseconds. */
const maxDeferMs = 200;

/**
 * Gives priority to accepting new connections. Node accepts only one per event-loop iteration. If each iteration serves
 * a hundred calls, the last of two hundred simultaneous clients waits for seconds. While connections keep arriving,
 * input on the existing ones is therefore deferred, which keeps the iterations short.
 */
export class Arrivals {
  readonly #clock: Pick<Clock, 'monotonic' | 'nextTurn'>;
  #isBusy = false;
  #hasMore = false;
  #since = 0;
  #waiting: (() => void)[] = [];

  constructor(clock: Pick<Clock, 'monotonic' | 'nextTurn'>) {
    this.#clock = clock;
  }

  get isBusy(): boolean {
    return this.#isBusy;
  }

  /** Records a new connection. */
  note(): void {
    this.#hasMore = true;
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#since = this.#clock.monotonic();
    this.#check();
  }

  /** Queues `act` until connections stop arriving. Call it only while `isBusy`. Queued functions run in order. */
  defer(act: () => void): void {
    this.#waiting.push(act);
  }

  #check(): void {
    this.#clock.nextTurn(() => {
      if (this.#hasMore && this.#clock.monotonic() - this.#since < maxDeferMs) {
        this.#hasMore = false;
        this.#check();
        return;
      }
      this.#isBusy = false;
      const waiting = this.#waiting;
      this.#waiting = [];
      for (const act of waiting) {
        try {
          act();
        } catch (error) {
          throwLater(error);
        }
      }
    });
  }
}
