import { types } from 'node:util';
import { isWellFormed } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';

/** A key or value: bytes, or a string that is encoded as UTF-8. A string with a lone surrogate is rejected. */
export type Bytes = Uint8Array | string;

/** The bytes of an argument as they are; `field` names it in the error. For whoever copies them at once. */
function bytesOf(value: unknown, field: string): Uint8Array {
  if (types.isUint8Array(value)) return value;
  if (typeof value === 'string') {
    if (!isWellFormed(value)) throw new InvalidArgumentError(field, 'well-formed Unicode', 'a lone surrogate');
    return Buffer.from(value, 'utf8');
  }
  // Of what is no object only the type: it may be a secret.
  if (typeof value === 'object') throw InvalidArgumentError.of(field, 'a Uint8Array or a string', value);
  throw new InvalidArgumentError(field, 'a Uint8Array or a string', typeof value);
}

/** A copy of the bytes of an argument, which the caller may change as soon as the call has begun. */
export function toBytes(value: unknown, field: string): Uint8Array {
  // Out of Node's pool: several times cheaper than an array of its own, and no caller gets to see it.
  return types.isUint8Array(value) ? Buffer.from(value) : bytesOf(value, field);
}

/** Whether an argument is a key as bytes that can be stored. */
export function isKey(value: unknown, maxBytes: number): value is Uint8Array {
  return types.isUint8Array(value) && value.length > 0 && value.length <= maxBytes;
}

/** The bytes of a key that can be stored, 1 to `maxBytes` bytes, as they are. */
export function keyOf(value: unknown, field: string, maxBytes: number): Uint8Array {
  return fittingKey(bytesOf(value, field), field, maxBytes);
}

/** The bytes of a value that fits into one raft entry with its key, as they are. */
export function valueOf(value: unknown, field: string, keyBytes: number, maxEntryBytes: number): Uint8Array {
  return fittingValue(bytesOf(value, field), field, keyBytes, maxEntryBytes);
}

/** A copy of a key that can be stored. */
export function toKey(value: unknown, field: string, maxBytes: number): Uint8Array {
  return fittingKey(toBytes(value, field), field, maxBytes);
}

/** A copy of a value that fits. */
export function toValue(value: unknown, field: string, keyBytes: number, maxEntryBytes: number): Uint8Array {
  return fittingValue(toBytes(value, field), field, keyBytes, maxEntryBytes);
}

function fittingKey(key: Uint8Array, field: string, maxBytes: number): Uint8Array {
  if (key.length === 0 || key.length > maxBytes) {
    throw new InvalidArgumentError(field, `1 to ${maxBytes} bytes long (raw.maxKeyBytes)`, `${key.length} bytes`);
  }
  return key;
}

function fittingValue(bytes: Uint8Array, field: string, keyBytes: number, maxEntryBytes: number): Uint8Array {
  if (keyBytes + bytes.length > maxEntryBytes) {
    throw new InvalidArgumentError(
      field,
      `at most ${maxEntryBytes} bytes long together with its key (raw.maxEntryBytes)`,
      `${keyBytes + bytes.length} bytes`,
    );
  }
  return bytes;
}
