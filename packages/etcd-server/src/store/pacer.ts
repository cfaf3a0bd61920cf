import type { Clock } from '@tikv-client/runtime';
import { turnsOf } from './work-in-turns.js';

/** Without `monotonic`, work cannot be timed, so it yields after each step and never sleeps. */
export type PacerClock = Pick<Clock, 'nextTurn' | 'setTimer'> & Partial<Pick<Clock, 'monotonic'>>;

/** The work between two sleeps, and between two yields once the job hurries. */
const sliceMs = { paced: 0.5, hurried: 10 };
/** A job's share of the time grows while it runs, so that a large job does not take twenty times as long. */
const share = { initial: 0.05, addedPerMs: 1 / 60_000, max: 0.5 };
/** A slice that waited for the disk or the scheduler must not cause a long sleep. */
const maxSleepMs = 50;

/**
 * Spreads one background job over time. Yielding is not enough for that: a write needs several event-loop iterations
 * on each of two members, and would wait for a slice of the job in each.
 */
export class Pacer {
  readonly #clock: PacerClock;
  readonly #isBehind: () => boolean;
  readonly #startedAt: number;
  #resumedAt: number;
  #isHurried = false;
  #wake: (() => void) | undefined;

  /** @param isBehind Once it has returned true, the job hurries. */
  constructor(clock: PacerClock, isBehind: () => boolean) {
    this.#clock = clock;
    this.#isBehind = isBehind;
    this.#startedAt = this.#now();
    this.#resumedAt = this.#startedAt;
  }

  /** Ends the current sleep. The rest of the job only yields to the event loop. */
  hurry(): void {
    this.#isHurried = true;
    this.#wake?.();
  }

  /** Await it after each short step of the job. */
  async pause(): Promise<void> {
    const now = this.#now();
    const workedMs = now - this.#resumedAt;
    // On a simulated clock, work takes no time. Other work must still get to run between the steps.
    const isTimed = workedMs > 0;
    if (isTimed && workedMs < (this.#isHurried ? sliceMs.hurried : sliceMs.paced)) return;
    this.#isHurried ||= this.#isBehind();
    if (isTimed && !this.#isHurried) {
      const allowed = Math.min(share.max, share.initial + share.addedPerMs * (now - this.#startedAt));
      await this.#sleep(Math.min(maxSleepMs, workedMs / allowed - workedMs));
    } else await turnsOf(this.#clock)();
    this.#resumedAt = this.#now();
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#clock.setTimer(ms, resolve);
      this.#wake = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  #now(): number {
    return this.#clock.monotonic?.() ?? 0;
  }
}
