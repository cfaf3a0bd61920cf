import { backoffKinds } from '@tikv-client/backoff';
import { extractPhysical } from '@tikv-client/codec';
import { CommitTsLagError } from '@tikv-client/errors';
import type { CallLimits } from '@tikv-client/runtime';
import { lazyBackoffer } from '../request/new-backoffer.js';
import type { RequestComponents } from '../request/components.js';
import type { RecentTimestamp } from './recent-timestamp.js';

/** A commit's wait for PD's timestamps to pass `untilTs`, for at most `timeoutMs`. */
export interface CommitWait {
  readonly untilTs: bigint;
  readonly timeoutMs: number;
}

/** The components needed to wait for a timestamp. */
export type WaitComponents = RequestComponents & { readonly timestamps: RecentTimestamp };

const noBudget = { maxSleepMs: 0, weighted: false };

/**
 * Gets a new timestamp above `wait.untilTs`. Rejects immediately with `CommitTsLagError` if that would take too long.
 */
export function timestampWaitedFor(
  components: WaitComponents,
  wait: CommitWait | undefined,
  limits: CallLimits,
): Promise<bigint> {
  return wait === undefined ? components.timestamps.fresh(limits) : waitFor(components, wait, limits);
}

async function waitFor(
  components: WaitComponents,
  { untilTs, timeoutMs }: CommitWait,
  limits: CallLimits,
): Promise<bigint> {
  const { clock } = components;
  let timestamp = await components.timestamps.fresh(limits);
  if (timestamp > untilTs) return timestamp;
  const end = clock.monotonic() + timeoutMs;
  const backoffer = lazyBackoffer(components, noBudget, limits);
  while (timestamp <= untilTs) {
    const error = new CommitTsLagError(timestamp, untilTs);
    const left = end - clock.monotonic();
    if (left <= 0 || extractPhysical(untilTs) - extractPhysical(timestamp) > left) throw error;
    await backoffer().backoffWithMax(backoffKinds.commitTsLag, left, error);
    timestamp = await components.timestamps.fresh(limits);
  }
  return timestamp;
}
