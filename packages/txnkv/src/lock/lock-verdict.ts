import { kvrpcpb } from '@tikv-client/kvproto';
import type { TxnStatus } from './txn-status.js';

/** The properties of a lock that determine how it is handled. */
export interface LockFacts {
  readonly pessimistic: boolean;
  /** The lock is its transaction's primary. */
  readonly primary: boolean;
  /** Number of the transaction's keys in the region, as declared by its prewrite. */
  readonly txnSize: bigint;
}

export interface Caller {
  /** Start timestamp of the blocked read or write; 0n for pessimistic locking. */
  readonly startTs: bigint;
  readonly read: boolean;
  /** Cleans up only the keys encountered. */
  readonly lite: boolean;
  /** Transactions with fewer keys than this in a region are cleaned up key by key. */
  readonly liteThreshold: number;
  /** Removes a dead transaction's pessimistic locks in the whole region. */
  readonly pessimisticRegion: boolean;
}

export interface LockVerdict {
  /**
   * What the caller does: `ignore` the lock, `access` its committed value, `wait` for it, or `retry` after the
   * clean-up.
   */
  readonly caller: 'ignore' | 'access' | 'wait' | 'retry';
  /** The clean-up that the lock needs. */
  readonly cleanup:
    | 'none'
    | 'checkSecondaries'
    | 'rollbackPessimisticKey'
    | 'rollbackPessimisticRegion'
    | 'resolveKey'
    | 'resolveRegion';
}

/** Decides how to handle a lock, given the status of its transaction (client-go: resolveLocks). */
export function lockVerdict(status: TxnStatus, lock: LockFacts, caller: Caller): LockVerdict {
  if (status.kind === 'asyncCommit') return { caller: 'retry', cleanup: 'checkSecondaries' };
  return { caller: callerVerdict(status, caller), cleanup: cleanupVerdict(status, lock, caller) };
}

function callerVerdict(status: Exclude<TxnStatus, { kind: 'asyncCommit' }>, caller: Caller): LockVerdict['caller'] {
  switch (status.kind) {
    case 'alive':
      return caller.read && status.pushed ? 'ignore' : 'wait';
    case 'committed':
      if (!caller.read) return 'retry';
      return status.commitTs > caller.startTs ? 'ignore' : 'access';
    case 'rolledBack':
      return caller.read ? 'ignore' : 'retry';
    case 'undecided':
      return 'retry';
  }
}

function cleanupVerdict(status: TxnStatus, lock: LockFacts, caller: Caller): LockVerdict['cleanup'] {
  if (status.kind === 'alive') return 'none';
  if (lock.pessimistic) {
    // If the named primary key has no lock, or is not the primary, this lock may be left over from a failed call. The
    // transaction may still be running with another primary key, so only this lock is removed.
    const dead = status.kind !== 'undecided' || status.expired === true;
    if (caller.pessimisticRegion && dead) return 'rollbackPessimisticRegion';
    // The status check has already rolled back a pessimistic primary lock.
    const gone = lock.primary && status.kind === 'undecided' && status.primaryMismatch !== true;
    return gone ? 'none' : 'rollbackPessimisticKey';
  }
  if (status.kind === 'undecided') return 'none';
  return caller.lite || lock.txnSize < BigInt(caller.liteThreshold) ? 'resolveKey' : 'resolveRegion';
}

/** Whether a lock type is pessimistic. */
export function isPessimistic(type: kvrpcpb.Op): boolean {
  return type === kvrpcpb.Op.PessimisticLock || type === kvrpcpb.Op.SharedPessimisticLock;
}
