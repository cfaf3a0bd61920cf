import { DeadlineExceededError } from '@tikv-client/errors';
import { waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { RetryCause } from '../request/retry-cause.js';

/**
 * Waits for work of our own that is under way, however it ends, but no longer than the call may take: then the error names `what`
 * was waited for, and its last retry cause.
 */
export async function until(
  work: Promise<void> | undefined,
  what: string,
  clock: Clock,
  limits: CallLimits,
  retryCause?: RetryCause,
): Promise<void> {
  if (work === undefined) return;
  const ended = work.catch(() => undefined);
  await waitWithin(ended, clock, limits, () => new DeadlineExceededError({ what, attempts: retryCause?.attempts }));
}
