import type { LocateOptions, Region, RegionCache } from '@tikv-client/region-cache';
import { ReplicaSelector } from '@tikv-client/region-cache';
import { selectOptions } from './decide/select-options.js';
import type { RequesterParts } from './requester-parts.js';
import type { SendOptions } from './send-options.js';

type Place = Pick<SendOptions, 'key' | 'before' | 'ahead'>;

/** The region that a request for `key` goes to, if the cache has it. */
export function cachedRegion(cache: RegionCache, { key, before }: Place, now?: number): Region | undefined {
  if (key === undefined) return undefined;
  return before === true ? cache.tryLocateEnd(key, now) : cache.tryLocate(key, now);
}

/** Like `cachedRegion`, but queries PD on a cache miss. */
export async function lookedUpRegion(
  cache: RegionCache,
  { before, ahead }: Place,
  key: Uint8Array,
  options: LocateOptions,
): Promise<Region> {
  if (before === true) return cache.locateEndKey(key, options);
  return ahead === true ? cache.locateForScan(key, options) : cache.locateKey(key, options);
}

/** Creates the selector that chooses among the region's replicas for the attempts of one call. */
export function newSelector(
  { options, random }: RequesterParts,
  region: Region,
  access: 'read' | 'write',
  route: SendOptions,
): ReplicaSelector {
  return new ReplicaSelector(region, selectOptions(access, route, options.forwarding), random);
}
