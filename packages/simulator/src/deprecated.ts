import { smallestPart } from './run/smallest-part.js';
import type { Schedule } from './schedule/schedule.js';

/**
 * Finds the smallest part of a schedule that still fails. `fails` is called at most `maxRuns` times.
 * @deprecated Use `shrinkSeed`.
 */
export function shrinkSchedule<A>(
  schedule: Schedule<A>,
  fails: (part: Schedule<A>) => Promise<boolean>,
  maxRuns = 100,
): Promise<Schedule<A>> {
  return smallestPart(schedule, fails, maxRuns);
}
