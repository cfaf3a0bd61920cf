import { PdError } from '@tikv-client/errors';
import type { PdKeyRange, RegionInfo } from '../pd-client.js';

/** What a batch scan requests. As in PD, a limit of zero or less means no limit. */
export interface BatchScan {
  readonly ranges: readonly PdKeyRange[];
  readonly limit: number;
  readonly containAllKeyRange: boolean;
}

/**
 * Performs a batch scan with one `scan` per range, for a PD without `BatchScanRegions`. It follows the rules of that RPC
 * in PD 8.5, and throws the same kinds of `PdError`.
 */
export async function scanRangeByRange(
  { ranges, limit, containAllKeyRange }: BatchScan,
  scan: (range: PdKeyRange, limit: number) => Promise<RegionInfo[]>,
): Promise<RegionInfo[]> {
  assertOrdered(ranges);
  const found: RegionInfo[] = [];
  for (const range of mergeAdjacent(ranges)) {
    const regions = await scan(range, limit);
    // PD checks up to `limit` regions of each range, even if fewer fit into the result.
    if (containAllKeyRange) assertNoGap([range], regions, isFull(regions, limit) || range.endKey.length === 0);
    const isRepeated = regions[0]?.meta.id === found.at(-1)?.meta.id;
    for (const region of isRepeated ? regions.slice(1) : regions) found.push(region);
    if (isFull(found, limit)) return found.slice(0, limit);
  }
  return found;
}

/**
 * Throws a `PdError` of kind `regionsNotContainAllKeyRange` if the result of a batch scan has a gap that the request
 * does not allow. PD's own check misses a gap at the start or the end of the key space.
 */
export function assertComplete({ ranges, limit, containAllKeyRange }: BatchScan, regions: readonly RegionInfo[]): void {
  if (containAllKeyRange) assertNoGap(mergeAdjacent(ranges), regions, isFull(regions, limit));
}

/** With `mayStopEarly`, the keys after the last region need no region. */
function assertNoGap(ranges: readonly PdKeyRange[], regions: readonly RegionInfo[], mayStopEarly: boolean): void {
  let index = 0;
  for (const range of ranges) {
    let key = range.startKey;
    while (isBefore(key, range.endKey)) {
      const region = regions[index]?.meta;
      if (region === undefined && mayStopEarly) return;
      if (region === undefined || Buffer.compare(region.startKey, key) > 0) {
        const message = `PD knows no region for the key 0x${Buffer.from(key).toString('hex')}, as happens briefly after a split`;
        throw new PdError({ kind: 'regionsNotContainAllKeyRange', message });
      }
      if (region.endKey.length === 0) return;
      if (isBefore(key, region.endKey)) key = region.endKey;
      else index += 1;
    }
  }
}

/** The messages are PD's. Like PD, this accepts any range after one without an end. */
function assertOrdered(ranges: readonly PdKeyRange[]): void {
  let previousEnd: Uint8Array = new Uint8Array(0);
  for (const { startKey, endKey } of ranges) {
    if (Buffer.compare(startKey, previousEnd) < 0)
      throw new PdError({ kind: 'unknown', message: 'invalid key range, ranges overlapped' });
    if (endKey.length > 0 && Buffer.compare(startKey, endKey) > 0)
      throw new PdError({ kind: 'unknown', message: 'invalid key range, start key > end key' });
    previousEnd = endKey;
  }
}

function mergeAdjacent(ranges: readonly PdKeyRange[]): PdKeyRange[] {
  const merged: { startKey: Uint8Array; endKey: Uint8Array }[] = [];
  for (const { startKey, endKey } of ranges) {
    const last = merged.at(-1);
    if (last !== undefined && Buffer.compare(last.endKey, startKey) === 0) last.endKey = endKey;
    else merged.push({ startKey, endKey });
  }
  return merged;
}

function isFull(regions: readonly RegionInfo[], limit: number): boolean {
  return limit > 0 && regions.length >= limit;
}

/** An empty `end` means no end. */
function isBefore(key: Uint8Array, end: Uint8Array): boolean {
  return end.length === 0 || Buffer.compare(key, end) < 0;
}
