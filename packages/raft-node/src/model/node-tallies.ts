/** What a member has counted since its start: signs of a disk or a machine that is too slow. */
export interface NodeTallies {
  /** Times that entries took longer to apply than `warningApplyMs`. */
  slowApplies: number;
  /** Questions for linearizable reads that had no answer within five heartbeats, and were asked again. */
  slowReads: number;
  /** Times that a leader said later than two heartbeats after the last time that it is there. */
  lateHeartbeats: number;
  /** Whether a snapshot of another member takes the place of the state now. */
  isInstalling: boolean;
}

export function noTallies(): NodeTallies {
  return { slowApplies: 0, slowReads: 0, lateHeartbeats: 0, isInstalling: false };
}
