import { copyBytes } from '@tikv-client/codec';
import type { metapb } from '@tikv-client/kvproto';
import type { Region } from './region.js';
import { keyToLatin1, latin1ToKey } from './key-order.js';

/**
 * The key range of a bucket (a subrange of a region that TiKV reports), or of a part of a region that no bucket covers.
 */
export interface BucketRange {
  readonly startKey: Uint8Array;
  readonly endKey: Uint8Array;
}

/**
 * Clamps buckets to the region's boundaries, because an old report may describe a larger region. The keys are copied,
 * so that cached buckets do not retain the response's network buffer.
 */
export function clampBuckets(buckets: metapb.Buckets | undefined, region: Region): metapb.Buckets | undefined {
  if (buckets === undefined) return undefined;
  if (buckets.keys.length < 2) return { ...buckets, keys: buckets.keys.map(copyBytes) };
  const last = buckets.keys.length - 1;
  const keys = buckets.keys.map(keyToLatin1);
  const inside = keys.filter(
    (key, i) => i > 0 && i < last && key > region.start && (region.end === '' || key < region.end),
  );
  const first = keys[0] ?? '';
  const end = keys[last] ?? '';
  const start = first < region.start ? region.start : first;
  const stop = region.end !== '' && (end === '' || end > region.end) ? region.end : end;
  // The reported buckets lie entirely outside this region.
  if (stop !== '' && start >= stop) return { ...buckets, keys: [] };
  return { ...buckets, keys: [start, ...inside, stop].map((key) => copyBytes(latin1ToKey(key))) };
}

/**
 * The bucket of `region` that holds `key`. For a key of the region that no bucket covers, returns the gap between the
 * outermost bucket and the region's boundary. Returns the whole region if it has no buckets or does not hold the key.
 */
export function locateBucket(region: Region, key: Uint8Array): BucketRange {
  const keys = region.buckets?.keys ?? [];
  const wanted = keyToLatin1(key);
  for (let i = 0; i + 1 < keys.length; i += 1) {
    const startKey = keys[i];
    const endKey = keys[i + 1];
    if (startKey === undefined || endKey === undefined) break;
    const end = keyToLatin1(endKey);
    if (keyToLatin1(startKey) <= wanted && (end === '' || wanted < end)) return { startKey, endKey };
  }
  const first = keys[0];
  const last = keys.at(-1);
  if (first === undefined || last === undefined || !region.contains(wanted)) return region;
  // The key lies between the region's boundary and the outermost bucket key.
  if (wanted < keyToLatin1(first)) return { startKey: region.startKey, endKey: first };
  return { startKey: last, endKey: region.endKey };
}
