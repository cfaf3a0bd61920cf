import type { metapb } from '@tikv-client/kvproto';
import type { Region, Replica, ReplicaRead, SelectOptions, Target } from '@tikv-client/region-cache';

/** Options that choose the replica for a read. */
export interface RouteOptions {
  /** Which kind of replica serves the read. @default 'leader' */
  readonly replicaRead?: ReplicaRead | undefined;
  /**
   * Lets a replica serve the read if its safe timestamp has reached the read's timestamp. Otherwise the leader is tried
   * next. Reads only.
   * @default false
   */
  readonly staleRead?: boolean | undefined;
  /** Prefers replicas on stores that have all these labels. It has no effect on leader reads. */
  readonly matchLabels?: readonly metapb.StoreLabel[] | undefined;
  /** Prefers replicas on the stores with these ids. It has no effect on leader reads. */
  readonly matchStores?: readonly bigint[] | undefined;
  /**
   * A store rejects a read that would queue for longer than this many milliseconds, and another replica serves it. If
   * all are that busy, the leader does. Reads only.
   * @default none
   */
  readonly busyThresholdMs?: number | undefined;
}

/** The region's leader, if the call must go to the leader and its store is healthy. */
export function leaderTarget(region: Region, options: RouteOptions): Target | undefined {
  const replica = region.leaderReplica;
  if (!region.valid || replica === undefined || !leaderServes(options) || !isHealthy(replica)) return undefined;
  return { index: region.leader, replica, replicaRead: false };
}

function leaderServes({ replicaRead, staleRead, busyThresholdMs }: RouteOptions): boolean {
  return staleRead !== true && (replicaRead === undefined || replicaRead === 'leader') && (busyThresholdMs ?? 0) === 0;
}

function isHealthy({ store, storeEpoch }: Replica): boolean {
  return store.liveness === 'reachable' && store.state !== 'tombstone' && store.failEpoch === storeEpoch;
}

/** Whether another replica could serve this attempt. That is true of replica reads and stale reads. */
export function isReplaceable({ replicaRead, staleRead }: Target): boolean {
  return replicaRead || staleRead === true;
}

/** The replica selector's options for a call. */
export function selectOptions(access: 'read' | 'write', options: RouteOptions, forwarding: boolean): SelectOptions {
  if (access === 'write') return { read: false, forwarding };
  const { replicaRead, staleRead, matchLabels, matchStores, busyThresholdMs } = options;
  return { read: true, replicaRead, staleRead, matchLabels, matchStores, busyThresholdMs, forwarding };
}
