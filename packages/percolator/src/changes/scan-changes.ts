import type { EngineRange, SyncEngineReader } from '@tikv-client/engine';
import { cdcpb } from '@tikv-client/kvproto';
import { decodeLockRecord } from '../mvcc/lock-codec.js';
import { isVersionOf, MvccKey, rawKeyOf, versionOwner, versionTs } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import { decodeWriteRecord } from '../mvcc/write-record.js';
import { changeRow, opTypeOf } from './change-row.js';

const { PREWRITE, COMMITTED } = cdcpb.Event_LogType;

/** One step of an incremental scan. */
export interface ChangePage {
  /** May be empty although the scan is not finished. */
  readonly rows: cdcpb.Event_Row[];
  /** The encoded key to continue from, or `undefined` at the end of the range. */
  readonly next: Uint8Array | undefined;
}

/**
 * One step of the incremental scan of TiKV's CDC service: a `PREWRITE` row for each put or delete lock, however old,
 * and a `COMMITTED` row for each put or delete above `checkpointTs`. Rows are in key order, and newest first within a
 * key.
 *
 * Like TiKV, it does not know the GC safe point and silently omits garbage-collected versions.
 *
 * @param range Encoded keys.
 * @param maxRecords The step examines at most this many locks, and stops at the first new key after this many versions.
 */
export function scanChanges(
  reader: SyncEngineReader,
  range: EngineRange,
  checkpointTs: bigint,
  maxRecords: number,
): ChangePage {
  const mvcc = new MvccReader({ reader });
  let next = keyAfterLocks(reader, range, maxRecords);
  const committed: cdcpb.Event_Row[] = [];
  let current: Uint8Array | undefined;
  let examined = 0;
  reader.iterate({ start: range.start, end: next ?? range.end, family: 'write' }, (at, bytes) => {
    if (current === undefined || !isVersionOf(at, current)) {
      current = versionOwner(at);
      if (examined >= maxRecords) {
        next = current;
        return false;
      }
    }
    examined += 1;
    const commitTs = versionTs(at);
    if (commitTs <= checkpointTs) return true;
    const record = decodeWriteRecord(bytes);
    const { kind, startTs, txnSource } = record;
    if (kind !== 'put' && kind !== 'delete') return true;
    const key = new MvccKey(rawKeyOf(current), current);
    const value = kind === 'put' ? mvcc.valueOf(key, record) : undefined;
    const oldValue = mvcc.value(key, commitTs - 1n);
    const opType = opTypeOf(kind);
    committed.push(changeRow({ type: COMMITTED, opType, startTs, commitTs, key: key.raw, value, oldValue, txnSource }));
    return true;
  });
  const prewritten = prewrites(reader, mvcc, { start: range.start, end: next ?? range.end });
  // The sort is stable, so a key's lock stays ahead of its versions.
  const rows =
    prewritten.length === 0 ? committed : [...prewritten, ...committed].sort((a, b) => Buffer.compare(a.key, b.key));
  return { rows, next };
}

function keyAfterLocks(reader: SyncEngineReader, range: EngineRange, count: number): Uint8Array | undefined {
  let left = count;
  let found: Uint8Array | undefined;
  reader.iterate({ ...range, family: 'lock' }, (key) => {
    if (left === 0) found = key;
    left -= 1;
    return found === undefined;
  });
  return found;
}

function prewrites(reader: SyncEngineReader, mvcc: MvccReader, range: EngineRange): cdcpb.Event_Row[] {
  const rows: cdcpb.Event_Row[] = [];
  reader.iterate({ ...range, family: 'lock' }, (encoded, bytes) => {
    const lock = decodeLockRecord(bytes);
    if (lock.kind !== 'put' && lock.kind !== 'delete') return;
    const key = new MvccKey(rawKeyOf(encoded), encoded);
    const { startTs, txnSource } = lock;
    const value = lock.kind === 'put' ? mvcc.valueOf(key, lock) : undefined;
    const oldValue = mvcc.value(key);
    rows.push(
      changeRow({ type: PREWRITE, opType: opTypeOf(lock.kind), startTs, key: key.raw, value, oldValue, txnSource }),
    );
  });
  return rows;
}
