import { DeadlineExceededError } from '@tikv-client/errors';
import { runWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { RetryCause } from '../request/retry-cause.js';

/**
 * Runs work that takes a signal but no deadline. The signal is aborted with `DeadlineExceededError` at the deadline.
 */
export async function withDeadline<T>(
  clock: Clock,
  limits: CallLimits,
  what: string,
  work: (signal: AbortSignal) => Promise<T>,
  retryCause?: RetryCause,
): Promise<T> {
  return runWithin(work, clock, limits, () => new DeadlineExceededError({ what, attempts: retryCause?.attempts }));
}
