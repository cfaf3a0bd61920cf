import { compareBytes, compareEndKeys } from '@tikv-client/codec';

/** A key range from `start` (inclusive) to `end` (exclusive). */
export interface KeyBounds {
  readonly start: Uint8Array;
  /** Empty for an open end. */
  readonly end: Uint8Array;
}

/** Whether a range contains no keys. */
export function isEmptyBounds({ start, end }: KeyBounds): boolean {
  return end.length > 0 && compareBytes(start, end) >= 0;
}

/** The lower of two end keys. An empty end key is unbounded. */
export function earlierEnd(a: Uint8Array, b: Uint8Array): Uint8Array {
  return compareEndKeys(a, b) <= 0 ? a : b;
}

/** The higher of two start keys. */
export function laterStart(a: Uint8Array, b: Uint8Array): Uint8Array {
  return compareBytes(a, b) >= 0 ? a : b;
}

/** The key at which a scan continues after a region, or `undefined` if the range ends in that region. */
export function afterRegion(end: Uint8Array, region: { readonly endKey: Uint8Array }): Uint8Array | undefined {
  if (region.endKey.length === 0) return undefined;
  return compareEndKeys(region.endKey, end) >= 0 ? undefined : region.endKey;
}

/** The upper bound at which a reverse scan continues after a region, or `undefined` if the range starts in it. */
export function belowRegion(start: Uint8Array, region: { readonly startKey: Uint8Array }): Uint8Array | undefined {
  if (region.startKey.length === 0) return undefined;
  return compareBytes(region.startKey, start) <= 0 ? undefined : region.startKey;
}

export function boundsContain({ start, end }: KeyBounds, key: Uint8Array): boolean {
  return compareBytes(start, key) <= 0 && !isEmptyBounds({ start: key, end });
}
