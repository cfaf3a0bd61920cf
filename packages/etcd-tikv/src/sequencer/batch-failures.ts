import type { Timing } from './timing.js';

/**
 * Measures the time that a sequencer has lost to failed batches (TiKV transactions). One success does not reset the
 * total: a heartbeat writes only the store's metadata row, and a successful write proves nothing about the regions of
 * other keys.
 */
export class BatchFailures {
  readonly #timing: Timing;
  /** The current run of failures. If it includes client commands, only a commit that changes data ends it. */
  #streak: { since: number; hasCommands: boolean } | undefined;
  #failedAt = -Infinity;
  /** The total duration of the earlier runs of failures. A period of `failingMs` without a failure resets it. */
  #earlierMs = 0;

  constructor(timing: Timing) {
    this.#timing = timing;
  }

  /** Whether batches have failed for so long that another front end should become the sequencer. */
  get isExhausted(): boolean {
    return this.#earlierMs + this.#streakMs >= this.#timing.failingMs;
  }

  /**
   * Whether writes are failing now. This becomes false some time after the last failure, because a front end that
   * reports itself as not ready may get no further write to show that it has recovered.
   */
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
