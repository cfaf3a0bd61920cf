import type { SyncEngineReader, WriteBatch } from '@tikv-client/engine';
import { cdcpb } from '@tikv-client/kvproto';
import { decodeLockRecord, startTsOfDataLock } from '../mvcc/lock-codec.js';
import { MvccKey, rawKeyOf, versionOwner, versionTs } from '../mvcc/mvcc-key.js';
import { MvccReader } from '../mvcc/mvcc-reader.js';
import { decodeWriteRecord } from '../mvcc/write-record.js';
import { changeRow, opTypeOf } from './change-row.js';

const { PREWRITE, COMMIT, ROLLBACK, COMMITTED } = cdcpb.Event_LogType;

/**
 * The value with which TiKV marks a protected rollback record (one that later rollbacks must not delete). Its CDC
 * service passes the value on.
 */
const protectedMark = Uint8Array.of(0x70);

/** The puts of one batch for one user key, by column family. */
interface KeyWrites {
  readonly key: MvccKey;
  lock?: Uint8Array;
  record?: { readonly at: Uint8Array; readonly bytes: Uint8Array };
  longValue?: Uint8Array;
}

/**
 * The rows that TiKV's CDC service sends when a batch is applied, at most one for each key.
 *
 * As in TiKV, only puts count: removing a lock or deleting a range sends nothing. The commit of a key that was locked
 * but not written gives an empty row.
 *
 * @param before The region's data before the batch is applied. It supplies the old values.
 * @throws If the batch has a key that is not a transactional key.
 */
export function appliedChanges(before: SyncEngineReader, batch: WriteBatch): cdcpb.Event_Row[] {
  const rows: cdcpb.Event_Row[] = [];
  for (const writes of writesByKey(batch)) {
    const row = writes.record === undefined ? lockRow(before, writes) : recordRow(before, writes, writes.record);
    if (row !== undefined) rows.push(row);
  }
  return rows;
}

function writesByKey({ operations }: WriteBatch): Iterable<KeyWrites> {
  const byKey = new Map<string, KeyWrites>();
  for (const operation of operations) {
    if (operation.kind !== 'put') continue;
    const { family, key, value } = operation;
    const encoded = family === 'lock' ? key : versionOwner(key);
    const name = Buffer.from(encoded.buffer, encoded.byteOffset, encoded.length).toString('latin1');
    const writes = byKey.get(name) ?? { key: new MvccKey(rawKeyOf(encoded), encoded) };
    byKey.set(name, writes);
    if (family === 'lock') writes.lock = value;
    else if (family === 'write') writes.record = { at: key, bytes: value };
    else writes.longValue = value;
  }
  return byKey.values();
}

function lockRow(before: SyncEngineReader, { key, lock: bytes, longValue }: KeyWrites): cdcpb.Event_Row | undefined {
  const lock = bytes === undefined ? undefined : decodeLockRecord(bytes);
  if (lock?.kind !== 'put' && lock?.kind !== 'delete') return undefined;
  const value = lock.shortValue ?? longValue;
  // A heartbeat rewrites the lock, but not a long value in the default column family. Skip the row, which would lack
  // it.
  if (lock.kind === 'put' && value === undefined) return undefined;
  const { startTs, txnSource } = lock;
  const oldValue = new MvccReader({ reader: before }).value(key);
  return changeRow({ type: PREWRITE, opType: opTypeOf(lock.kind), startTs, key: key.raw, value, oldValue, txnSource });
}

function recordRow(
  before: SyncEngineReader,
  { key, longValue }: KeyWrites,
  { at, bytes }: NonNullable<KeyWrites['record']>,
): cdcpb.Event_Row {
  const { kind, startTs, shortValue, txnSource, protectedRollback, overlappedRollback } = decodeWriteRecord(bytes);
  if (kind === 'rollback') {
    return changeRow({ type: ROLLBACK, startTs, key: key.raw, value: protectedRollback ? protectedMark : undefined });
  }
  const commitTs = versionTs(at);
  const stored = overlappedRollback ? before.get(at, 'write') : undefined;
  // The batch only sets the overlapped rollback flag on an existing commit record. That records the rollback of another
  // transaction, whose start timestamp is this record's commit timestamp.
  if (stored !== undefined && decodeWriteRecord(stored).startTs === startTs) {
    return changeRow({ type: ROLLBACK, startTs: commitTs, key: key.raw });
  }
  if (kind === 'lock') return changeRow({});
  const commit = { opType: opTypeOf(kind), startTs, commitTs, key: key.raw, txnSource };
  const lock = before.get(key.encoded, 'lock');
  const wasPrewritten = lock !== undefined && startTsOfDataLock(lock) === startTs;
  if (wasPrewritten) return changeRow({ ...commit, type: COMMIT, value: shortValue });
  // Only a one-phase commit writes a record for a key that was not prewritten.
  const oldValue = new MvccReader({ reader: before }).value(key, commitTs - 1n);
  return changeRow({ ...commit, type: COMMITTED, value: shortValue ?? longValue, oldValue });
}
