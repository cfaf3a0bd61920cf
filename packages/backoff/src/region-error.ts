import { RegionError } from '@tikv-client/errors';
import type { Backoffer } from './backoffer.js';
import { backoffKinds } from './kinds.js';

/** The fields of an `errorpb.Error` that decide whether to back off. */
export interface RegionErrorShape {
  readonly message?: string | undefined;
  readonly epochNotMatch?: { readonly currentRegions: readonly unknown[] } | undefined;
}

/**
 * Whether the error is an EpochNotMatch without regions. The sender synthesises one when no replica is left to try, and
 * stores never send one.
 */
export function isFakeRegionError(regionError: RegionErrorShape | undefined): boolean {
  return regionError?.epochNotMatch !== undefined && regionError.epochNotMatch.currentRegions.length === 0;
}

/**
 * Sleeps before an operation locates its keys again, if the region error calls for it: a real EpochNotMatch does not, since it
 * has corrected the cache already. `reason` is what the backoffer records.
 */
export async function backoffForRegionError(
  backoffer: Backoffer,
  regionError: RegionErrorShape | undefined,
  reason?: Error,
): Promise<void> {
  if (regionError === undefined) return;
  if (regionError.epochNotMatch !== undefined && !isFakeRegionError(regionError)) return;
  const recorded = reason ?? new RegionError({ kind: 'unknown', message: regionError.message ?? 'region error' });
  await backoffer.backoff(backoffKinds.regionMiss, recorded);
}
