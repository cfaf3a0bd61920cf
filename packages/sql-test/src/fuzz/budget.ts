import { InvalidArgumentError } from '@tikv-client/errors';
import { systemClock } from '@tikv-client/runtime';
import type { ComparisonOptions } from '../differential/comparison.js';
import { schedulesPerTable } from './generate-schedule.js';

/** Options of `fuzzServers`. */
export interface FuzzServersOptions extends Omit<ComparisonOptions, 'allow'> {
  /**
   * How long to start new schedules, in milliseconds. Default 60,000, or no limit if `schedules` is set. On one server,
   * shrinking stops 20 s later.
   */
  readonly durationMs?: number | undefined;
  /** The maximum number of schedules. Default: no limit. */
  readonly schedules?: number | undefined;
  /** The number of schedules that run concurrently. Each needs up to nine connections on each side. Default 8. */
  readonly workers?: number | undefined;
  /** The signatures of known findings, which are only counted. `wait: *` accepts every difference in a lock wait. */
  readonly accepted?: readonly string[] | undefined;
}

/** How long after the duration the findings on one server are still shrunk. */
const shrinkingMarginMs = 20_000;

/** Hands out the numbers of schedules to workers, until the time or the count is used up. */
export class Budget {
  readonly workers: number;
  readonly hasTime: () => boolean;
  readonly hasTimeToShrink: () => boolean;
  readonly #schedules: number;
  #tables = 0;

  /** The time starts with the first schedule, so the probes do not count. Throws InvalidArgumentError. */
  constructor(options: Pick<FuzzServersOptions, 'durationMs' | 'schedules' | 'workers' | 'clock'>) {
    for (const name of ['durationMs', 'schedules', 'workers'] as const) {
      const value = options[name];
      if (value !== undefined && !(Number.isSafeInteger(value) && value > 0))
        throw InvalidArgumentError.of(name, 'a positive integer', value);
    }
    const { clock = systemClock, durationMs = options.schedules === undefined ? 60_000 : Infinity } = options;
    let end: number | undefined;
    this.workers = options.workers ?? 8;
    this.hasTime = () => clock.monotonic() < (end ??= clock.monotonic() + durationMs);
    this.hasTimeToShrink = () => clock.monotonic() < (end ?? Infinity) + shrinkingMarginMs;
    this.#schedules = options.schedules ?? Infinity;
  }

  /** Yields one worker's schedules. Those that share a table definition go to the same worker. */
  *schedules(): Generator<{ readonly number: number; readonly sharesTable: boolean }> {
    for (;;) {
      const start = this.#tables++ * schedulesPerTable;
      for (let number = start; number < start + schedulesPerTable; number++) {
        if (number >= this.#schedules || !this.hasTime()) return;
        yield { number, sharesTable: number > start };
      }
    }
  }
}
