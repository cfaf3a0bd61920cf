import type { Region, Target } from '@tikv-client/region-cache';
import type { RouteOptions } from './select-options.js';

/** Upper limit of an attempt's timeout, whatever the deadline. It is client-go's read timeout for raw requests. */
export const longestAttemptMs = 30_000;
/** An attempt's timeout is never shortened below this to leave time for a retry. */
const minShortenedMs = 1000;

/** Computes an attempt's timeout, with `restMs` left until the call's deadline. */
export function attemptTimeout(restMs: number, usualMs: number, repeatable: boolean): number {
  if (!repeatable) return Math.min(restMs, longestAttemptMs);
  return Math.min(restMs, usualMs, Math.max(restMs / 2, minShortenedMs));
}

/**
 * How long the first attempt of a stale or follower read waits for a silent store, in ms. Later attempts get the full
 * timeout, so a read that is slow on every replica loses this time once.
 */
export const failoverMs = 500;

/** Whether another replica could serve the read that goes to `target`. */
export function canFailOver(region: Region, target: Target, { staleRead }: RouteOptions): boolean {
  return (
    (staleRead === true || target.replicaRead) &&
    region.replicas.some(
      (other) => other !== target.replica && other.store.liveness === 'reachable' && !other.peer.isWitness,
    )
  );
}
