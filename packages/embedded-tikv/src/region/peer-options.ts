import type { ReplicaLimits } from '../replication/replica.js';

export interface PeerOptions {
  /** Shortest time without a leader before a peer tries to become one, in ms; the longest is twice that. */
  readonly electionTimeoutMs: number;
  /** Largest log entry, in bytes. */
  readonly maxEntryBytes: number;
  /** Bytes proposed and not yet committed beyond which writes are refused as busy. */
  readonly maxPendingWriteBytes: number;
  /** Reads that wait for the leader to be confirmed. */
  readonly maxParkedReads: number;
  readonly replica: ReplicaLimits;
  readonly seededBugs: PeerSeededBugs;
}

/** Deliberate bugs in replicas, to verify that a test finds them. */
export interface PeerSeededBugs {
  /** A former leader keeps serving reads. */
  readonly oldLeaderAnswers?: boolean | undefined;
  /** A deposed leader fails committed writes with `NotLeader`, which clients take as proof that they were not applied. */
  readonly committedWritesRejected?: boolean | undefined;
  /** A split loses the key it splits at. */
  readonly splitDropsBorderKey?: boolean | undefined;
  /** Replicas serve reads without getting a read index from the leader. */
  readonly replicaReadsUnasked?: boolean | undefined;
  /** Replicas serve stale reads whether or not what they have is final. */
  readonly staleReadsUnchecked?: boolean | undefined;
  /** Requests with an outdated epoch are accepted, and reads go beyond the region's boundaries. */
  readonly staleRegionReads?: boolean | undefined;
}
