import type { Clock, Timer } from './clock.js';

/**
 * Schedules the renewals of a hold on garbage collection. Renewals never overlap, and `stop` waits for the one in
 * progress, so that a late renewal cannot undo the removal of the hold.
 */
export class HoldRenewer {
  readonly #clock: Pick<Clock, 'setTimer'>;
  readonly #renew: () => Promise<number | undefined>;
  #timer: Timer | undefined;
  #renewals = Promise.resolve();
  #isQueued = false;
  #isStopped = false;

  /** `renew` must not reject. It resolves to the milliseconds until the next renewal, or to `undefined` for none. */
  constructor(clock: Pick<Clock, 'setTimer'>, renew: () => Promise<number | undefined>) {
    this.#clock = clock;
    this.#renew = renew;
  }

  /** Schedules the first renewal. `undefined` schedules none. */
  renewAfter(delayMs: number | undefined): void {
    if (!this.#isStopped && delayMs !== undefined) this.#timer = this.#clock.setTimer(delayMs, () => this.renewNow());
  }

  /** Renews ahead of the schedule. All calls during one renewal share the next one. */
  renewNow(): void {
    if (this.#isQueued) return;
    this.#isQueued = true;
    this.#renewals = this.#renewals.then(async () => {
      this.#isQueued = false;
      this.#timer?.cancel();
      if (!this.#isStopped) this.renewAfter(await this.#renew());
    });
  }

  /** Stops renewing for good. Resolves once no renewal is in progress. */
  stop(): Promise<void> {
    this.#isStopped = true;
    this.#timer?.cancel();
    return this.#renewals;
  }
}
