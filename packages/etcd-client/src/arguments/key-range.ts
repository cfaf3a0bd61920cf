import { prefixNext } from '@tikv-client/codec';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { Bytes } from './bytes.js';
import { toBytes } from './bytes.js';

/**
 * A key or a range of keys.
 *
 * - `{ prefix }` selects the keys with that prefix. An empty prefix selects all keys.
 * - `{ start, end }` selects the keys from `start`, inclusive, to `end`, exclusive. Without `end` the range is
 * unbounded. In a deletion, `end: undefined` is deprecated: omit `end` instead.
 */
export type KeyOrRange =
  | Bytes
  | { readonly prefix: Bytes }
  | { readonly start: Bytes; readonly end?: Bytes | undefined };

/** A range as etcd's requests carry it. */
export interface WireRange {
  readonly key: Uint8Array;
  /** Empty selects one key. A single zero byte selects all keys from `key` on. */
  readonly rangeEnd: Uint8Array;
}

const zero = Uint8Array.of(0);

export function toRange(range: unknown, field: string): WireRange {
  if (typeof range !== 'object' || range === null || ArrayBuffer.isView(range)) {
    const key = toBytes(range, field);
    if (key.length === 0) throw new InvalidArgumentError(field, "at least 1 byte long (all keys: { prefix: '' })");
    return { key, rangeEnd: new Uint8Array(0) };
  }
  const names = Object.keys(range).sort().join();
  if ('prefix' in range && names === 'prefix') {
    const key = toBytes(range.prefix, `${field}.prefix`);
    const end = prefixNext(key);
    // Keys cannot be empty, so the smallest key is a zero byte.
    return { key: key.length === 0 ? zero.slice() : key, rangeEnd: end.length === 0 ? zero.slice() : end };
  }
  if ('start' in range && (names === 'start' || names === 'end,start')) {
    const start = toBytes(range.start, `${field}.start`);
    const end = 'end' in range && range.end !== undefined ? toBytes(range.end, `${field}.end`) : zero.slice();
    if (end.length === 0)
      throw new InvalidArgumentError(`${field}.end`, 'at least 1 byte long, or omitted for an unbounded range');
    return { key: start.length === 0 ? zero.slice() : start, rangeEnd: end };
  }
  throw InvalidArgumentError.of(field, 'a key, { prefix } or { start, end }', `{ ${names} }`);
}
