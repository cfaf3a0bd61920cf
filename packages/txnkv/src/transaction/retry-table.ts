import { TxnAbortedError, KeyLockedError, PdError, RegionError, TikvError } from '@tikv-client/errors';
import type { PdErrorKind, RegionErrorKind, TikvErrorCode } from '@tikv-client/errors';

/** Whether to retry a transaction that definitely did not commit. */
export type RetryVerdict = 'retry' | 'fail';

/** The verdict for each error code, or a function if it depends on the error's details. */
const verdicts: Readonly<Partial<Record<TikvErrorCode, RetryVerdict | ((error: TikvError) => RetryVerdict)>>> = {
  // Another transaction won a conflict, and a retry with a newer snapshot sees its writes.
  KEY_WRITE_CONFLICT: 'retry',
  KEY_READ_CONFLICT: 'retry',
  KEY_LATCH_CONFLICT: 'retry',
  KEY_DEADLOCK: 'retry',
  KEY_RETRYABLE: 'retry',
  // Another transaction rolled this one back as expired, or the commit timestamp was too late.
  KEY_TXN_NOT_FOUND: 'retry',
  KEY_COMMIT_TS_TOO_LARGE: 'retry',
  TXN_ABORTED_BY_GC: 'retry',
  // Respect the caller's `noWait` or wait timeout. Retry only if the lock could not be resolved.
  KEY_LOCKED: (error) => (error instanceof KeyLockedError && error.reason === 'unresolved' ? 'retry' : 'fail'),
  KEY_TXN_ABORTED: (error) => (error instanceof TxnAbortedError && lostLock.test(error.message) ? 'retry' : 'fail'),
  // Region and store failures before anything was committed.
  RETRIES_EXHAUSTED: 'retry',
  RPC: 'retry',
  BODY_MISSING: 'retry',
  STORE_LIMIT: 'retry',
  REGION: (error) => (error instanceof RegionError && permanent.has(error.kind) ? 'fail' : 'retry'),
  PD: (error) => (error instanceof PdError && transient.has(error.kind) ? 'retry' : 'fail'),
};

/** Names of TiKV errors that mean that this transaction has lost a lock. */
const lostLock = /PessimisticLockNotFound|PessimisticLockRolledBack|LockTypeNotMatch|TxnLockNotFound|WriteConflict/;

/** Region errors that a retry would encounter again. */
const permanent: ReadonlySet<RegionErrorKind> = new Set([
  'raftEntryTooLarge',
  'keyNotInRegion',
  'flashbackInProgress',
  'flashbackNotPrepared',
  'invalidMaxTsUpdate',
]);

/** Transient PD errors. */
const transient: ReadonlySet<PdErrorKind> = new Set(['noLeader', 'notLeader', 'unreachable']);

/**
 * Whether a transaction that failed with `error` may be run again from the start. Only errors that rule out a commit
 * are retried. An `UndeterminedError`, a timeout, an invalid argument and the caller's own errors never are.
 */
export function retryVerdict(error: unknown): RetryVerdict {
  if (!(error instanceof TikvError)) return 'fail';
  const verdict = verdicts[error.code] ?? 'fail';
  return typeof verdict === 'function' ? verdict(error) : verdict;
}
