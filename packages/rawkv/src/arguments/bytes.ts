import { types } from 'node:util';
import { isWellFormed } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';

/** A key or value: bytes, or a string that is encoded as UTF-8. A string with a lone surrogate is rejected. */
export type Bytes = Uint8Array | string;

/** An argument's bytes without a copy, for callers that copy them immediately. Errors name `field`. */
function bytesOf(value: unknown, field: string): Uint8Array {
  if (types.isUint8Array(value)) return value;
  if (typeof value === 'string') {
    if (!isWellFormed(value)) throw new InvalidArgumentError(field, 'well-formed Unicode', 'a lone surrogate');
    return Buffer.from(value, 'utf8');
  }
  // For a primitive, report only the type: the value may be a secret.
  if (typeof value === 'object') throw InvalidArgumentError.of(field, 'a Uint8Array or a string', value);
  throw new InvalidArgumentError(field, 'a Uint8Array or a string', typeof value);
}

/** Copies an argument's bytes, so that the caller may change them once the call has begun. */
export function toBytes(value: unknown, field: string): Uint8Array {
  // Node's pool is several times cheaper than a separate array, and this copy is never returned to a caller.
  return types.isUint8Array(value) ? Buffer.from(value) : bytesOf(value, field);
}

/** Whether an argument is a byte array of a valid key length. */
export function isKey(value: unknown, maxBytes: number): value is Uint8Array {
  return types.isUint8Array(value) && value.length > 0 && value.length <= maxBytes;
}

/** Validates a key of 1 to `maxBytes` bytes, without copying it. */
export function keyOf(value: unknown, field: string, maxBytes: number): Uint8Array {
  return fittingKey(bytesOf(value, field), field, maxBytes);
}

/** Validates that a value fits in one Raft entry with its key, without copying it. */
export function valueOf(value: unknown, field: string, keyBytes: number, maxEntryBytes: number): Uint8Array {
  return fittingValue(bytesOf(value, field), field, keyBytes, maxEntryBytes);
}

/** Validates and copies a key. */
export function toKey(value: unknown, field: string, maxBytes: number): Uint8Array {
  return fittingKey(toBytes(value, field), field, maxBytes);
}

/** Validates and copies a value. */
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
