import type { Timing } from '../sequencer/timing.js';

/**
 * Remembers why a front end last gave up the sequencer's role, so that it lets the others try first. Without that, front
 * ends that all have the same problem would pass the role around forever.
 */
export class Candidacy {
  readonly #timing: Timing;
  #failedAt = -Infinity;
  #outnumberedAt = -Infinity;

  constructor(timing: Timing) {
    this.#timing = timing;
  }

  /** Whether it has given up recently. It then offers no takeover, and waits longer for a stalled head. */
  isBackingOff(now: number): boolean {
    return now - Math.max(this.#failedAt, this.#outnumberedAt) < this.#timing.backoffMs;
  }

  /** Records that its batches kept failing. */
  failed(now: number): void {
    this.#failedAt = now;
  }

  /** Records that most front ends were cut off from it. */
  outnumbered(now: number): void {
    this.#outnumberedAt = now;
  }

  /** Records how long it has followed a sequencer. Only one that has a majority lasts for `failingMs`. */
  followed(ms: number): void {
    if (ms >= this.#timing.failingMs) this.#outnumberedAt = -Infinity;
  }
}
