import type { Clock } from '@tikv-client/runtime';
import { payloadBytes } from './payload-bytes.js';

/** Responses up to this size are sent immediately. */
const largeBytes = 64 * 1024;

/** Sends one large response per event-loop iteration. Encoding hundreds at once would block the loop for seconds. */
export class LargeResponses {
  readonly #clock: Clock;
  #waiting: (() => void)[] = [];
  #next = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  isLarge(response: object): boolean {
    return payloadBytes(response) > largeBytes;
  }

  /** Calls `send` in a separate event-loop iteration. */
  enqueue(send: () => void): void {
    this.#waiting.push(send);
    if (this.#waiting.length === 1) this.#scheduleNext();
  }

  #scheduleNext(): void {
    this.#clock.nextTurn(() => {
      const send = this.#waiting[this.#next]!;
      this.#next += 1;
      if (this.#next < this.#waiting.length) this.#scheduleNext();
      else {
        this.#waiting = [];
        this.#next = 0;
      }
      send();
    });
  }
}
