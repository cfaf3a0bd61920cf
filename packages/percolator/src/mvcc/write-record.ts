import type { MvccKey } from './mvcc-key.js';
import { readUint64, uint64Size, writeUint64 } from './uint64.js';

/** The kind of a record in the write column family. */
export type WriteKind = 'put' | 'delete' | 'lock' | 'rollback';

/** A commit or rollback record. Its commit timestamp is part of its key. */
export interface WriteRecord {
  readonly kind: WriteKind;
  readonly startTs: bigint;
  /** The value of a put, if it has at most 255 bytes. A longer one is in the default column family at `startTs`. */
  readonly shortValue: Uint8Array | undefined;
  /**
   * Whether this rollback record is protected. A later rollback on the key may delete an unprotected rollback record.
   */
  readonly protectedRollback: boolean;
  /**
   * Whether this record also represents a protected rollback of the transaction that started at this record's commit
   * timestamp.
   */
  readonly overlappedRollback: boolean;
  readonly txnSource: bigint;
}

/*
 * An encoded record is one byte of kind and flags, the start timestamp, an optional transaction source, and the short
 * value. Reads access single fields without decoding the rest.
 */
const kinds: readonly WriteKind[] = ['put', 'delete', 'lock', 'rollback'];
const kindBits = 3;
const hasShortValue = 1 << 2;
const isProtected = 1 << 3;
const isOverlapped = 1 << 4;
const hasTxnSource = 1 << 5;
const startTsAt = 1;
const restAt = startTsAt + uint64Size;

/** Encodes a record for the write column family. */
export function encodeWriteRecord(record: WriteRecord): Uint8Array {
  const { shortValue, txnSource } = record;
  const valueAt = txnSource === 0n ? restAt : restAt + uint64Size;
  const bytes = new Uint8Array(valueAt + (shortValue?.length ?? 0));
  bytes[0] =
    kinds.indexOf(record.kind) |
    (shortValue === undefined ? 0 : hasShortValue) |
    (record.protectedRollback ? isProtected : 0) |
    (record.overlappedRollback ? isOverlapped : 0) |
    (txnSource === 0n ? 0 : hasTxnSource);
  writeUint64(bytes, startTsAt, record.startTs);
  if (txnSource !== 0n) writeUint64(bytes, restAt, txnSource);
  if (shortValue !== undefined) bytes.set(shortValue, valueAt);
  return bytes;
}

/** Whether the bytes are long enough for the fields that their flags declare. */
export function isWriteRecord(bytes: Uint8Array): boolean {
  return bytes.length >= restAt && ((bytes[0]! & hasTxnSource) === 0 || bytes.length >= restAt + uint64Size);
}

/** Decodes a record of the write column family. The short value is a view into `bytes`. */
export function decodeWriteRecord(bytes: Uint8Array): WriteRecord {
  const flags = bytes[0]!;
  return {
    kind: kindOfRecord(bytes),
    startTs: readUint64(bytes, startTsAt),
    shortValue: shortValueOfRecord(bytes),
    protectedRollback: (flags & isProtected) !== 0,
    overlappedRollback: (flags & isOverlapped) !== 0,
    txnSource: (flags & hasTxnSource) === 0 ? 0n : readUint64(bytes, restAt),
  };
}

export function kindOfRecord(bytes: Uint8Array): WriteKind {
  return kinds[bytes[0]! & kindBits]!;
}

export function shortValueOfRecord(bytes: Uint8Array): Uint8Array | undefined {
  const flags = bytes[0]!;
  if ((flags & hasShortValue) === 0) return undefined;
  return bytes.subarray((flags & hasTxnSource) === 0 ? restAt : restAt + uint64Size);
}

/** The key of a put record's long value in the default column family. */
export function longValueKeyOfRecord(key: MvccKey, bytes: Uint8Array): Uint8Array {
  return key.version(readUint64(bytes, startTsAt));
}

export function rollbackRecord(startTs: bigint, protectedRollback: boolean): WriteRecord {
  return {
    kind: 'rollback',
    startTs,
    shortValue: undefined,
    protectedRollback,
    overlappedRollback: false,
    txnSource: 0n,
  };
}
