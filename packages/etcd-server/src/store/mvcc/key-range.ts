import { keyToString } from '../key-string.js';
import type { KeyString } from '../key-string.js';

/** One key, or the keys from `start` up to `end`, which is exclusive. An `undefined` end means no upper bound. */
export type KeyRange =
  | { readonly single: true; readonly start: KeyString }
  | { readonly single: false; readonly start: KeyString; readonly end: KeyString | undefined };

/**
 * Converts a request's `key` and `range_end` to a range. An empty end means one key, and a single zero byte means no
 * upper bound (etcd: `mkGteRange`).
 */
export function keyRange(key: Uint8Array, rangeEnd: Uint8Array): KeyRange {
  const start = keyToString(key);
  if (rangeEnd.length === 0) return { single: true, start };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { single: false, start, end: undefined };
  return { single: false, start, end: keyToString(rangeEnd) };
}
