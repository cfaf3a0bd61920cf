import type { Clock } from '@tikv-client/runtime';

/**
 * The clock against which leases expire. A lease can be renewed only while TiKV confirms that this front end is the
 * sequencer, so the clock stops `slackMs` after the last confirmation. An outage of any length therefore takes at most
 * `slackMs` from a lease's TTL.
 */
export class LeaseTime {
  readonly #clock: Pick<Clock, 'monotonic'>;
  readonly #slackMs: number;
  /** The monotonic time up to which lease time runs without a further confirmation. */
  #runsUntil: number;
  #lostMs = 0;

  constructor(clock: Pick<Clock, 'monotonic'>, slackMs: number) {
    this.#clock = clock;
    this.#slackMs = slackMs;
    this.#runsUntil = clock.monotonic();
  }

  now(): number {
    return Math.min(this.#clock.monotonic(), this.#runsUntil) - this.#lostMs;
  }

  /** Records that TiKV has just confirmed this front end as the sequencer, and that renewals can reach it. */
  confirmed(): void {
    const now = this.#clock.monotonic();
    this.#lostMs += Math.max(0, now - this.#runsUntil);
    this.#runsUntil = now + this.#slackMs;
  }
}
