import { kvrpcpb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import type { LockComponents } from '../lock/components.js';
import type { CommitMode } from '../request/prewrite.js';
import type { CommitPolicy } from '../state/commit-policy.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { timestampWaitedFor } from '../timestamp/timestamp-wait.js';
import { maxCommitAgeMs } from './commit-keys.js';
import type { CommitConstraints } from './commit-constraints.js';
import { assertSchema } from './commit-constraints.js';
import { leavesLock } from './mutation-plan.js';
import type { MutationPlan } from './mutation-plan.js';

/** The faster commit protocols that a transaction may use. */
export interface AllowedProtocols {
  readonly async: boolean;
  readonly onePhase: boolean;
}

/** Limits of async commit (client-go: 256 keys, 4 KiB of keys): the primary's lock lists all other keys. */
const asyncCommitKeys = 256;
const asyncCommitKeyBytes = 4096;

/** How long a schema check remains valid: 2 s, in timestamp units (client-go: AsyncCommit.SafeWindow). */
const schemaWindow = 2000n << 18n;

const neither: AllowedProtocols = Object.freeze({ async: false, onePhase: false });

/**
 * The protocols that the writes and the caller allow. 1PC also needs all writes to fit in one request, which is known
 * only when the prewrite is sent.
 */
export function allowedProtocols(
  { mutations, primary }: Pick<MutationPlan, 'mutations' | 'primary'>,
  policy: Pick<CommitPolicy, 'asyncCommit' | 'onePhaseCommit'>,
  { acceptCommitTs }: Pick<CommitConstraints, 'acceptCommitTs'>,
): AllowedProtocols {
  // In 1PC and async commit the stores choose the timestamp, so `acceptCommitTs` could not be consulted.
  if (primary < 0 || acceptCommitTs !== undefined) return neither;
  if (!policy.asyncCommit && !policy.onePhaseCommit) return neither;
  let keyBytes = 0;
  let leavesAllLocks = true;
  for (const mutation of mutations) {
    if (mutation.op === kvrpcpb.Op.SharedLock) return neither;
    // An existence check (`CheckNotExists`) leaves no lock. Under async commit, a resolver that found the locks of the
    // other keys would commit them even if the check had failed.
    if (!leavesLock(mutation)) leavesAllLocks = false;
    keyBytes += mutation.key.length;
  }
  const isSmall = mutations.length <= asyncCommitKeys && keyBytes <= asyncCommitKeyBytes;
  return { async: policy.asyncCommit && isSmall && leavesAllLocks, onePhase: policy.onePhaseCommit };
}

export const twoPhase: CommitMode = Object.freeze({ kind: '2pc' });

/** Only 2PC can validate reads, because in the other protocols the stores choose the commit timestamp. */
export const validatedTwoPhase: CommitMode = Object.freeze({ kind: '2pc', isValidated: true });

/**
 * Chooses the initial protocol. 1PC and async commit use a fresh timestamp as their minimum commit timestamp, unless
 * `causalConsistency` is set. Without that minimum, a transaction could be ordered before another transaction that
 * finished before this commit began.
 */
export async function chooseCommitMode(
  components: LockComponents,
  core: TransactionCore,
  { async, onePhase }: AllowedProtocols,
  { wait, checkSchema }: CommitConstraints,
  limits: CallLimits,
): Promise<CommitMode> {
  if (!async && !onePhase) return twoPhase;
  const { startTs, policy } = core;
  const now =
    policy.causalConsistency && wait === undefined ? startTs : await timestampWaitedFor(components, wait, limits);
  // If the start timestamp is ahead of PD or too old, use two-phase commit, which rejects it with a clear error.
  if (now < startTs || core.ageMs > maxCommitAgeMs) return twoPhase;
  const elapsed = startTs + (BigInt(Math.max(0, Math.floor(core.ageMs))) << 18n);
  const checkedAt = elapsed > now ? elapsed : now;
  if (checkSchema !== undefined) await assertSchema(checkSchema, checkedAt, components.clock, limits);
  return {
    kind: onePhase ? '1pc' : 'async',
    minCommitTs: now + 1n,
    maxCommitTs: checkedAt + schemaWindow,
    asyncNext: async,
  };
}

/**
 * Returns a function that raises a mode's `maxCommitTs` by the time that has passed since this call. A prewrite that
 * waited for its resource group's request units needs that, because a store falls back to 2PC once `maxCommitTs` has
 * passed.
 *
 * Returns undefined if the caller set `checkSchema`. `maxCommitTs` is then the time until which the schema check is
 * valid, and the fallback is wanted, because 2PC checks the schema again.
 */
export function windowRenewal(
  core: TransactionCore,
  { checkSchema }: Pick<CommitConstraints, 'checkSchema'>,
): ((mode: CommitMode) => CommitMode) | undefined {
  if (checkSchema !== undefined) return undefined;
  const chosenAtMs = core.ageMs;
  return (mode) => {
    if (mode.kind === '2pc') return mode;
    return { ...mode, maxCommitTs: mode.maxCommitTs + (BigInt(Math.floor(core.ageMs - chosenAtMs)) << 18n) };
  };
}
