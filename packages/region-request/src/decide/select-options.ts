import type { metapb } from '@tikv-client/kvproto';
import type { Region, Replica, ReplicaRead, SelectOptions, Target } from '@tikv-client/region-cache';

/** Who may serve a read. */
export interface RouteOptions {
  /** @default 'leader' */
  readonly replicaRead?: ReplicaRead | undefined;
  /**
   * A replica may answer with what is final there, which is all up to the time stamp of the read or nothing; the leader is asked
   * next. Reads only. @default false
   */
  readonly staleRead?: boolean | undefined;
  /** Replicas on stores with all these labels are preferred, where not only the leader may serve. */
  readonly matchLabels?: readonly metapb.StoreLabel[] | undefined;
  /** The same for stores by id. */
  readonly matchStores?: readonly bigint[] | undefined;
  /**
   * A store that would make the read wait longer refuses it, and a replica on another one serves it; when all are that busy the leader
   * does. In milliseconds; reads only. @default none
   */
  readonly busyThresholdMs?: number | undefined;
}

/** The region's leader, if that is who serves the call and nothing speaks against its store. */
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

/** Another replica can stand in for one that is to serve a read, and nobody for the leader. */
export function isReplaceable({ replicaRead, staleRead }: Target): boolean {
  return replicaRead || staleRead === true;
}

/** What the selector has to know of a call. */
export function selectOptions(access: 'read' | 'write', options: RouteOptions, forwarding: boolean): SelectOptions {
  if (access === 'write') return { read: false, forwarding };
  const { replicaRead, staleRead, matchLabels, matchStores, busyThresholdMs } = options;
  return { read: true, replicaRead, staleRead, matchLabels, matchStores, busyThresholdMs, forwarding };
}
