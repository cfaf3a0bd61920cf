import { DeadlineExceededError } from '@tikv-client/errors';
import { waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';

/**
 * Waits for shared work no longer than this caller may: until its deadline or its signal. The work itself goes on. `lastError`
 * tells what it is held up by.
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
