import type { Clock } from '@tikv-client/runtime';
import { throwLater } from '../protocol/throw-later.js';

/** The longest time that existing connections wait while new ones are accepted, in milliseconds. */
const maxDeferMs = 200;

/**
 * Node takes one new connection in each turn of the event loop. Where a turn serves a hundred calls, the last of two hundred clients that
 * connect at once would wait for seconds. So while connections keep coming, what is said on others waits, and turns are short.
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

  /** A connection has come. */
  note(): void {
    this.#hasMore = true;
    if (this.#isBusy) return;
    this.#isBusy = true;
    this.#since = this.#clock.monotonic();
    this.#look();
  }

  /** While connections come: calls `act` once none has, in the order of the calls. */
  defer(act: () => void): void {
    this.#waiting.push(act);
  }

  #look(): void {
    this.#clock.nextTurn(() => {
      if (this.#hasMore && this.#clock.monotonic() - this.#since < maxDeferMs) {
        this.#hasMore = false;
        this.#look();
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
