import type { kvrpcpb } from '@tikv-client/kvproto';

/** The parameters of a transaction status check. */
export interface StatusCheck {
  readonly startTs: bigint;
  readonly primary: Uint8Array;
  /** A live transaction's commit is pushed above this timestamp. 0n pushes nothing. */
  readonly callerStartTs: bigint;
  /** The timestamp against which the primary lock's TTL is checked. `maxTs` expires it regardless of its TTL. */
  readonly currentTs: bigint;
  /** Rolls the transaction back if the primary key has neither a lock nor a record. */
  readonly rollbackIfNotExist: boolean;
  /** Treats an async-commit lock as a 2PC lock. */
  readonly forceSyncCommit: boolean;
  /** Whether a pessimistic lock caused the check. */
  readonly pessimistic: boolean;
}

/** KvCheckTxnStatus: returns a transaction's status, and rolls it back if its primary lock has expired. */
export function checkTxnStatusRequest(check: StatusCheck): kvrpcpb.CheckTxnStatusRequest {
  const { primary, startTs, callerStartTs, currentTs, rollbackIfNotExist, forceSyncCommit, pessimistic } = check;
  return {
    context: undefined,
    primaryKey: primary,
    lockTs: startTs,
    callerStartTs,
    currentTs,
    rollbackIfNotExist,
    forceSyncCommit,
    resolvingPessimisticLock: pessimistic,
    verifyIsPrimary: true,
    isTxnFile: false,
  };
}
