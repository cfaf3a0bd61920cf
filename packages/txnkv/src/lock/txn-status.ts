import { kvrpcpb } from '@tikv-client/kvproto';

/** The status of another transaction. */
export type TxnStatus =
  | { readonly kind: 'committed'; readonly commitTs: bigint }
  | { readonly kind: 'rolledBack' }
  | {
      /** Its primary lock has not expired. */
      readonly kind: 'alive';
      readonly ttlMs: bigint;
      /** Whether its commit timestamp will be above the caller's timestamp. */
      readonly pushed: boolean;
      readonly primaryLock: kvrpcpb.LockInfo | undefined;
    }
  /** An async-commit transaction whose primary lock has expired. Its secondary locks decide the outcome. */
  | { readonly kind: 'asyncCommit'; readonly primaryLock: kvrpcpb.LockInfo }
  | {
      /**
       * The primary key has neither a lock nor a record. The pessimistic lock encountered can be removed, but the
       * outcome is still open.
       */
      readonly kind: 'undecided';
      /** Whether the key that the lock names as its primary is not the primary. */
      readonly primaryMismatch?: boolean | undefined;
      /** Whether the primary's pessimistic lock had expired and was removed, which shows that the owner is gone. */
      readonly expired?: boolean | undefined;
    };

/** A status that can no longer change. */
export type FinalStatus = Extract<TxnStatus, { kind: 'committed' | 'rolledBack' }>;

const finalActions: ReadonlySet<kvrpcpb.Action> = new Set([
  kvrpcpb.Action.NoAction,
  kvrpcpb.Action.LockNotExistRollback,
  kvrpcpb.Action.TTLExpireRollback,
]);

/** Converts a CheckTxnStatus response to a status. */
export function txnStatusOf(
  response: Pick<kvrpcpb.CheckTxnStatusResponse, 'lockTtl' | 'commitVersion' | 'action' | 'lockInfo'>,
  facts: {
    /** Whether the request made the transaction fall back from async commit to 2PC. */
    readonly forceSyncCommit: boolean;
    /** Whether a primary lock with this TTL has expired. */
    readonly expired: (ttlMs: bigint) => boolean;
  },
): TxnStatus {
  const { lockTtl, commitVersion, action, lockInfo } = response;
  const pushed = action === kvrpcpb.Action.MinCommitTSPushed;
  if (lockInfo !== undefined && lockInfo.useAsyncCommit && !facts.forceSyncCommit) {
    return facts.expired(lockTtl)
      ? { kind: 'asyncCommit', primaryLock: lockInfo }
      : { kind: 'alive', ttlMs: lockTtl, pushed, primaryLock: lockInfo };
  }
  if (lockTtl > 0n) return { kind: 'alive', ttlMs: lockTtl, pushed, primaryLock: lockInfo };
  if (commitVersion > 0n) return { kind: 'committed', commitTs: commitVersion };
  if (finalActions.has(action)) return { kind: 'rolledBack' };
  return action === kvrpcpb.Action.TTLExpirePessimisticRollback
    ? { kind: 'undecided', expired: true }
    : { kind: 'undecided' };
}

export function isFinal(status: TxnStatus): status is FinalStatus {
  return status.kind === 'committed' || status.kind === 'rolledBack';
}

/** The commit timestamp for a ResolveLock request, where 0n means rolled back. */
export function commitTsOf(status: FinalStatus): bigint {
  return status.kind === 'committed' ? status.commitTs : 0n;
}
