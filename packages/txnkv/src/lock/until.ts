import { DeadlineExceededError } from '@tikv-client/errors';
import { waitWithin } from '@tikv-client/runtime';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import type { RetryCause } from '../request/retry-cause.js';

/**
 * Waits until `work` has succeeded or failed, within the call's deadline. On timeout, the error names `what` and the
 * last retry cause.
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
