import { RegionError } from '@tikv-client/errors';
import type { Backoffer } from './backoffer.js';
import { backoffKinds } from './kinds.js';

/** The fields of an `errorpb.Error` that decide whether to back off. */
export interface RegionErrorShape {
  readonly message?: string | undefined;
  readonly epochNotMatch?: { readonly currentRegions: readonly unknown[] } | undefined;
}

/**
 * Whether the error is an EpochNotMatch without regions. client-go's request sender synthesises such an error when no
 * replica is left to try.
 */
export function isFakeRegionError(regionError: RegionErrorShape | undefined): boolean {
  return regionError?.epochNotMatch !== undefined && regionError.epochNotMatch.currentRegions.length === 0;
}

/**
 * Backs off before an operation locates its keys again. A real EpochNotMatch needs no backoff, because it has already
 * corrected the region cache. The backoffer records `reason`.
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
