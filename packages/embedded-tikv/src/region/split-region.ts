import { decodeBytes } from '@tikv-client/codec';
import { WriteBatch } from '@tikv-client/engine';
import type { MemoryEngine } from '@tikv-client/engine';
import type { errorpb, metapb } from '@tikv-client/kvproto';
import { regionErrors } from './region-errors.js';
import { compareKeys, containsKey } from './region-range.js';

/**
 * Converts an engine key to a split key. All versions of a transactional key must stay in one region, so a timestamp
 * that follows a memcomparable key is removed, as in TiKV.
 */
export function boundaryOf(engineKey: Uint8Array): Uint8Array {
  const length = engineKey.length - timestampBytes;
  if (length <= 0 || length % encodedGroupBytes !== 0) return engineKey;
  try {
    // Truncate only if exactly a timestamp remains after the encoded key.
    return decodeBytes(engineKey).next === length ? engineKey.subarray(0, length) : engineKey;
  } catch {
    return engineKey;
  }
}

const timestampBytes = 8;
const encodedGroupBytes = 9;

/** The ids of a region that a split creates. Peers are in the same order as the parent's. */
export interface NewRegionIds {
  readonly regionId: bigint;
  readonly peerIds: readonly bigint[];
}

/**
 * Validates split keys and returns them in ascending order, without duplicates or the region's start key. Returns an
 * error if they are invalid.
 */
export function boundariesOfSplit(
  region: metapb.Region,
  keys: readonly Uint8Array[],
): readonly Uint8Array[] | { readonly refused: errorpb.Error } {
  if (keys.length === 0) return { refused: regionErrors.message('no split key is specified.') };
  for (const key of keys) {
    if (key.length === 0) return { refused: regionErrors.message('split key should not be empty') };
    if (!containsKey(region, key)) return { refused: regionErrors.keyNotInRegion(key, region) };
  }
  const boundaries: Uint8Array[] = [];
  for (const key of [...keys].sort(compareKeys)) {
    if (compareKeys(key, boundaries.at(-1) ?? region.startKey) > 0) boundaries.push(key);
  }
  return boundaries.length > 0 ? boundaries : { refused: regionErrors.message('no valid key found for split.') };
}

/**
 * Splits a region at n ascending keys into n + 1 parts. The rightmost part keeps the region's id. The version of all
 * parts increases by n, and `conf_ver` is unchanged.
 */
export function splitRegion(
  region: metapb.Region,
  keys: readonly Uint8Array[],
  newIds: readonly NewRegionIds[],
): { readonly left: readonly metapb.Region[]; readonly right: metapb.Region } {
  const epoch = region.regionEpoch;
  const regionEpoch = {
    confVer: epoch?.confVer ?? 0n,
    version: (epoch?.version ?? 0n) + BigInt(keys.length),
  };
  const left = keys.map((endKey, i): metapb.Region => {
    const ids = newIds[i];
    if (ids === undefined) throw new RangeError('a split needs ids for every new region');
    const startKey = i === 0 ? region.startKey : (keys[i - 1] ?? region.startKey);
    const peers = region.peers.map((peer, j) => ({ ...peer, id: ids.peerIds[j] ?? 0n }));
    return { ...region, id: ids.regionId, startKey, endKey, regionEpoch, peers };
  });
  return { left, right: { ...region, startKey: keys.at(-1) ?? region.startKey, regionEpoch } };
}

/** Deletes all data outside the region, in place. */
export function restrictedTo(data: MemoryEngine, region: metapb.Region): MemoryEngine {
  const batch = new WriteBatch();
  for (const family of data.families) {
    if (region.startKey.length > 0) batch.deleteRange(new Uint8Array(), region.startKey, family);
    if (region.endKey.length > 0) batch.deleteRange(region.endKey, new Uint8Array(), family);
  }
  data.write(batch);
  return data;
}
