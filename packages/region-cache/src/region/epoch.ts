import type { metapb } from '@tikv-client/kvproto';
import type { RegionVerId } from './region.js';

/**
 * Compares our region version with those in an EpochNotMatch error. `empty` means that the error has none, `ahead` that
 * the store lags and should be retried, and `newer` that ours is outdated.
 */
export function compareEpochs(ours: RegionVerId, current: readonly metapb.Region[]): 'empty' | 'ahead' | 'newer' {
  if (current.length === 0) return 'empty';
  const same = current.find((meta) => meta.id === ours.id)?.regionEpoch;
  return same !== undefined && (same.confVer < ours.confVer || same.version < ours.version) ? 'ahead' : 'newer';
}
