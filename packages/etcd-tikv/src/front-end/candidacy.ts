import type { Timing } from '../sequencer/timing.js';

/**
 * Remembers when a front end last had to give up the sequencer's role, so that it lets the other front ends try first.
 * Without that, front ends that all have the same problem would pass the role around forever.
 */
export class Candidacy {
  readonly #timing: Timing;
  #failedAt = -Infinity;
  #outnumberedAt = -Infinity;

  constructor(timing: Timing) {
    this.#timing = timing;
  }

  /**
   * Whether this front end gave up the role recently. It then does not offer to take over, and waits longer before it
   * replaces a sequencer that has stopped committing.
   */
  isBackingOff(now: number): boolean {
    return now - Math.max(this.#failedAt, this.#outnumberedAt) < this.#timing.backoffMs;
  }

  /** Records that this front end stepped down because its commits kept failing. */
  failed(now: number): void {
    this.#failedAt = now;
  }

  /** Records that this front end stepped down because most front ends could not reach it. */
  outnumbered(now: number): void {
    this.#outnumberedAt = now;
  }

  /**
   * Records how long this front end has followed another sequencer. A sequencer that lasts for `failingMs` must be
   * reachable by a majority, so the backoff from `outnumbered` is then cleared.
   */
  followed(ms: number): void {
    if (ms >= this.#timing.failingMs) this.#outnumberedAt = -Infinity;
  }
}
