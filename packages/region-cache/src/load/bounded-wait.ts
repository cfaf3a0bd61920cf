import { DeadlineExceededError } from '@tikv-client/errors';
import { waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/**
 * Waits for shared work until this caller's deadline or abort. The work itself continues. `lastError` gives the cause
 * for the timeout error.
 */
export function boundedWait<T>(
  work: Promise<T>,
  clock: Clock,
  bounds: { readonly deadline: number; readonly signal?: AbortSignal | undefined },
  lastError: () => Error,
): Promise<T> {
  return waitWithin(work, clock, bounds, () => {
    const attempts = [{ kind: undefined, reason: lastError(), time: clock.now() }];
    return new DeadlineExceededError({ what: 'region lookup', attempts });
  });
}
