import { KeyExistsError } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { TransactionCore } from '../state/transaction-core.js';
import { keyErrorOf } from './key-error.js';
import { singleLocks } from './single-locks.js';

const { PrewriteRequest_PessimisticAction: PessimisticAction } = kvrpcpb;
const nothing = new Uint8Array(0);

/** Marks the number of keys in a region as unknown, so that the locks are not resolved key by key. */
export const unknownTxnSize = 2n ** 64n - 1n;

/** The commit protocol, with the fields that its prewrite and commit requests carry. */
export type CommitMode =
  | {
      readonly kind: '2pc';
      /**
       * Whether reads are validated before the commit. The locks then have no `min_commit_ts`, so readers wait for them.
       * If readers could push the commit timestamp, each would force a new validation.
       */
      readonly isValidated?: boolean;
    }
  | {
      /**
       * With `async`, the locks of all keys decide the outcome, and the primary lock lists the others. With `1pc`, one
       * request prewrites and commits.
       */
      readonly kind: 'async' | '1pc';
      /** Lowest commit timestamp that the stores may choose. */
      readonly minCommitTs: bigint;
      /** Highest commit timestamp that the stores may choose. Above it they fall back to two-phase commit. */
      readonly maxCommitTs: bigint;
      /** Whether to use async commit if the writes do not fit in one request. */
      readonly asyncNext: boolean;
    };

export interface PrewriteBatch {
  readonly mode: CommitMode;
  readonly mutations: kvrpcpb.Mutation[];
  /** Whether the transaction holds a pessimistic lock on the key of the mutation with the same index. */
  readonly locked: readonly boolean[];
  /**
   * The `for_update_ts` that each pessimistic lock must have, where it matters. A lock that was lost and then taken
   * again by a delayed request has a different timestamp.
   */
  readonly lockTimes: readonly (bigint | undefined)[];
  /** Keys of the transaction in the region. */
  readonly txnSize: bigint;
  readonly lockTtlMs: bigint;
  /** All locked keys except the primary. Set only for the batch of an async commit that contains the primary. */
  readonly secondaries: Uint8Array[];
}

/** KvPrewrite: writes locks, and the values that a commit makes visible. */
export function prewriteRequest(core: TransactionCore, batch: PrewriteBatch): kvrpcpb.PrewriteRequest {
  const { mode } = batch;
  const { startTs, forUpdateTs, pessimistic, primary = nothing, assertionLevel } = core;
  const newest = forUpdateTs > startTs ? forUpdateTs : startTs;
  const minCommitTs = mode.kind !== '2pc' && mode.minCommitTs > newest ? mode.minCommitTs : newest + 1n;
  return {
    context: undefined,
    mutations: batch.mutations,
    primaryLock: primary,
    startVersion: startTs,
    lockTtl: batch.lockTtlMs,
    skipConstraintCheck: false,
    pessimisticActions: pessimistic
      ? batch.locked.map((locked) =>
          locked ? PessimisticAction.DO_PESSIMISTIC_CHECK : PessimisticAction.DO_CONSTRAINT_CHECK,
        )
      : [],
    txnSize: batch.txnSize,
    forUpdateTs: pessimistic ? newest : 0n,
    minCommitTs: mode.kind === '2pc' && mode.isValidated === true ? 0n : minCommitTs,
    useAsyncCommit: mode.kind === 'async',
    secondaries: batch.secondaries,
    tryOnePc: mode.kind === '1pc',
    maxCommitTs: mode.kind === '2pc' ? 0n : mode.maxCommitTs,
    assertionLevel,
    forUpdateTsConstraints: pessimistic ? constraintsOf(batch.lockTimes) : [],
    txnFileChunks: [],
  };
}

function constraintsOf(lockTimes: PrewriteBatch['lockTimes']): kvrpcpb.PrewriteRequest_ForUpdateTSConstraint[] {
  return lockTimes.flatMap((expectedForUpdateTs, index) =>
    expectedForUpdateTs === undefined ? [] : [{ index, expectedForUpdateTs }],
  );
}

/** Returns the other transactions' locks that block a prewrite, and throws for any other key error. */
export function locksInPrewrite(
  { errors }: Pick<kvrpcpb.PrewriteResponse, 'errors'>,
  redact: RedactMode,
): kvrpcpb.LockInfo[] {
  return errors.flatMap((error) => {
    if (error.alreadyExist !== undefined) throw new KeyExistsError({ key: error.alreadyExist.key }, { redact });
    if (error.locked === undefined) throw keyErrorOf(error, redact);
    return singleLocks(error.locked);
  });
}
