import type { LockRecord } from '../mvcc/lock.js';
import type { MvccKey } from '../mvcc/mvcc-key.js';
import type { MvccReader } from '../mvcc/mvcc-reader.js';
import type { MvccWriter } from '../mvcc/mvcc-writer.js';
import { lockOverCommit, rollBackLock, rollBackMissing } from '../mvcc/rollback.js';
import { foreignLockOf, ownLockOf } from '../mvcc/shared-locks.js';
import { isExpired } from './expiry.js';

/** Why a key could not be rolled back. */
export type RollbackFailure =
  | { readonly kind: 'committed'; readonly commitTs: bigint }
  | { readonly kind: 'alive'; readonly lock: LockRecord };

export interface RollBackKey {
  readonly startTs: bigint;
  /** A lock that has not expired by this timestamp is kept. 0 ignores the TTL. */
  readonly currentTs: bigint;
  /**
   * Whether a rollback record written for a missing lock is protected, so that later rollbacks on the key do not delete
   * it.
   */
  readonly protect: boolean;
}

/** Rolls back one key of a transaction, locked or not. If that is impossible, returns the reason. */
export function rollBackKey(
  reader: MvccReader,
  writer: MvccWriter,
  key: MvccKey,
  { startTs, currentTs, protect }: RollBackKey,
): RollbackFailure | undefined {
  const record = reader.lock(key);
  const own = ownLockOf(record, startTs);
  if (own !== undefined && currentTs !== 0n && !isExpired(own.lock, currentTs)) {
    return { kind: 'alive', lock: own.bundle ?? own.lock };
  }
  // A late lock request may have left a lock over the transaction's own commit. The commit remains valid.
  const known = reader.commitRecord(key, startTs);
  if (known.state === 'committed') {
    if (own !== undefined) writer.recordPanic(lockOverCommit(startTs));
    return { kind: 'committed', commitTs: known.commitTs };
  }
  if (own !== undefined) rollBackLock(reader, writer, key, own, { collapse: !protect });
  else if (known.state === 'none') {
    const { overlapped } = known;
    const foreignLock = foreignLockOf(record, startTs);
    rollBackMissing(reader, writer, key, startTs, { overlapped, foreignLock, protect, collapse: !protect });
  }
  return undefined;
}
