/** The intervals of a front end, in milliseconds. They affect only availability, and never safety. */
export interface Timing {
  /** How often an idle sequencer commits an empty batch. */
  readonly heartbeatMs: number;
  /** How often a sequencer checks that it still owns the store, and pings the other front ends. */
  readonly probeMs: number;
  /**
   * How long the sequencer's commits, a peer stream or the sequencer's ownership checks may make no progress. After
   * that, a follower takes over, the stream is closed, or the sequencer steps down.
   */
  readonly stallMs: number;
  /** How long a sequencer's batches may keep failing before it steps down. */
  readonly failingMs: number;
  /** The pause after a failure, and between polls of a store without a reachable sequencer. */
  readonly retryMs: number;
  /** The time limit of a client's write or linearizable read, as in etcd. */
  readonly requestMs: number;
  /** How long a front end that has disconnected stays in the member list. */
  readonly absentMs: number;
  /**
   * How long a front end's report that it cannot reach the sequencer (a complaint) stays valid without being renewed.
   */
  readonly complaintMs: number;
  /** How long a front end that had to give up the sequencer's role lets the others go first. */
  readonly backoffMs: number;
}

export function timingOf(electionTimeoutMs: number): Timing {
  return {
    heartbeatMs: electionTimeoutMs,
    probeMs: electionTimeoutMs / 4,
    stallMs: 3 * electionTimeoutMs,
    failingMs: Math.max(30_000, 3 * electionTimeoutMs),
    retryMs: Math.min(50, electionTimeoutMs / 4),
    requestMs: 5000 + 2 * electionTimeoutMs,
    absentMs: 30_000,
    complaintMs: 9 * electionTimeoutMs,
    backoffMs: 300_000,
  };
}
