import type { Lock } from './lock.js';
import type { MvccKey } from './mvcc-key.js';
import type { MvccReader, VersionedWrite } from './mvcc-reader.js';
import type { MvccWriter } from './mvcc-writer.js';
import { equalBytes } from '@tikv-client/codec';
import type { OwnLock } from './shared-locks.js';
import { rollbackRecord } from './write-record.js';

/** The cause of TiKV's panic when it rolls back a lock on a key that the same transaction has committed. */
export function lockOverCommit(startTs: bigint): string {
  return `txn record found but not expected: a lock of transaction ${startTs} is rolled back on a key that it has committed`;
}

/**
 * Rolls back the transaction's own lock, of any kind. If a rollback is already recorded, only the lock is removed.
 *
 * With `collapse`, the key's previous record is deleted if it is an unprotected rollback. The new rollback record is
 * protected from such deletion if the lock is on the primary key or was written by KvFlush.
 */
export function rollBackLock(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  { lock, bundle }: OwnLock,
  { collapse }: { readonly collapse: boolean },
): void {
  const { startTs } = lock;
  const known = reader.commitRecord(key, startTs);
  if (known.state === 'committed') {
    throw new Error(`the lock of ${startTs} is still there although it is committed at ${known.commitTs}`);
  }
  if (known.state === 'none') {
    if (lock.kind === 'put' && lock.shortValue === undefined) writer.deleteValue(key, startTs);
    const protect = lock.generation > 0n || equalBytes(key.raw, lock.primary);
    if (protect && bundle !== undefined) writer.recordPanic('a shared lock is rolled back on its own primary key');
    putRollback(writer, key, startTs, known.overlapped, protect);
    if (collapse) collapseRollback(reader, writer, key, startTs);
  }
  writer.unlock(key, startTs, 0n, bundle);
}

export interface MissingRollback {
  /** Another transaction's record at this transaction's start timestamp, as `MvccReader.commitRecord` reports it. */
  readonly overlapped: VersionedWrite | undefined;
  /** Another transaction's lock on the key. */
  readonly foreignLock: Lock | undefined;
  readonly protect: boolean;
  readonly collapse: boolean;
}

/** Records the rollback of a transaction that has neither a lock nor a record on the key. */
export function rollBackMissing(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  startTs: bigint,
  { overlapped, foreignLock, protect, collapse }: MissingRollback,
): void {
  if (collapse) collapseRollback(reader, writer, key, startTs);
  // The other transaction's async commit may land at `startTs` and overwrite this rollback record, so its lock must
  // remember the rollback.
  if (
    protect &&
    overlapped === undefined &&
    foreignLock?.useAsyncCommit === true &&
    startTs >= foreignLock.minCommitTs
  ) {
    writer.putLock(key, { ...foreignLock, rollbackTs: [...foreignLock.rollbackTs, startTs] });
  }
  putRollback(writer, key, startTs, overlapped, protect);
}

/**
 * Writes a rollback record at `startTs`. If another transaction's record is already there, a protected rollback sets
 * that record's `overlappedRollback` flag instead, and an unprotected rollback writes nothing.
 */
function putRollback(
  writer: MvccWriter,
  key: MvccKey,
  startTs: bigint,
  overlapped: VersionedWrite | undefined,
  protect: boolean,
): void {
  if (overlapped === undefined) writer.putWrite(key, startTs, rollbackRecord(startTs, protect));
  else if (protect) writer.putWrite(key, startTs, { ...overlapped.record, overlappedRollback: true });
}

/** Drops the newest record at or below `startTs` if it is an unprotected rollback. */
function collapseRollback(reader: MvccReader, writer: MvccWriter, key: MvccKey, startTs: bigint): void {
  const previous = reader.newestWrite(key, startTs);
  if (previous?.record.kind === 'rollback' && !previous.record.protectedRollback) {
    writer.deleteWrite(key, previous.commitTs);
  }
}
