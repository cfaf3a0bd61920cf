import type { metapb } from '@tikv-client/kvproto';

/** Which replica serves a read (client-go: kv.ReplicaReadType). Writes always go to the leader. */
export type ReplicaRead = 'leader' | 'follower' | 'mixed' | 'learner' | 'preferLeader';

/** A request's requirements for replica selection. */
export interface SelectOptions {
  /** Which kind of replica serves the read. @default 'leader' */
  readonly replicaRead?: ReplicaRead | undefined;
  /**
   * Lets any replica whose safe timestamp has reached the read timestamp serve the read, with a fallback to the leader.
   * It overrides `replicaRead`.
   */
  readonly staleRead?: boolean | undefined;
  /** Whether the request is read-only. */
  readonly read: boolean;
  /** Replicas on stores with all these labels score higher. Empty: every store matches. */
  readonly matchLabels?: readonly metapb.StoreLabel[] | undefined;
  readonly matchStores?: readonly bigint[] | undefined;
  /** Selects only the leader. */
  readonly leaderOnly?: boolean | undefined;
  /** Avoids replicas whose store has estimated a longer wait. 0 means no limit. */
  readonly busyThresholdMs?: number | undefined;
  /** Lets another store forward the request while the leader's store is unreachable. @default false */
  readonly forwarding?: boolean | undefined;
}
