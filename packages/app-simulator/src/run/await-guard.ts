import type { Clock } from '@tikv-client/runtime';
import { RunFailure } from './run-failure.js';
import type { AppRequest } from './system.js';

/** Code lives this long after it returns, so that its clients commit their secondary keys and forgotten calls show. */
export const lingerMs = 100;

/** Detects a forgotten `await`: a response that arrives after the calling code has returned. */
export class AwaitGuard {
  isArmed = false;
  readonly #clock: Clock;
  readonly #kind: RunFailure['kind'];
  readonly #actor: string;
  #hasScanned = false;

  constructor(clock: Clock, kind: RunFailure['kind'], actor: string) {
    this.#clock = clock;
    this.#kind = kind;
    this.#actor = actor;
  }

  /** Fails the run if the response is late. Dropping it keeps the forgotten code from causing an unhandled rejection. */
  onResponse({ text, mayBeBackground, isScan }: AppRequest): 'deliver' | 'drop' {
    if (isScan === true && !this.isArmed) this.#hasScanned = true;
    // An iterator reads ahead, so a loop that leaves it early leaves a request in flight.
    if (isScan === true && this.#hasScanned) return 'deliver';
    if (!this.isArmed || mayBeBackground === true) return 'deliver';
    const message = `${this.#actor} returned before its request "${text}" completed; await every call`;
    this.#clock.nextTurn(() => {
      throw new RunFailure(this.#kind, message);
    });
    return 'drop';
  }
}
