import { kvrpcpb } from '@tikv-client/kvproto';
import type { CallLimits } from '@tikv-client/runtime';
import type { LockComponents } from '../lock/components.js';
import type { CommitMode } from '../request/prewrite.js';
import type { CommitPolicy } from '../state/commit-policy.js';
import type { TransactionCore } from '../state/transaction-core.js';
import { timestampWaitedFor } from '../timestamp/timestamp-wait.js';
import { maxCommitAgeMs } from './commit-keys.js';
import type { CommitDemands } from './commit-demands.js';
import { demandSchema } from './commit-demands.js';
import { leavesLock } from './mutation-plan.js';
import type { MutationPlan } from './mutation-plan.js';

/** The shorter ways that a transaction may take. */
export interface ShorterWays {
  readonly async: boolean;
  readonly onePhase: boolean;
}

/** Limits of async commit (client-go: 256 keys, 4 KiB of keys): the primary's lock lists all other keys. */
const asyncCommitKeys = 256;
const asyncCommitKeyBytes = 4096;

/** What the writes were made for has to hold so long after it was checked: 2 s, in timestamp units (client-go: AsyncCommit.SafeWindow). */
const schemaWindow = 2000n << 18n;

const neither: ShorterWays = Object.freeze({ async: false, onePhase: false });

/** Which ways the writes and the caller allow; whether all fits into one request is seen only when it is sent. */
export function shorterWays(
  { mutations, primary }: Pick<MutationPlan, 'mutations' | 'primary'>,
  policy: Pick<CommitPolicy, 'asyncCommit' | 'onePhaseCommit'>,
  { acceptCommitTs }: Pick<CommitDemands, 'acceptCommitTs'>,
): ShorterWays {
  // Stores choose the timestamp on the shorter ways, and nobody is asked about it.
  if (primary < 0 || acceptCommitTs !== undefined) return neither;
  if (!policy.asyncCommit && !policy.onePhaseCommit) return neither;
  let keyBytes = 0;
  let leavesAllLocks = true;
  for (const mutation of mutations) {
    if (mutation.op === kvrpcpb.Op.SharedLock) return neither;
    // Whoever finds the other locks would commit them, also after a check has failed: it has left nothing that could be missing.
    if (!leavesLock(mutation)) leavesAllLocks = false;
    keyBytes += mutation.key.length;
  }
  const isSmall = mutations.length <= asyncCommitKeys && keyBytes <= asyncCommitKeyBytes;
  return { async: policy.asyncCommit && isSmall && leavesAllLocks, onePhase: policy.onePhaseCommit };
}

export const twoPhase: CommitMode = Object.freeze({ kind: '2pc' });

/**
 * The way to begin with. The shorter ones need to know the least timestamp that they may commit at: without asking for one, a
 * transaction could be ordered before another that had ended when its own commit began.
 */
export async function chooseCommitMode(
  components: LockComponents,
  core: TransactionCore,
  { async, onePhase }: ShorterWays,
  { wait, checkSchema }: CommitDemands,
  limits: CallLimits,
): Promise<CommitMode> {
  if (!async && !onePhase) return twoPhase;
  const { startTs, policy } = core;
  const now =
    policy.causalConsistency && wait === undefined ? startTs : await timestampWaitedFor(components, wait, limits);
  // What began ahead of the placement driver's time, or too long ago, is refused by the two phases, in words.
  if (now < startTs || core.ageMs > maxCommitAgeMs) return twoPhase;
  const elapsed = startTs + (BigInt(Math.max(0, Math.floor(core.ageMs))) << 18n);
  const checkedAt = elapsed > now ? elapsed : now;
  if (checkSchema !== undefined) await demandSchema(checkSchema, checkedAt, components.clock, limits);
  return {
    kind: onePhase ? '1pc' : 'async',
    minCommitTs: now + 1n,
    maxCommitTs: checkedAt + schemaWindow,
    asyncNext: async,
  };
}

/**
 * Returns a function that moves the commit window of a mode forward by the time that has passed since this call. A prewrite that
 * waited for request units uses it, because a store falls back to 2PC once the window is over. Returns undefined if the
 * window is the validity of a schema check: then the fallback is needed, as it checks the schema again.
 */
export function windowRenewal(
  core: TransactionCore,
  { checkSchema }: Pick<CommitDemands, 'checkSchema'>,
): ((mode: CommitMode) => CommitMode) | undefined {
  if (checkSchema !== undefined) return undefined;
  const chosenAtMs = core.ageMs;
  return (mode) => {
    if (mode.kind === '2pc') return mode;
    return { ...mode, maxCommitTs: mode.maxCommitTs + (BigInt(Math.floor(core.ageMs - chosenAtMs)) << 18n) };
  };
}
