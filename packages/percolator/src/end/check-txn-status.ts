import { equalBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { ActionResult } from '../mvcc/action-result.js';
import { keyErrors } from '../mvcc/key-errors.js';
import { lockInfoOf } from '../mvcc/lock-info.js';
import type { Lock, LockRecord } from '../mvcc/lock.js';
import { MvccKey } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import type { CommitRecord } from '../mvcc/mvcc-reader.js';
import type { MvccView } from '../mvcc/mvcc-view.js';
import { MvccWriter, unchanged } from '../mvcc/mvcc-writer.js';
import { lockOverCommit, rollBackLock, rollBackMissing } from '../mvcc/rollback.js';
import { foreignLockOf, ownLockOf } from '../mvcc/shared-locks.js';
import { maxTs } from '../mvcc/uint64.js';
import { isExpired } from './expiry.js';

const { Action } = kvrpcpb;

/** A transaction's state on its primary key. The commit record is read lazily. */
class Status {
  readonly request: kvrpcpb.CheckTxnStatusRequest;
  readonly key: MvccKey;
  readonly lockRecord: LockRecord | undefined;
  /** The transaction's own lock on the key. */
  readonly lock: Lock | undefined;
  readonly foreignLock: Lock | undefined;
  readonly writer = new MvccWriter();
  readonly reader: MvccReader;
  #record: CommitRecord | undefined;

  constructor(view: MvccView, request: kvrpcpb.CheckTxnStatusRequest) {
    this.request = request;
    this.key = new MvccKey(request.primaryKey);
    this.reader = new MvccReader(view);
    this.lockRecord = this.reader.lock(this.key);
    this.lock = ownLockOf(this.lockRecord, request.lockTs)?.lock;
    this.foreignLock = foreignLockOf(this.lockRecord, request.lockTs);
  }

  get record(): CommitRecord {
    return (this.#record ??= this.reader.commitRecord(this.key, this.request.lockTs));
  }
}

interface Row<State> {
  readonly when: (state: State) => boolean;
  readonly respond: (state: State) => Partial<kvrpcpb.CheckTxnStatusResponse>;
}

interface Locked {
  readonly status: Status;
  readonly lock: Lock;
  readonly request: kvrpcpb.CheckTxnStatusRequest;
}

/** Rules for a key that has the transaction's lock. The first matching row applies. */
const lockedRows: readonly Row<Locked>[] = [
  {
    // A prewrite lock's primary is final. A pessimistic lock that names another primary is stale, from an earlier
    // statement.
    when: (state) =>
      isOtherPrimary(state) &&
      state.lock.kind === 'pessimistic' &&
      !state.request.resolvingPessimisticLock &&
      state.status.reader.legacy?.trustsPessimisticLocks !== true,
    respond: ({ status, request }) => {
      const reply = decide(unlockedRows, status);
      if (reply.error === undefined) status.writer.unlock(status.key, request.lockTs, 0n);
      return reply;
    },
  },
  {
    when: isOtherPrimary,
    respond: ({ status, lock }) => ({ error: keyErrors.primaryMismatch(lockInfoOf(status.key.raw, lock)) }),
  },
  {
    // An async commit is committed once all its locks are written, so only the secondary locks can decide its outcome.
    when: ({ lock, request }) => lock.useAsyncCommit && !request.forceSyncCommit,
    respond: ({ lock }) => alive(lock, Action.NoAction),
  },
  {
    // A late lock request left this lock after the transaction had finished.
    when: ({ status, lock }) =>
      lock.lockedWithConflict && lock.kind === 'pessimistic' && status.record.state !== 'none',
    respond: ({ status, request }) => {
      status.writer.unlock(status.key, request.lockTs, 0n);
      return decide(unlockedRows, status);
    },
  },
  {
    // A pessimistic transaction may still choose another primary, so the expired lock does not prove that the
    // transaction is dead. Remove the lock without writing a rollback record.
    when: ({ lock, request }) =>
      isExpired(lock, request.currentTs) && lock.kind === 'pessimistic' && request.resolvingPessimisticLock,
    respond: ({ status, request }) => {
      status.writer.unlock(status.key, request.lockTs, 0n);
      return { action: Action.TTLExpirePessimisticRollback };
    },
  },
  {
    // Before TiKV 7.2, a late force-lock request leaves such a lock over its own commit. The commit remains valid.
    when: ({ status, lock, request }) => isExpired(lock, request.currentTs) && status.record.state === 'committed',
    respond: ({ status, request }) => {
      status.writer.recordPanic(lockOverCommit(request.lockTs));
      status.writer.unlock(status.key, request.lockTs, 0n);
      return decide(unlockedRows, status);
    },
  },
  {
    when: ({ lock, request }) => isExpired(lock, request.currentTs),
    respond: ({ status: { reader, writer, key }, lock }) => {
      rollBackLock(reader, writer, key, { lock, bundle: undefined }, { collapse: true });
      return { action: Action.TTLExpireRollback };
    },
  },
  {
    when: ({ lock, request: { callerStartTs } }) =>
      lock.minCommitTs !== 0n && callerStartTs !== maxTs && callerStartTs >= lock.minCommitTs,
    respond: ({ status, lock, request: { callerStartTs, currentTs } }) => {
      const next = callerStartTs + 1n;
      const pushed = { ...lock, minCommitTs: next > currentTs ? next : currentTs };
      status.writer.putLock(status.key, pushed);
      return alive(pushed, Action.MinCommitTSPushed);
    },
  },
  {
    // The reader may ignore the lock, because the transaction can only commit after the read.
    when: ({ lock, request: { callerStartTs } }) =>
      callerStartTs === maxTs || (callerStartTs !== 0n && lock.minCommitTs > callerStartTs),
    respond: ({ lock }) => alive(lock, Action.MinCommitTSPushed),
  },
  { when: () => true, respond: ({ lock }) => alive(lock, Action.NoAction) },
];

/** Rules for a key on which the transaction has no lock, or only a stale lock that is being removed. */
const unlockedRows: readonly Row<Status>[] = [
  {
    when: ({ record }) => record.state === 'committed',
    respond: ({ record }) => ({ commitVersion: record.state === 'committed' ? record.commitTs : 0n }),
  },
  { when: ({ record }) => record.state === 'rolledBack', respond: () => ({}) },
  {
    when: ({ request }) => !request.rollbackIfNotExist,
    respond: ({ request: { lockTs, primaryKey } }) => ({ error: keyErrors.txnNotFound(lockTs, primaryKey) }),
  },
  {
    when: ({ request }) => request.resolvingPessimisticLock,
    respond: () => ({ action: Action.LockNotExistDoNothing }),
  },
  {
    when: () => true,
    respond: ({ reader, writer, key, record, foreignLock, request: { lockTs } }) => {
      const overlapped = record.state === 'none' ? record.overlapped : undefined;
      rollBackMissing(reader, writer, key, lockTs, { overlapped, foreignLock, protect: true, collapse: false });
      return { action: Action.LockNotExistRollback };
    },
  },
];

/**
 * KvCheckTxnStatus: returns the outcome or remaining TTL of a primary key's transaction. It may roll the transaction
 * back or push its `min_commit_ts`.
 */
export function checkTxnStatus(
  view: MvccView,
  request: kvrpcpb.CheckTxnStatusRequest,
): ActionResult<kvrpcpb.CheckTxnStatusResponse> {
  const status = new Status(view, request);
  const fields = evaluate(status);
  const reply: kvrpcpb.CheckTxnStatusResponse = {
    regionError: undefined,
    error: undefined,
    lockTtl: 0n,
    commitVersion: 0n,
    action: Action.NoAction,
    lockInfo: undefined,
    execDetailsV2: undefined,
    ...fields,
  };
  return reply.error === undefined ? status.writer.result(reply) : unchanged(reply);
}

function evaluate(status: Status): Partial<kvrpcpb.CheckTxnStatusResponse> {
  const { lockRecord, lock, key, request } = status;
  // A key with shared locks cannot be any transaction's primary.
  if (lockRecord?.kind === 'shared') return { error: keyErrors.primaryMismatch(lockInfoOf(key.raw, lockRecord)) };
  return lock === undefined ? decide(unlockedRows, status) : decide(lockedRows, { status, lock, request });
}

function decide<State>(rows: readonly Row<State>[], state: State): Partial<kvrpcpb.CheckTxnStatusResponse> {
  return rows.find(({ when }) => when(state))!.respond(state);
}

function isOtherPrimary({ status, lock, request }: Locked): boolean {
  return request.verifyIsPrimary && !equalBytes(status.key.raw, lock.primary);
}

function alive(lock: Lock, action: kvrpcpb.Action): Partial<kvrpcpb.CheckTxnStatusResponse> {
  return { lockTtl: lock.ttlMs, lockInfo: lockInfoOf(lock.primary, lock), action };
}
