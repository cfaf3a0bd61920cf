import { types } from 'node:util';
import { throwLater } from '../protocol/throw-later.js';

/** The source of an inbox's messages. */
export interface Supply {
  /** Applies backpressure to the peer while the consumer is busy. */
  hold?(): void;
  release?(): void;
}

type Taker = (message: Uint8Array) => void | Promise<void>;

/**
 * A queue that delivers a stream's messages in order. While the consumer's promise for one message is pending, later
 * messages wait and backpressure is applied to the peer.
 */
export class Inbox {
  readonly #take: Taker;
  readonly #onRejected: (error: unknown) => void;
  readonly #supply: Supply;
  #waiting: (Uint8Array | (() => void))[] = [];
  #isBusy = false;

  /** Creates an inbox for the consumer `take`, which must not throw. */
  constructor(take: Taker, supply: Supply, onRejected: (error: unknown) => void = throwLater) {
    this.#take = take;
    this.#onRejected = onRejected;
    this.#supply = supply;
  }

  /** Delivers a message, or queues it if the consumer is busy. */
  deliver(message: Uint8Array): void {
    if (this.#isBusy) {
      this.#waiting.push(message);
      return;
    }
    const taking = this.#take(message);
    if (taking === undefined || !types.isPromise(taking)) return;
    this.#isBusy = true;
    this.#supply.hold?.();
    this.#await(taking);
  }

  /** Runs `step` once all earlier messages have been consumed. */
  after(step: () => void): void {
    if (this.#isBusy) this.#waiting.push(step);
    else step();
  }

  /** Discards everything that is queued. */
  clear(): void {
    this.#waiting = [];
  }

  #await(taking: Promise<void>): void {
    taking.then(
      () => this.#next(),
      (error: unknown) => {
        this.#onRejected(error);
        this.#next();
      },
    );
  }

  #next(): void {
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift()) {
      if (typeof next === 'function') {
        next();
        continue;
      }
      const taking = this.#take(next);
      if (taking === undefined || !types.isPromise(taking)) continue;
      this.#await(taking);
      return;
    }
    this.#isBusy = false;
    this.#supply.release?.();
  }
}
