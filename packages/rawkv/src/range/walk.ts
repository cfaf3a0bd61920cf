import type { KeyBounds } from '../arguments/range.js';
import { earlierEnd } from '../arguments/range.js';

/** The part of a range that lies in one region. */
export function partInRegion(cursor: Uint8Array, end: Uint8Array, region: { readonly endKey: Uint8Array }): KeyBounds {
  return { start: cursor, end: earlierEnd(end, region.endKey) };
}

/** The key at which a scan continues after a region, or `undefined` if the range ends in that region. */
export function behindRegion(end: Uint8Array, region: { readonly endKey: Uint8Array }): Uint8Array | undefined {
  if (region.endKey.length === 0) return undefined;
  return end.length > 0 && Buffer.compare(region.endKey, end) >= 0 ? undefined : region.endKey;
}

/** The upper bound at which a reverse scan continues after a region, or `undefined` if the range starts in it. */
export function belowRegion(start: Uint8Array, region: { readonly startKey: Uint8Array }): Uint8Array | undefined {
  if (region.startKey.length === 0) return undefined;
  return Buffer.compare(region.startKey, start) <= 0 ? undefined : region.startKey;
}

/** The lower bound of a descending scan inside one region. */
export function laterStart(start: Uint8Array, region: { readonly startKey: Uint8Array }): Uint8Array {
  return Buffer.compare(start, region.startKey) >= 0 ? start : region.startKey;
}
