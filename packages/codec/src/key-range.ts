import { compareBytes, concatBytes, copyBytes } from './bytes.js';

/** A key range from `startKey` (inclusive) to `endKey` (exclusive). An empty bound is open. */
export interface KeyRange {
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
}

/** Compares end keys. The empty key means an open end, and so sorts last. */
export function compareEndKeys(a: Uint8Array, b: Uint8Array): number {
  if (a.length === 0 || b.length === 0) return b.length - a.length;
  return compareBytes(a, b);
}

/** Whether the range contains `key`. */
export function rangeContains(range: KeyRange, key: Uint8Array): boolean {
  return compareBytes(range.startKey, key) <= 0 && isBefore(key, range.endKey);
}

/** Whether `key` is above the range's start and at most its end, which is the test that a reverse scan needs. */
export function rangeContainsByEnd(range: KeyRange, key: Uint8Array): boolean {
  if (key.length === 0) return range.endKey.length === 0;
  return compareBytes(range.startKey, key) < 0 && compareEndKeys(key, range.endKey) <= 0;
}

/** Whether the range contains no key. */
export function isEmptyRange(range: KeyRange): boolean {
  return !isBefore(range.startKey, range.endKey);
}

/** The intersection of two ranges, or `undefined` if it is empty. */
export function intersectRanges(a: KeyRange, b: KeyRange): KeyRange | undefined {
  const both: KeyRange = {
    startKey: compareBytes(a.startKey, b.startKey) >= 0 ? a.startKey : b.startKey,
    endKey: compareEndKeys(a.endKey, b.endKey) <= 0 ? a.endKey : b.endKey,
  };
  return isEmptyRange(both) ? undefined : both;
}

/** The smallest key above `key`. */
export function nextKey(key: Uint8Array): Uint8Array {
  return concatBytes(key, Uint8Array.of(0));
}

/**
 * The smallest key above all keys that begin with `prefix`, or an empty (open) end if there is none. It drops the
 * prefix's trailing 0xFF bytes and increments the last remaining byte. client-go turns those bytes into zeros instead,
 * so its range includes a few keys without the prefix.
 */
export function prefixNext(prefix: Uint8Array): Uint8Array {
  let length = prefix.length;
  while (length > 0 && prefix[length - 1] === 0xff) length -= 1;
  const next = copyBytes(prefix.subarray(0, length));
  if (length > 0) next[length - 1] = (next[length - 1] as number) + 1;
  return next;
}

/** The range of all keys that begin with `prefix`. */
export function prefixRange(prefix: Uint8Array): KeyRange {
  return { startKey: copyBytes(prefix), endKey: prefixNext(prefix) };
}

function isBefore(key: Uint8Array, endKey: Uint8Array): boolean {
  return endKey.length === 0 || compareBytes(key, endKey) < 0;
}
