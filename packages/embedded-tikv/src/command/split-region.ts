import { encodeBytes } from '@tikv-client/codec';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { metapb } from '@tikv-client/kvproto';
import { checkBusy } from './admission.js';
import type { CommandHandler } from './read-region.js';
import { byRegion } from './rejection.js';
import { rawEngineKey } from './raw/raw-key.js';
import { regionErrors } from '../region/region-errors.js';
import { compareKeys } from '../region/region-range.js';

/** Splits a region at keys. The response lists all parts in key order, and sets `left` and `right` if there are two. */
export const splitRegionCommand: CommandHandler<kvrpcpb.SplitRegionRequest, kvrpcpb.SplitRegionResponse> = (
  store,
  request,
  done,
  reject,
) => {
  const { context } = request;
  const requested = request.splitKey.length > 0 ? [request.splitKey] : request.splitKeys;
  const { mode } = store.options;
  const keys = requested.map((key) => (request.isRawKv ? rawEngineKey(mode, key) : encodeBytes(key)));
  const regionId = context?.regionId ?? 0n;
  const busy = checkBusy(store, context);
  if (busy !== undefined) return reject(busy);
  // The peer in the request's context is not checked.
  const found = store.peer(regionId);
  if (found === undefined) return reject(byRegion(regionErrors.regionNotFound(regionId)));
  if (found.refusesAsLeader) return reject(byRegion(regionErrors.notLeader(regionId, found.leaderPeer)));
  const epochError = found.checkEpoch(context?.regionEpoch);
  if (epochError !== undefined) return reject(byRegion(epochError));
  const { startKey } = found.region;
  store.split(found, keys, (regionError) => {
    if (regionError !== undefined) return reject(byRegion(regionError));
    const left = store
      .leftNeighbours(found.region, keys.length)
      .filter((one) => compareKeys(one.startKey, startKey) >= 0);
    const regions: metapb.Region[] = [...left].reverse();
    regions.push(found.region);
    const [first, second] = regions;
    const named = regions.length === 2 ? { left: first, right: second } : {};
    done(kvrpcpb.SplitRegionResponse.fromPartial({ regions, ...named }));
  });
};
