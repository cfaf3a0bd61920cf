import { extractPhysical } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { Answer, Seen } from './scripted-stores.js';
import { text, utf8 } from './scripted-stores.js';

const { Action, Assertion, Op, PessimisticLockKeyResultType: ResultType } = kvrpcpb;

interface Lock {
  readonly startTs: bigint;
  readonly primary: string;
  readonly isPessimistic: boolean;
  readonly forUpdateTs: bigint;
  ttlMs: bigint;
  /** When it was written. */
  readonly changedTs: bigint;
  /** The value that a commit writes. `undefined` changes nothing, and '' deletes. */
  readonly value: string | undefined;
  /** Set for an async commit. */
  readonly async?: { readonly minCommitTs: bigint; readonly secondaries: readonly Uint8Array[] } | undefined;
}

interface Version {
  readonly startTs: bigint;
  readonly commitTs: bigint;
  readonly value: string | undefined;
}

const latest = 2n ** 64n - 1n;

/**
 * A model of how stores handle transactional requests, without lock waits and with one holder per shared lock. Each
 * request is atomic.
 */
export class PercolatorModel {
  readonly locks = new Map<string, Lock>();
  /** By key, the oldest first. */
  readonly versions = new Map<string, Version[]>();
  /** `key startTs` for each transaction that can no longer write the key. */
  readonly rolledBack = new Set<string>();
  readonly #now: () => bigint;

  constructor(now: () => bigint) {
    this.#now = now;
  }

  /** The newest value; undefined when absent. */
  value(key: string): string | undefined {
    const value = this.versions.get(key)?.findLast((version) => version.value !== undefined)?.value;
    return value === '' ? undefined : value;
  }

  readonly serve = ({ command, request }: Pick<Seen, 'command' | 'request'>): Answer => {
    switch (command) {
      case 'KvPessimisticLock':
        return this.#lock(request as unknown as kvrpcpb.PessimisticLockRequest);
      case 'KvBatchGet': {
        const { keys } = request as unknown as kvrpcpb.BatchGetRequest;
        const pairs = keys.flatMap((key) => {
          const value = this.value(name(key));
          return value === undefined ? [] : [{ key, value: utf8(value) }];
        });
        return { pairs };
      }
      case 'KVPessimisticRollback':
        return this.#unlock(request as unknown as kvrpcpb.PessimisticRollbackRequest);
      case 'KvPrewrite':
        return this.#prewrite(request as unknown as kvrpcpb.PrewriteRequest);
      case 'KvCommit':
        return this.#commit(request as unknown as kvrpcpb.CommitRequest);
      case 'KvBatchRollback':
        return this.#rollback(request as unknown as kvrpcpb.BatchRollbackRequest);
      case 'KvCleanup': {
        const { key, startVersion } = request as unknown as kvrpcpb.CleanupRequest;
        const done = this.versions.get(name(key))?.find(({ startTs }) => startTs === startVersion);
        if (done === undefined) this.#end(name(key), startVersion, 0n);
        return { commitVersion: done?.commitTs ?? 0n };
      }
      case 'KvTxnHeartBeat':
        return this.#heartbeat(request as unknown as kvrpcpb.TxnHeartBeatRequest);
      case 'KvCheckTxnStatus':
        return this.#status(request as unknown as kvrpcpb.CheckTxnStatusRequest);
      case 'KvCheckSecondaryLocks':
        return this.#secondaries(request as unknown as kvrpcpb.CheckSecondaryLocksRequest);
      case 'KvResolveLock': {
        const { startVersion, commitVersion, keys } = request as unknown as kvrpcpb.ResolveLockRequest;
        const wanted = keys.length === 0 ? [...this.locks.keys()] : keys.map(name);
        for (const key of wanted) {
          if (this.locks.get(key)?.startTs === startVersion) this.#end(key, startVersion, commitVersion);
        }
        return {};
      }
      case 'GetLockWaitInfo':
        return { entries: [] };
      default:
        throw new Error(`not in the model: ${command}`);
    }
  };

  #lock(request: kvrpcpb.PessimisticLockRequest): Answer {
    const { mutations, startVersion: startTs, lockOnlyIfExists } = request;
    const isFair = request.wakeUpMode === kvrpcpb.PessimisticLockWakeUpMode.WakeUpModeForceLock;
    let { forUpdateTs } = request;
    let type: kvrpcpb.PessimisticLockKeyResultType = ResultType.LockResultNormal;
    for (const { key, assertion } of mutations) {
      const foreign = this.#foreignLock(key, startTs);
      if (this.rolledBack.has(`${name(key)} ${startTs}`)) return { errors: [{ abort: 'PessimisticLockRolledBack' }] };
      if (foreign !== undefined) {
        const { changedTs = 0n } = this.locks.get(name(key)) ?? {};
        const durationToLastUpdateMs = BigInt(extractPhysical(this.#now()) - extractPhysical(changedTs));
        return { errors: [{ locked: { ...foreign.locked, durationToLastUpdateMs } }] };
      }
      const newest = this.versions.get(name(key))?.at(-1);
      if (newest !== undefined && newest.commitTs > forUpdateTs) {
        if (!isFair) return { errors: [conflict(key, startTs, newest)] };
        forUpdateTs = newest.commitTs;
        type = ResultType.LockResultLockedWithConflict;
      }
      if (assertion === Assertion.NotExist && this.value(name(key)) !== undefined) {
        return { errors: [{ alreadyExist: { key } }] };
      }
    }
    const values = mutations.map(({ key }) => this.value(name(key)));
    for (const [index, { key }] of mutations.entries()) {
      if (lockOnlyIfExists && values[index] === undefined) continue;
      const { lockTtl: ttlMs, primaryLock } = request;
      const primary = name(primaryLock);
      const changedTs = this.#now();
      const lock = { startTs, ttlMs, changedTs, primary, isPessimistic: true, forUpdateTs, value: undefined };
      // A prewritten lock stays prewritten.
      if (this.locks.get(name(key))?.isPessimistic !== false) this.locks.set(name(key), lock);
    }
    if (isFair) {
      const [value] = values;
      const lockedWithConflictTs = type === ResultType.LockResultNormal ? 0n : forUpdateTs;
      const existence = value !== undefined;
      return { results: [{ type, value: utf8(value ?? ''), existence, lockedWithConflictTs }] };
    }
    const notFounds = values.map((value) => value === undefined);
    if (request.returnValues) return { values: values.map((value) => utf8(value ?? '')), notFounds };
    return request.checkExistence ? { notFounds } : {};
  }

  #unlock({ startVersion, forUpdateTs, keys }: kvrpcpb.PessimisticRollbackRequest): Answer {
    // An empty key list means every key that the transaction has locked.
    for (const key of keys.length === 0 ? [...this.locks.keys()] : keys.map(name)) {
      const lock = this.locks.get(key);
      const isMeant = lock?.startTs === startVersion && lock.isPessimistic && lock.forUpdateTs <= forUpdateTs;
      if (isMeant) this.locks.delete(key);
    }
    return {};
  }

  #prewrite(request: kvrpcpb.PrewriteRequest): Answer {
    const { mutations, startVersion: startTs, primaryLock, lockTtl: ttlMs, pessimisticActions } = request;
    const { tryOnePc, useAsyncCommit, minCommitTs, maxCommitTs } = request;
    const told = (ts: bigint): Answer => (tryOnePc ? { onePcCommitTs: ts } : { minCommitTs: useAsyncCommit ? ts : 0n });
    for (const { key } of mutations) {
      const done = this.versions.get(name(key))?.find((version) => version.startTs === startTs);
      if (done !== undefined) return told(done.commitTs);
    }
    const errors: object[] = [];
    for (const [index, { key, op }] of mutations.entries()) {
      const own = this.locks.get(name(key));
      const foreign = this.#foreignLock(key, startTs);
      const newest = this.versions.get(name(key))?.at(-1);
      const isLocked = pessimisticActions[index] === kvrpcpb.PrewriteRequest_PessimisticAction.DO_PESSIMISTIC_CHECK;
      const mustBeAbsent = op === Op.Insert || op === Op.CheckNotExists;
      if (foreign !== undefined) errors.push(foreign);
      else if (this.rolledBack.has(`${name(key)} ${startTs}`)) errors.push({ abort: 'rolled back' });
      else if (isLocked && !hasTime(own, request, index)) errors.push({ abort: 'PessimisticLockNotFound' });
      else if (!isLocked && newest !== undefined && newest.commitTs > startTs) {
        errors.push(conflict(key, startTs, newest));
      } else if (mustBeAbsent && this.value(name(key)) !== undefined) errors.push({ alreadyExist: { key } });
    }
    if (errors.length > 0) return { errors };
    const prewritten = mutations
      .map(({ key }) => this.locks.get(name(key)))
      .find((lock) => lock?.isPessimistic === false);
    // The locks of an earlier attempt determine the commit protocol.
    const isShort = (tryOnePc || useAsyncCommit) && minCommitTs <= maxCommitTs;
    if (prewritten !== undefined) return told(prewritten.async?.minCommitTs ?? 0n);
    const { secondaries } = request;
    for (const { key, op, value } of mutations) {
      if (op === Op.CheckNotExists) continue;
      const written = op === Op.Lock ? undefined : op === Op.Del ? '' : name(value);
      const lock = {
        startTs,
        ttlMs,
        changedTs: this.#now(),
        primary: name(primaryLock),
        isPessimistic: false,
        forUpdateTs: 0n,
        value: written,
        async: isShort && useAsyncCommit ? { minCommitTs, secondaries } : undefined,
      };
      this.locks.set(name(key), lock);
      if (isShort && tryOnePc) this.#end(name(key), startTs, minCommitTs);
    }
    return told(isShort ? minCommitTs : 0n);
  }

  #secondaries({ keys, startVersion }: kvrpcpb.CheckSecondaryLocksRequest): Answer {
    const locks: object[] = [];
    for (const key of keys.map(name)) {
      const lock = this.locks.get(key);
      if (lock?.startTs === startVersion && !lock.isPessimistic) locks.push(lockInfoOf(key, lock));
      else {
        const version = this.versions.get(key)?.find(({ startTs }) => startTs === startVersion);
        if (version === undefined) this.#end(key, startVersion, 0n);
        return { locks: [], commitTs: version?.commitTs ?? 0n };
      }
    }
    return { locks };
  }

  #commit({ keys, startVersion, commitVersion }: kvrpcpb.CommitRequest): Answer {
    const isOurs = (lock: Lock | undefined): boolean => lock?.startTs === startVersion && !lock.isPessimistic;
    for (const key of keys.map(name)) {
      const isDone = this.versions.get(key)?.some(({ startTs }) => startTs === startVersion) === true;
      if (!isDone && !isOurs(this.locks.get(key))) return { error: { abort: `TxnLockNotFound ${key}` } };
    }
    for (const key of keys.map(name)) if (isOurs(this.locks.get(key))) this.#end(key, startVersion, commitVersion);
    return {};
  }

  #rollback({ keys, startVersion }: kvrpcpb.BatchRollbackRequest): Answer {
    for (const key of keys.map(name)) {
      if (this.versions.get(key)?.some(({ startTs }) => startTs === startVersion) === true) {
        return { error: { abort: `Committed ${key}` } };
      }
    }
    for (const key of keys.map(name)) this.#end(key, startVersion, 0n);
    return {};
  }

  #heartbeat({ primaryLock, startVersion, adviseLockTtl }: kvrpcpb.TxnHeartBeatRequest): Answer {
    const lock = this.locks.get(name(primaryLock));
    if (lock?.startTs !== startVersion) {
      return { error: { txnNotFound: { startTs: startVersion, primaryKey: primaryLock } } };
    }
    if (adviseLockTtl > lock.ttlMs) lock.ttlMs = adviseLockTtl;
    return { lockTtl: lock.ttlMs };
  }

  #status(request: kvrpcpb.CheckTxnStatusRequest): Answer {
    const { primaryKey, lockTs, currentTs, rollbackIfNotExist, forceSyncCommit } = request;
    const key = name(primaryKey);
    const lock = this.locks.get(key);
    if (lock?.startTs === lockTs) {
      // The outcome of an async commit depends on all its locks.
      if (lock.async !== undefined && !forceSyncCommit) return { lockTtl: lock.ttlMs, lockInfo: lockInfoOf(key, lock) };
      const now = currentTs === latest ? latest : currentTs > this.#now() ? currentTs : this.#now();
      if (now !== latest && !isExpired(lock, now)) return { lockTtl: lock.ttlMs };
      if (lock.isPessimistic) {
        this.locks.delete(key);
        return { action: Action.TTLExpirePessimisticRollback };
      }
      this.#end(key, lockTs, 0n);
      return { action: Action.TTLExpireRollback };
    }
    const version = this.versions.get(key)?.find(({ startTs }) => startTs === lockTs);
    if (version !== undefined) return { commitVersion: version.commitTs };
    if (this.rolledBack.has(`${key} ${lockTs}`)) return { action: Action.NoAction };
    if (!rollbackIfNotExist) return { error: { txnNotFound: { startTs: lockTs, primaryKey } } };
    this.rolledBack.add(`${key} ${lockTs}`);
    return { action: Action.LockNotExistRollback };
  }

  #end(key: string, startTs: bigint, commitTs: bigint): void {
    const lock = this.locks.get(key);
    if (lock?.startTs === startTs) this.locks.delete(key);
    if (commitTs === 0n) {
      this.rolledBack.add(`${key} ${startTs}`);
      return;
    }
    const versions = this.versions.get(key) ?? [];
    versions.push({ startTs, commitTs, value: lock?.value });
    this.versions.set(key, versions);
  }

  #foreignLock(key: Uint8Array, startTs: bigint): { readonly locked: object } | undefined {
    const lock = this.locks.get(name(key));
    if (lock === undefined || lock.startTs === startTs) return undefined;
    return { locked: lockInfoOf(name(key), lock) };
  }
}

function lockInfoOf(key: string, lock: Lock): object {
  return {
    key: utf8(key),
    primaryLock: utf8(lock.primary),
    lockVersion: lock.startTs,
    lockTtl: lock.ttlMs,
    txnSize: 1n,
    lockType: lock.isPessimistic ? Op.PessimisticLock : Op.Put,
    lockForUpdateTs: lock.forUpdateTs,
    useAsyncCommit: lock.async !== undefined,
    minCommitTs: lock.async?.minCommitTs ?? 0n,
    secondaries: lock.async?.secondaries ?? [],
  };
}

/** Whether the lock exists, and has the `for_update_ts` that the transaction expects. */
function hasTime(own: Lock | undefined, { forUpdateTsConstraints }: kvrpcpb.PrewriteRequest, index: number): boolean {
  const wanted = forUpdateTsConstraints.find((one) => one.index === index)?.expectedForUpdateTs;
  return own !== undefined && (!own.isPessimistic || wanted === undefined || wanted === own.forUpdateTs);
}

function isExpired({ startTs, ttlMs }: Lock, now: bigint): boolean {
  return extractPhysical(startTs) + Number(ttlMs) < extractPhysical(now);
}

function conflict(key: Uint8Array, startTs: bigint, { commitTs, startTs: conflictTs }: Version): object {
  return { conflict: { startTs, conflictTs, conflictCommitTs: commitTs, key } };
}

function name(bytes: Uint8Array): string {
  return text(bytes) ?? '';
}
