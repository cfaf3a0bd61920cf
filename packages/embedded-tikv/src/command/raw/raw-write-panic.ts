import { decodeBytes } from '@tikv-client/codec';
import type { WriteBatch } from '@tikv-client/engine';
import { keyText } from '../../store/txn/key-text.js';

const timestampBytes = 8;
const [put, del, rollback] = Buffer.from('PDR');

/**
 * Returns why a real store would panic after applying this raw write, if it would. TiKV's resolved-timestamp worker
 * treats every change to the `lock` and `write` column families as transactional. It skips values that it cannot parse,
 * but panics if a parsed record's key is not memcomparable, or if two puts belong to the same key.
 */
export function rawWritePanic({ operations }: WriteBatch): string | undefined {
  let rows: Set<string> | undefined;
  for (const operation of operations) {
    const { family } = operation;
    if (operation.kind === 'deleteRange' || (family !== 'lock' && family !== 'write')) continue;
    const isLock = family === 'lock';
    if (!isLock && (operation.kind === 'delete' || operation.key.length < timestampBytes)) continue;
    const row = isLock ? operation.key : operation.key.subarray(0, -timestampBytes);
    if (operation.kind === 'put') {
      rows ??= new Set();
      if (rows.has(keyText(row))) return `two puts in column family ${family} belong to the same row`;
      rows.add(keyText(row));
      if (!(isLock ? parsesAsLock(operation.value) : parsesAsWrite(operation.value))) continue;
    }
    if (!isEncodedKey(row)) return `a ${operation.kind} in column family ${family} has a key that is not memcomparable`;
  }
  return undefined;
}

/**
 * TiKV's lock record begins with a type, the primary key prefixed by its zigzag-encoded length, and the start
 * timestamp.
 */
function parsesAsLock(value: Uint8Array): boolean {
  if (value[0] !== put && value[0] !== del) return false;
  const length = readVarint(value, 1);
  if (length === undefined || length.value % 2 === 1) return false;
  return readVarint(value, length.end + length.value / 2) !== undefined;
}

/** TiKV's write record begins with a type and the start timestamp. */
function parsesAsWrite(value: Uint8Array): boolean {
  return (value[0] === put || value[0] === del || value[0] === rollback) && readVarint(value, 1) !== undefined;
}

function readVarint(bytes: Uint8Array, start: number): { readonly value: number; readonly end: number } | undefined {
  let value = 0;
  for (const [index, byte] of bytes.subarray(start, start + 10).entries()) {
    value += (byte & 0x7f) * 128 ** index;
    if (byte < 0x80) return { value, end: start + index + 1 };
  }
  return undefined;
}

function isEncodedKey(key: Uint8Array): boolean {
  try {
    decodeBytes(key);
    return true;
  } catch {
    return false;
  }
}
