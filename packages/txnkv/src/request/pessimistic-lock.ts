import { KeyExistsError } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { TransactionCore } from '../state/transaction-core.js';
import { deadlockError, keyErrorOf } from './key-error.js';

const { PessimisticLockWakeUpMode: WakeUpMode, PessimisticLockKeyResultType: ResultType } = kvrpcpb;
const nothing = new Uint8Array(0);

/** A key to lock. */
export interface LockTarget {
  readonly key: Uint8Array;
  /** Whether the key was inserted, and so must be absent. */
  readonly mustBeAbsent: boolean;
}

/** A store's result for a key that it locked, or skipped because it is absent. */
export interface LockFinding {
  readonly exists: boolean | undefined;
  readonly value: Uint8Array | undefined;
  /**
   * Commit timestamp of the key's latest version, if that is newer than the requested `for_update_ts`. The store then
   * took the lock at this timestamp instead.
   */
  readonly conflictTs?: bigint | undefined;
}

/** What a lock request returns about its keys, and the kind of lock. */
export interface LockQuestion {
  readonly returnValues: boolean;
  readonly checkExistence: boolean;
  readonly lockOnlyIfExists: boolean;
  readonly shared: boolean;
}

/** The fields shared by all requests of one attempt to lock keys. */
export interface LockAttempt<Settings extends LockQuestion = LockQuestion> {
  readonly primary: Uint8Array;
  readonly forUpdateTs: bigint;
  readonly isFirstLock: boolean;
  /**
   * Whether the store hands the lock over after a wait, even if the key has changed meanwhile. Only for a single key.
   */
  readonly isFair: boolean;
  readonly lockSettings: Settings;
  /** Called when a store has processed one of the requests, or may have. */
  readonly onReachedStore?: (() => void) | undefined;
}

/** KvPessimisticLock: locks all keys, or none. `waitTimeout`: see `storeWaitMs`. */
export function pessimisticLockRequest(
  core: TransactionCore,
  targets: readonly LockTarget[],
  { lockSettings, forUpdateTs, primary, isFirstLock, isFair }: LockAttempt,
  managedLockTtlMs: number,
  waitTimeout: bigint,
): kvrpcpb.PessimisticLockRequest {
  return {
    context: undefined,
    mutations: targets.map(({ key, mustBeAbsent }) => ({
      op: lockSettings.shared ? kvrpcpb.Op.SharedPessimisticLock : kvrpcpb.Op.PessimisticLock,
      key,
      value: nothing,
      assertion: mustBeAbsent ? kvrpcpb.Assertion.NotExist : kvrpcpb.Assertion.None,
    })),
    primaryLock: primary,
    startVersion: core.startTs,
    lockTtl: BigInt(Math.floor(core.ageMs) + managedLockTtlMs),
    forUpdateTs,
    isFirstLock,
    waitTimeout,
    force: false,
    returnValues: lockSettings.returnValues,
    minCommitTs: forUpdateTs + 1n,
    checkExistence: lockSettings.checkExistence,
    lockOnlyIfExists: lockSettings.lockOnlyIfExists,
    wakeUpMode: isFair ? WakeUpMode.WakeUpModeForceLock : WakeUpMode.WakeUpModeNormal,
  };
}

/** Returns the result for each key, or another transaction's blocking lock. Throws for any other key error. */
export function readPessimisticLocks(
  { errors: [error], values, notFounds, results }: kvrpcpb.PessimisticLockResponse,
  targets: readonly LockTarget[],
  lockSettings: LockQuestion,
  redact: RedactMode,
): readonly LockFinding[] | kvrpcpb.LockInfo {
  if (error !== undefined) {
    if (error.locked !== undefined) return error.locked;
    if (error.alreadyExist !== undefined) throw new KeyExistsError({ key: error.alreadyExist.key }, { redact });
    if (error.deadlock !== undefined) throw deadlockError(error.deadlock, isOurs(error.deadlock, targets), redact);
    throw keyErrorOf(error, redact);
  }
  if (results.length > 0) return results.map((result) => fairFinding(result, lockSettings));
  return targets.map((_, index): LockFinding => {
    const absent = notFounds[index];
    if (!lockSettings.returnValues) return { exists: absent === undefined ? undefined : !absent, value: undefined };
    // Without `not_founds`, which every supported release sends, an empty value is the only sign of an absent key.
    const value = values[index];
    const exists = absent === undefined ? (value?.length ?? 0) > 0 : !absent;
    return { exists, value: exists && value !== undefined ? new Uint8Array(value) : undefined };
  });
}

function fairFinding(result: kvrpcpb.PessimisticLockKeyResult, lockSettings: LockQuestion): LockFinding {
  const { type, value, existence, lockedWithConflictTs } = result;
  const hasConflict = type === ResultType.LockResultLockedWithConflict;
  // After a conflict, the store returns existence and value whether or not they were requested.
  const exists = hasConflict || lockSettings.returnValues || lockSettings.checkExistence ? existence : undefined;
  const isValueKnown = exists === true && (hasConflict || lockSettings.returnValues);
  return {
    exists,
    value: isValueKnown ? new Uint8Array(value) : undefined,
    conflictTs: hasConflict ? lockedWithConflictTs : undefined,
  };
}

/** Whether the wait cycle involves a key of this call. If so, retrying the statement is enough. */
function isOurs(deadlock: kvrpcpb.Deadlock, targets: readonly LockTarget[]): boolean {
  const { deadlockKey, deadlockKeyHash, waitChain } = deadlock;
  const key = deadlockKey.length > 0 ? deadlockKey : waitChain.find((edge) => edge.keyHash === deadlockKeyHash)?.key;
  return key !== undefined && targets.some((target) => Buffer.compare(target.key, key) === 0);
}
