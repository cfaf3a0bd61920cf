import type { BackoffKind } from '@tikv-client/backoff';
import { Backoffer, backoffKinds } from '@tikv-client/backoff';
import type { RegionBackoff } from '@tikv-client/region-cache';
import type { RequesterParts } from './requester-parts.js';

/** Maps the backoff names in `verdictTable`, the rules for handling region errors, to backoff kinds. */
export const regionBackoffKinds: Readonly<Record<RegionBackoff, BackoffKind>> = {
  regionMiss: backoffKinds.regionMiss,
  regionScheduling: backoffKinds.regionScheduling,
  tikvServerBusy: backoffKinds.tikvServerBusy,
  tikvDiskFull: backoffKinds.tikvDiskFull,
  regionRecoveryInProgress: backoffKinds.regionRecoveryInProgress,
  staleCommand: backoffKinds.staleCommand,
  maxTsNotSynced: backoffKinds.maxTsNotSynced,
  regionNotInitialized: backoffKinds.regionNotInitialized,
  isWitness: backoffKinds.isWitness,
};

/** Creates a call's backoffer. Closing the client also cancels its sleeps. */
export function newBackoffer(
  parts: RequesterParts,
  deadline: number,
  signal: AbortSignal | undefined,
  operation?: string,
): Backoffer {
  const { clock, random, options, onBackoff, cache } = parts;
  return new Backoffer(
    { maxSleepMs: options.maxBackoffMs, weight: options.backoffWeight },
    { clock, random, signal, closing: cache.closing, deadline, operation, onSleep: onBackoff },
  );
}
