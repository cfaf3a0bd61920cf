import { prefixNext } from '@tikv-client/codec';
import { InvalidArgumentError, checkNames, isRecord } from '@tikv-client/errors';
import type { Bytes } from './bytes.js';
import { toBytes } from './bytes.js';

/**
 * A key range: from `start` (inclusive) to `end` (exclusive), or all keys that begin with `prefix`. An omitted or empty
 * bound is open.
 */
export type RawRange =
  | { readonly start?: Bytes | undefined; readonly end?: Bytes | undefined }
  | { readonly prefix: Bytes; readonly start?: never; readonly end?: never };

export interface KeyBounds {
  readonly start: Uint8Array;
  /** Empty for an open end. */
  readonly end: Uint8Array;
}

const none = new Uint8Array(0);

/** Validates a `RawRange` and converts it to byte bounds. Errors name `field`. */
export function toRange(range: unknown, field = 'range'): KeyBounds {
  if (!isRecord(range)) throw InvalidArgumentError.of(field, 'an object with start and end, or with prefix', range);
  if ('prefix' in range && Object.keys(range).length === 1) {
    const prefix = toBytes(range['prefix'], `${field}.prefix`);
    return { start: prefix, end: prefixNext(prefix) };
  }
  checkNames(range, ['start', 'end'], field, () => 'a range has start and end, or only prefix');
  const given: { readonly start?: unknown; readonly end?: unknown } = range;
  const start = given.start === undefined ? none : toBytes(given.start, `${field}.start`);
  const end = given.end === undefined ? none : toBytes(given.end, `${field}.end`);
  if (end.length > 0 && Buffer.compare(start, end) > 0) {
    throw new InvalidArgumentError(`${field}.end`, 'at or after range.start');
  }
  return { start, end };
}

/** Whether a range contains no keys. */
export function isEmptyRange({ start, end }: KeyBounds): boolean {
  return end.length > 0 && Buffer.compare(start, end) >= 0;
}

/** The first key after `key`. */
export function successor(key: Uint8Array): Uint8Array {
  const next = new Uint8Array(key.length + 1);
  next.set(key);
  return next;
}

/** The lower of two end keys. An empty end key is unbounded. */
export function earlierEnd(a: Uint8Array, b: Uint8Array): Uint8Array {
  if (a.length === 0) return b;
  if (b.length === 0) return a;
  return Buffer.compare(a, b) <= 0 ? a : b;
}
