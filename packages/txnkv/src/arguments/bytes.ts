import { types } from 'node:util';
import { copyBytes, isWellFormed } from '@tikv-client/codec';
import { InvalidArgumentError, TooLargeError } from '@tikv-client/errors';

const latin1Slice = Buffer.prototype.latin1Slice;

/** A key or value: bytes, or a string that is encoded as UTF-8. A string with a lone surrogate is rejected. */
export type Bytes = Uint8Array | string;

/** Copies an argument's bytes, so that the caller may change them once the call has begun. Errors name `field`. */
export function toBytes(value: unknown, field: string): Uint8Array {
  // Allocated from Node's pool, which is several times cheaper than a separate array.
  if (types.isUint8Array(value)) return Buffer.from(value);
  if (typeof value === 'string') {
    if (!isWellFormed(value)) throw new InvalidArgumentError(field, 'well-formed Unicode', 'a lone surrogate');
    return Buffer.from(value, 'utf8');
  }
  // For a primitive, report only the type: the value may be a secret.
  if (typeof value === 'object') throw InvalidArgumentError.of(field, 'a Uint8Array or a string', value);
  throw new InvalidArgumentError(field, 'a Uint8Array or a string', typeof value);
}

/** Converts a value to a key of at least one byte. @throws TooLargeError if it is longer than `maxBytes` */
export function toKey(value: unknown, field: string, maxBytes: number): Uint8Array {
  const key = toBytes(value, field);
  if (key.length === 0) throw new InvalidArgumentError(field, 'at least 1 byte long', '0 bytes');
  if (key.length > maxBytes) throw new TooLargeError({ what: 'key', size: key.length, limit: maxBytes });
  return key;
}

function isKey(value: unknown, maxBytes: number): value is Uint8Array {
  return types.isUint8Array(value) && value.length > 0 && value.length <= maxBytes;
}

/** Like `toKey`, but copies outside Node's buffer pool. Use it for keys that errors and locks expose. */
export function toOwnKey(value: unknown, field: string, maxBytes: number): Uint8Array {
  return copyOf(isKey(value, maxBytes) ? value : toKey(value, field, maxBytes));
}

/** Validates and copies a list of keys. */
export function toKeys(keys: unknown, field: string, maxBytes: number): Uint8Array[] {
  if (!Array.isArray(keys)) throw new InvalidArgumentError(field, 'an array', typeof keys);
  const list: Uint8Array[] = [];
  let length = 0;
  for (let i = 0; i < keys.length; i += 1) {
    const key: unknown = keys[i];
    // Build the field name only when it may be needed for an error.
    const bytes = isKey(key, maxBytes) ? key : toKey(key, `${field}[${i}]`, maxBytes);
    list.push(bytes);
    length += bytes.length;
  }
  // One shared array costs half as much as a separate copy of each key.
  const copies = new Uint8Array(length);
  let end = 0;
  for (let i = 0; i < list.length; i += 1) {
    const key = list[i] as Uint8Array;
    copies.set(key, end);
    list[i] = copies.subarray(end, (end += key.length));
  }
  return list;
}

/**
 * Copies bytes for the caller to keep, change or transfer. The bytes of a response are views into a network buffer that
 * other calls share.
 */
export function copyOf(bytes: Uint8Array): Uint8Array {
  return copyBytes(bytes);
}

/** Converts bytes to a Latin-1 string, for map keys and cached data. */
export function textOf(bytes: Uint8Array, start = 0, end = bytes.length): string {
  return latin1Slice.call(bytes, start, end);
}
