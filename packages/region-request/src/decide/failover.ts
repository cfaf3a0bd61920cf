import type { Region, Target } from '@tikv-client/region-cache';
import type { RouteOptions } from './select-options.js';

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
