import { DeadlineExceededError } from '@tikv-client/errors';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import { waitWithin } from '@tikv-client/runtime';
import type { CommitWait } from '../timestamp/timestamp-wait.js';

/** The caller's constraints on a commit timestamp. */
export interface CommitDemands {
  readonly wait: CommitWait | undefined;
  /** Returns `false` to reject a commit at this timestamp. */
  readonly acceptCommitTs: ((commitTs: bigint) => boolean) | undefined;
  /** Throws if the assumptions of the writes do not hold at this timestamp. */
  readonly checkSchema: ((timestamp: bigint) => unknown) | undefined;
}

/** Throws what the check throws. One that does not end is not waited for: locks may be there already, and live as long as their commit. */
export async function demandSchema(
  checkSchema: NonNullable<CommitDemands['checkSchema']>,
  timestamp: bigint,
  clock: Clock,
  limits: CallLimits,
): Promise<void> {
  const checking = (async (): Promise<unknown> => checkSchema(timestamp))();
  await waitWithin(checking, clock, limits, () => new DeadlineExceededError({ what: 'checkSchema of the commit' }));
}
