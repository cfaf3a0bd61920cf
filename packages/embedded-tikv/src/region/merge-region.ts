import { MemoryBatch, WriteBatch } from '@tikv-client/engine';
import type { MemoryEngine } from '@tikv-client/engine';
import type { metapb } from '@tikv-client/kvproto';
import { compareKeys } from './region-range.js';
import type { KeySpan } from './region-range.js';

export function versionOf(region: metapb.Region): bigint {
  return region.regionEpoch?.version ?? 0n;
}

/** Whether `outer` contains all of `inner`. */
export function isWithin(inner: KeySpan, outer: KeySpan): boolean {
  if (compareKeys(inner.startKey, outer.startKey) < 0) return false;
  if (outer.endKey.length === 0) return true;
  return inner.endKey.length > 0 && compareKeys(inner.endKey, outer.endKey) <= 0;
}

/** The union of two regions, with a higher version than both. Undefined if they are not adjacent. */
export function mergedRegion(target: metapb.Region, source: metapb.Region): metapb.Region | undefined {
  const follows = source.startKey.length > 0 && compareKeys(target.endKey, source.startKey) === 0;
  const precedes = target.startKey.length > 0 && compareKeys(source.endKey, target.startKey) === 0;
  if (!follows && !precedes) return undefined;
  const [left, right] = follows ? [target, source] : [source, target];
  const newest = versionOf(target) > versionOf(source) ? versionOf(target) : versionOf(source);
  const regionEpoch = { confVer: target.regionEpoch?.confVer ?? 0n, version: newest + 1n };
  return { ...target, startKey: left.startKey, endKey: right.endKey, regionEpoch };
}

/** A batch that writes all of the engine's data. */
export function everythingIn(data: MemoryEngine): MemoryBatch {
  const batch = new WriteBatch();
  for (const family of data.families) {
    data.iterate({ family }, (key, value) => {
      batch.put(key, value, family);
      return true;
    });
  }
  return new MemoryBatch(batch);
}
