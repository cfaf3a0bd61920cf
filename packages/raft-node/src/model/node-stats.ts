/** Counters since the member started. They indicate a slow disk or an overloaded machine. */
export interface NodeStats {
  /** Batches of entries that took longer to apply than `warningApplyMs`. */
  slowApplies: number;
  /** ReadIndex requests that had no response within five heartbeat intervals, and were sent again. */
  slowReads: number;
  /** Heartbeats that this member, as the leader, sent more than two intervals after the previous one. */
  lateHeartbeats: number;
  /** Whether the member is installing a snapshot from the leader. */
  isInstalling: boolean;
}

export function createNodeStats(): NodeStats {
  return { slowApplies: 0, slowReads: 0, lateHeartbeats: 0, isInstalling: false };
}
