import { kvrpcpb } from '@tikv-client/kvproto';
import { lockOp } from './lock-info.js';
import type { LockRecord } from './lock.js';
import { holdersOf } from './shared-locks.js';
import type { MvccKey } from './mvcc-key.js';
import type { MvccReader, VersionedWrite } from './mvcc-reader.js';
import { maxTs } from './uint64.js';
import type { WriteKind } from './write-record.js';

const ops: Readonly<Record<WriteKind, kvrpcpb.Op>> = {
  put: kvrpcpb.Op.Put,
  delete: kvrpcpb.Op.Del,
  lock: kvrpcpb.Op.Lock,
  rollback: kvrpcpb.Op.Rollback,
};

/** TiKV marks a protected rollback record with this short value. */
const protectedMark = 'p'.charCodeAt(0);

/** A key's lock and its write records from `newestTs` down, without the values in the default column family. */
export function mvccInfoOf(reader: MvccReader, key: MvccKey, newestTs = maxTs): kvrpcpb.MvccInfo {
  const lock = reader.lock(key);
  const writes: kvrpcpb.MvccWrite[] = [];
  reader.walkWrites(key, newestTs, (write) => {
    writes.push(mvccWriteOf(write, reader.legacy?.omitsMvccDetails === true));
  });
  return { lock: lock && mvccLockOf(lock), writes, values: [] };
}

/**
 * Converts a lock record to an `MvccLock`. Of several shared locks, only the oldest is reported. As in TiKV, only the
 * type, start timestamp, primary and short value are set, not even the TTL or `for_update_ts`.
 */
function mvccLockOf(record: LockRecord): kvrpcpb.MvccLock | undefined {
  const [lock] = holdersOf(record);
  if (lock === undefined) return undefined;
  return {
    ...kvrpcpb.MvccLock.fromPartial({}),
    type: lockOp(lock.kind),
    startTs: lock.startTs,
    primary: lock.primary,
    shortValue: lock.shortValue ?? new Uint8Array(0),
  };
}

function mvccWriteOf({ commitTs, record }: VersionedWrite, omitsDetails: boolean): kvrpcpb.MvccWrite {
  return {
    type: ops[record.kind],
    startTs: record.startTs,
    commitTs,
    shortValue: record.protectedRollback ? Uint8Array.of(protectedMark) : (record.shortValue ?? new Uint8Array(0)),
    hasOverlappedRollback: record.overlappedRollback && !omitsDetails,
    hasGcFence: false,
    gcFence: 0n,
    lastChangeTs: 0n,
    versionsToLastChange: 0n,
  };
}
