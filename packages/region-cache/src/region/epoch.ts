import type { metapb } from '@tikv-client/kvproto';
import type { RegionVerId } from './region.js';

/**
 * Compares the cached epoch of a region with the regions in an EpochNotMatch error. `empty` means that the error lists
 * no regions. `ahead` means that the store lags behind the cache, so the request should be retried. `newer` means that
 * the cached region is outdated.
 */
export function compareEpochs(ours: RegionVerId, current: readonly metapb.Region[]): 'empty' | 'ahead' | 'newer' {
  if (current.length === 0) return 'empty';
  const same = current.find((meta) => meta.id === ours.id)?.regionEpoch;
  return same !== undefined && (same.confVer < ours.confVer || same.version < ours.version) ? 'ahead' : 'newer';
}
