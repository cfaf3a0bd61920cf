import type { kvrpcpb } from '@tikv-client/kvproto';
import type { LockWait } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import type { Lock, LockRecord, SharedLocks } from '../mvcc/lock.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader, VersionedWrite } from '../mvcc/mvcc-reader.js';
import type { MvccWriter } from '../mvcc/mvcc-writer.js';

export interface KeyLocked {
  readonly kind: 'granted';
  /** Undefined if the key does not exist or the value was not requested. */
  readonly value: Uint8Array | undefined;
  readonly exists: boolean;
  /**
   * Set if the key was locked despite a version newer than the request's `for_update_ts`. It is the `for_update_ts`
   * that the lock actually has.
   */
  readonly conflictTs: bigint | undefined;
}

export interface KeyRejected {
  readonly kind: 'refused';
  readonly error: kvrpcpb.KeyError;
  readonly wait: LockWait | undefined;
}

export interface LockKey {
  readonly request: kvrpcpb.PessimisticLockRequest;
  /** Whether the lock may be acquired despite a version newer than `forUpdateTs`. */
  readonly force: boolean;
  readonly shouldNotExist: boolean;
  /** Whether the request is for a shared lock. */
  readonly shared: boolean;
  /**
   * Whether the request has already waited. If such an exclusive request finds shared locks, it fails without waiting
   * again, and without setting `shrinkOnly` to keep new shared locks out.
   */
  readonly resumed: boolean;
}

/** The key has shared locks and is now closed to new holders. The exclusive request must be retried. */
export interface KeyClosed {
  readonly kind: 'closed';
  readonly bundle: SharedLocks;
}

/** Acquires one key's pessimistic lock, or returns why it cannot. */
export function lockKey(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  options: LockKey,
): KeyLocked | KeyRejected | KeyClosed {
  const { startVersion: startTs, lockOnlyIfExists, returnValues } = options.request;
  if (lockOnlyIfExists && !returnValues) return rejected(keyErrors.lockIfExistsFailed(startTs, key.raw));
  const lock = reader.lock(key);
  if (lock === undefined) return lockFree(reader, writer, key, options, undefined);
  if (lock.kind === 'shared') {
    return options.shared ? join(reader, writer, key, lock, options) : lockClosed(key, lock, options);
  }
  // A shared request is also blocked by its own exclusive lock, because a transaction cannot hold both.
  if (lock.startTs !== startTs || options.shared) return blocked(key, lock);
  if (lock.kind !== 'pessimistic') return rejected(keyErrors.lockTypeNotMatch(startTs, key.raw, false));
  return lockAgain(reader, writer, key, lock, options);
}

/**
 * Handles an exclusive request on a key with shared locks. The first attempt closes the key to new holders, and the
 * next attempt waits for the current holders.
 */
function lockClosed(key: MvccKey, bundle: SharedLocks, { resumed }: LockKey): KeyRejected | KeyClosed {
  if (resumed) return rejected(keyErrors.locked(lockInfoOf(key.raw, bundle)));
  if (bundle.shrinkOnly) return blocked(key, bundle);
  return { kind: 'closed', bundle: { ...bundle, shrinkOnly: true } };
}

/** A shared request on a key that has shared locks. */
function join(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  bundle: SharedLocks,
  options: LockKey,
): KeyLocked | KeyRejected {
  const { startVersion, forUpdateTs } = options.request;
  const own = bundle.locks.find(({ startTs }) => startTs === startVersion);
  if (own === undefined) {
    return bundle.shrinkOnly ? blocked(key, bundle) : lockFree(reader, writer, key, options, bundle);
  }
  // TiKV does not read the key again for a repeated request, so it reports the key as absent.
  if (forUpdateTs > own.forUpdateTs) {
    writer.acquireShared(key, newLock(options.request, forUpdateTs, own.lockedWithConflict), bundle);
  }
  return { kind: 'granted', value: undefined, exists: false, conflictTs: undefined };
}

/**
 * Handles a request whose transaction already holds the lock. Newer versions are not a conflict, because the request
 * that acquired the lock has already reported them.
 */
function lockAgain(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  lock: Lock,
  { request, force, shouldNotExist }: LockKey,
): KeyLocked | KeyRejected {
  const { forUpdateTs } = request;
  const conflictTs = force && forUpdateTs < lock.forUpdateTs ? lock.forUpdateTs : undefined;
  const data = reader.newestData(key, conflictTs ?? forUpdateTs);
  if (shouldNotExist && data?.record.kind === 'put') {
    return rejected(data.commitTs > forUpdateTs ? retry(request, key, data) : keyErrors.alreadyExist(key.raw));
  }
  if (forUpdateTs > lock.forUpdateTs) writer.acquire(key, newLock(request, forUpdateTs, lock.lockedWithConflict));
  return granted(reader, key, data, conflictTs, request);
}

function lockFree(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  { request, force, shouldNotExist, shared }: LockKey,
  bundle: SharedLocks | undefined,
): KeyLocked | KeyRejected {
  const { startVersion: startTs, forUpdateTs, lockOnlyIfExists } = request;
  const newest = reader.newestWrite(key);
  const conflict = newest !== undefined && newest.commitTs > forUpdateTs ? newest : undefined;
  if (conflict !== undefined && !force) return rejected(retry(request, key, conflict));
  if (newest !== undefined && isRolledBack(reader, key, startTs, newest)) {
    return rejected(keyErrors.pessimisticLockRolledBack(startTs, key.raw));
  }
  const data = isData(newest) ? newest : newest && reader.newestData(key);
  const exists = data?.record.kind === 'put';
  if (shouldNotExist && exists) {
    return rejected(conflict === undefined ? keyErrors.alreadyExist(key.raw) : retry(request, key, conflict));
  }
  const isMarked = conflict !== undefined && reader.legacy?.trustsPessimisticLocks !== true;
  const lock = newLock(request, conflict?.commitTs ?? forUpdateTs, isMarked);
  // A shared lock is taken whether or not the key exists.
  if (shared) writer.acquireShared(key, lock, bundle);
  else if (!lockOnlyIfExists || exists) writer.acquire(key, lock);
  else if (conflict !== undefined) return rejected(retry(request, key, conflict));
  return granted(reader, key, data, conflict?.commitTs, request);
}

function isRolledBack(reader: MvccReader, key: MvccKey, startTs: bigint, newest: VersionedWrite): boolean {
  const atStart = newest.commitTs > startTs ? reader.newestWrite(key, startTs) : newest;
  return atStart?.commitTs === startTs && (atStart.record.kind === 'rollback' || atStart.record.overlappedRollback);
}

function isData(write: VersionedWrite | undefined): boolean {
  return write?.record.kind === 'put' || write?.record.kind === 'delete';
}

function newLock(request: kvrpcpb.PessimisticLockRequest, forUpdateTs: bigint, lockedWithConflict: boolean): Lock {
  return {
    kind: 'pessimistic',
    primary: request.primaryLock,
    startTs: request.startVersion,
    ttlMs: request.lockTtl,
    shortValue: undefined,
    forUpdateTs,
    txnSize: 0n,
    minCommitTs: request.minCommitTs,
    useAsyncCommit: false,
    secondaries: [],
    rollbackTs: [],
    generation: 0n,
    lockedWithConflict,
    useOnePc: false,
    txnSource: 0n,
  };
}

function granted(
  reader: MvccReader,
  key: MvccKey,
  data: VersionedWrite | undefined,
  conflictTs: bigint | undefined,
  { returnValues }: kvrpcpb.PessimisticLockRequest,
): KeyLocked {
  const exists = data?.record.kind === 'put';
  const needsValue = returnValues || conflictTs !== undefined;
  const value = exists && needsValue ? reader.valueOf(key, data.record) : undefined;
  return { kind: 'granted', value, exists, conflictTs };
}

function retry(
  { startVersion: startTs, primaryLock: primary }: kvrpcpb.PessimisticLockRequest,
  { raw: key }: MvccKey,
  { commitTs: conflictCommitTs, record }: VersionedWrite,
): kvrpcpb.KeyError {
  const conflictTs = record.startTs;
  return keyErrors.conflict({ startTs, conflictTs, conflictCommitTs, key, primary, reason: 'PessimisticRetry' });
}

function blocked({ raw: key }: MvccKey, lock: LockRecord): KeyRejected {
  return rejected(keyErrors.locked(lockInfoOf(key, lock)), { key, lock });
}

function rejected(error: kvrpcpb.KeyError, wait?: LockWait): KeyRejected {
  return { kind: 'refused', error, wait };
}
