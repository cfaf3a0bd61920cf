import {
  TxnAbortedError,
  AssertionFailedError,
  CommitTsTooLargeError,
  DeadlockError,
  KeyExistsError,
  KeyLockedError,
  RetryableError,
  ServerError,
  TxnNotFoundError,
  WriteConflictError,
  redactText,
} from '@tikv-client/errors';
import type { RedactMode, WriteConflictReason } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';
import { debugTextOf } from './debug-text.js';

const conflictReasons: readonly WriteConflictReason[] = [
  'unknown',
  'optimistic',
  'pessimisticRetry',
  'selfRolledBack',
  'rcCheckTs',
  'lazyUniquenessCheck',
  'notLockedKeyConflict',
];
const assertions = ['none', 'exist', 'notExist'] as const;

/**
 * Converts a store's key error to a typed error (client-go: extractKeyErr). Operations first handle the errors that
 * they expect, such as locks and existing keys.
 */
export function keyErrorOf(error: kvrpcpb.KeyError, redact: RedactMode): Error {
  const options = { redact };
  const { conflict, assertionFailed, commitTsTooLarge, txnNotFound, locked, alreadyExist, deadlock } = error;
  if (conflict !== undefined) {
    const { startTs, conflictTs, conflictCommitTs, key, primary, reason } = conflict;
    const why = conflictReasons[reason] ?? 'unknown';
    return new WriteConflictError({ startTs, conflictTs, conflictCommitTs, key, primary, reason: why }, options);
  }
  if (error.retryable !== '') return new RetryableError(redactText(error.retryable, redact), detailsOf(error, redact));
  if (assertionFailed !== undefined) {
    const { startTs, key, assertion, existingStartTs, existingCommitTs } = assertionFailed;
    return new AssertionFailedError(
      { startTs, key, assertion: assertions[assertion] ?? 'none', existingStartTs, existingCommitTs },
      options,
    );
  }
  if (error.abort !== '') {
    const hint = /InvalidKeyMode|ApiVersionNotMatched/.test(error.abort)
      ? " (does the client's apiVersion match the cluster's?)"
      : '';
    return new TxnAbortedError(redactText(error.abort, redact) + hint);
  }
  if (commitTsTooLarge !== undefined) return new CommitTsTooLargeError(commitTsTooLarge.commitTs);
  if (txnNotFound !== undefined) {
    return new TxnNotFoundError({ startTs: txnNotFound.startTs, primary: txnNotFound.primaryKey }, options);
  }
  if (locked !== undefined) return keyLockedError(locked, redact);
  if (alreadyExist !== undefined) return new KeyExistsError({ key: alreadyExist.key }, options);
  if (deadlock !== undefined) return deadlockError(deadlock, false, redact);
  return new ServerError({ message: `unexpected key error: ${describe(error)}` });
}

/** The store's debug information about the key, as the error's cause. */
function detailsOf(error: kvrpcpb.KeyError, redact: RedactMode): { readonly cause?: Error } {
  const text = debugTextOf(error, redact);
  return text === undefined ? {} : { cause: new Error(`the store reported: ${text}`) };
}

/** The error for a lock that cannot be waited for any longer. */
export function keyLockedError(
  lock: kvrpcpb.LockInfo,
  redact: RedactMode,
  reason?: 'waitTimeout' | 'noWait' | 'unresolved',
): KeyLockedError {
  const { key, primaryLock, lockVersion, lockTtl } = lock;
  return new KeyLockedError({ key, primary: primaryLock, lockTs: lockVersion, ttlMs: lockTtl, reason }, { redact });
}

export function deadlockError(deadlock: kvrpcpb.Deadlock, retryable: boolean, redact: RedactMode): DeadlockError {
  const { lockTs, lockKey, deadlockKeyHash, waitChain } = deadlock;
  // TiKV sends only the hash of this key. The wait chain has the key itself.
  const inChain = waitChain.find(({ keyHash }) => keyHash === deadlockKeyHash)?.key;
  const deadlockKey = deadlock.deadlockKey.length > 0 ? deadlock.deadlockKey : (inChain ?? deadlock.deadlockKey);
  const edges = waitChain.map(({ txn, waitForTxn, key, keyHash }) => ({ txn, waitForTxn, key, keyHash }));
  return new DeadlockError({ lockTs, lockKey, deadlockKeyHash, deadlockKey, waitChain: edges, retryable }, { redact });
}

/** Names the fields that are set, without their contents, which may include keys. */
function describe(error: kvrpcpb.KeyError): string {
  const names = Object.entries(error).flatMap(([name, value]) => (value === undefined || value === '' ? [] : [name]));
  return names.length === 0 ? 'none' : names.join(', ');
}
