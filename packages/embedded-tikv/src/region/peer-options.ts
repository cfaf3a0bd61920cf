import type { ReplicaLimits } from '../replication/replica.js';

export interface PeerOptions {
  /** Minimum time without a leader before a peer campaigns, in ms. The maximum is twice that. */
  readonly electionTimeoutMs: number;
  /** Largest log entry, in bytes. */
  readonly maxEntryBytes: number;
  /** Limit on proposed but uncommitted bytes. Further writes are rejected with `ServerIsBusy`. */
  readonly maxPendingWriteBytes: number;
  /** Maximum number of reads that wait for leadership to be confirmed. */
  readonly maxParkedReads: number;
  readonly replica: ReplicaLimits;
  readonly seededBugs: PeerSeededBugs;
}

/** Deliberate bugs in replicas, to verify that a test finds them. */
export interface PeerSeededBugs {
  /** A former leader keeps serving reads. */
  readonly oldLeaderAnswers?: boolean | undefined;
  /**
   * A deposed leader fails committed writes with `NotLeader`, which clients take as proof that a write was not applied.
   */
  readonly committedWritesRejected?: boolean | undefined;
  /** A split loses the key it splits at. */
  readonly splitDropsBorderKey?: boolean | undefined;
  /** Replicas serve reads without getting a read index from the leader. */
  readonly replicaReadsUnasked?: boolean | undefined;
  /** Replicas serve stale reads without checking their safe timestamp. */
  readonly staleReadsUnchecked?: boolean | undefined;
  /** Requests with an outdated epoch are accepted, and reads go beyond the region's boundaries. */
  readonly staleRegionReads?: boolean | undefined;
}
