import { DeadlineExceededError } from '@tikv-client/errors';
import type { CallLimits, Clock } from '@tikv-client/runtime';
import { waitWithin } from '@tikv-client/runtime';
import type { CommitWait } from '../timestamp/timestamp-wait.js';

/** The caller's constraints on a commit timestamp. */
export interface CommitConstraints {
  readonly wait: CommitWait | undefined;
  /** Returns `false` to reject a commit at this timestamp. */
  readonly acceptCommitTs: ((commitTs: bigint) => boolean) | undefined;
  /** Throws if the assumptions of the writes do not hold at this timestamp. */
  readonly checkSchema: ((timestamp: bigint) => unknown) | undefined;
}

/**
 * Runs the caller's schema check and throws its error. A check that hangs is abandoned at the deadline, because the
 * keys may already be prewritten, and their locks are kept alive for as long as the commit runs.
 */
export async function assertSchema(
  checkSchema: NonNullable<CommitConstraints['checkSchema']>,
  timestamp: bigint,
  clock: Clock,
  limits: CallLimits,
): Promise<void> {
  const checking = (async (): Promise<unknown> => checkSchema(timestamp))();
  await waitWithin(checking, clock, limits, () => new DeadlineExceededError({ what: 'checkSchema of the commit' }));
}
