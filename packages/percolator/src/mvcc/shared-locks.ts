import type { Lock, LockRecord, SharedLocks } from './lock.js';

/** A transaction's own lock on a key. If the lock is shared, `bundle` holds all shared locks on that key. */
export interface OwnLock {
  readonly lock: Lock;
  readonly bundle: SharedLocks | undefined;
}

/** The lock that transaction `startTs` holds in a key's lock record, if any. */
export function ownLockOf(record: LockRecord | undefined, startTs: bigint): OwnLock | undefined {
  if (record === undefined) return undefined;
  if (record.kind === 'shared') {
    const lock = record.locks.find((one) => one.startTs === startTs);
    return lock === undefined ? undefined : { lock, bundle: record };
  }
  return record.startTs === startTs ? { lock: record, bundle: undefined } : undefined;
}

/** Another transaction's exclusive lock, if any. Shared locks do not count. */
export function foreignLockOf(record: LockRecord | undefined, startTs: bigint): Lock | undefined {
  return record === undefined || record.kind === 'shared' || record.startTs === startTs ? undefined : record;
}

/** All locks on the key. */
export function holdersOf(record: LockRecord): readonly Lock[] {
  return record.kind === 'shared' ? record.locks : [record];
}

/** The key's shared locks with `lock` added, replacing any earlier lock of the same transaction. */
export function withLock(bundle: SharedLocks | undefined, lock: Lock): SharedLocks {
  const locks = [...(bundle?.locks ?? []).filter((one) => one.startTs !== lock.startTs), lock];
  locks.sort((a, b) => (a.startTs < b.startTs ? -1 : 1));
  return { kind: 'shared', shrinkOnly: bundle?.shrinkOnly ?? false, locks };
}

/** The key's shared locks without the lock of transaction `startTs`. */
export function withoutLock(bundle: SharedLocks, startTs: bigint): SharedLocks {
  return { ...bundle, locks: bundle.locks.filter((one) => one.startTs !== startTs) };
}
