import type { Timing } from './timing.js';

/**
 * Measures the time that a sequencer has lost to failed batches. A heartbeat writes only the head, so its success proves
 * nothing about the regions that a write needs. A write that succeeds proves nothing about the regions of other keys.
 */
export class BatchFailures {
  readonly #timing: Timing;
  /** The failures since the last commit that showed that they are over. */
  #streak: { since: number; hasCommands: boolean } | undefined;
  #failedAt = -Infinity;
  /** The length of the earlier streaks. A quiet period of `failingMs` resets it. */
  #earlierMs = 0;

  constructor(timing: Timing) {
    this.#timing = timing;
  }

  /** Whether another front end should get a chance. */
  get isExhausted(): boolean {
    return this.#earlierMs + this.#streakMs >= this.#timing.failingMs;
  }

  /** Whether writes are failing now. It wears off, because a front end that is not ready may get no further write. */
  isFailing(now: number): boolean {
    const { requestMs, stallMs } = this.#timing;
    return this.#streakMs >= stallMs && now - this.#failedAt < 2 * requestMs;
  }

  /** Records a batch that has failed, or whose outcome is still unknown. */
  failed(startedAt: number, now: number, hasCommands: boolean): void {
    // A streak stays open while no write arrives. A long pause within it is not time that writes have lost.
    const pauseMs = startedAt - this.#failedAt;
    if (this.#streak !== undefined && pauseMs >= this.#timing.failingMs) this.#streak.since += pauseMs;
    this.#streak ??= { since: startedAt, hasCommands };
    this.#streak.hasCommands ||= hasCommands;
    this.#failedAt = now;
  }

  committed(now: number, hasEffect: boolean): void {
    if (this.#streak?.hasCommands === true && !hasEffect) return;
    this.#earlierMs = now - this.#failedAt >= this.#timing.failingMs ? 0 : this.#earlierMs + this.#streakMs;
    this.#streak = undefined;
  }

  get #streakMs(): number {
    return this.#streak === undefined ? 0 : this.#failedAt - this.#streak.since;
  }
}
