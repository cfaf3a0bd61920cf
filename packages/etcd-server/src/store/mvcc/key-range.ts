import { keyToString } from '../key-string.js';
import type { KeyString } from '../key-string.js';

/** One key, or the keys from `start` up to `end`, which is exclusive; `end: undefined` is open. */
export type KeyRange =
  | { readonly single: true; readonly start: KeyString }
  | { readonly single: false; readonly start: KeyString; readonly end: KeyString | undefined };

/**
 * What a request means by its key and `range_end`: an empty end is the key alone, a single zero byte is everything from the key on
 * (etcd: `mkGteRange`).
 */
export function keyRange(key: Uint8Array, rangeEnd: Uint8Array): KeyRange {
  const start = keyToString(key);
  if (rangeEnd.length === 0) return { single: true, start };
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return { single: false, start, end: undefined };
  return { single: false, start, end: keyToString(rangeEnd) };
}
