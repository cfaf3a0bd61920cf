/** The intervals of a front end, in milliseconds. They affect only availability, and never safety. */
export interface Timing {
  /** How often an idle sequencer commits an empty batch. */
  readonly heartbeatMs: number;
  /** How often a sequencer checks that it still owns the store, and pings the other front ends. */
  readonly probeMs: number;
  /** How long a head, a stream or a sequencer's checks may make no progress before a takeover or a step-down. */
  readonly stallMs: number;
  /** How long a sequencer's batches may keep failing before it steps down. */
  readonly failingMs: number;
  /** The pause after a failure, and between polls of a store without a reachable sequencer. */
  readonly retryMs: number;
  /** The time limit of a client's write or linearizable read, as in etcd. */
  readonly requestMs: number;
  /** How long a front end that has disconnected stays in the member list. */
  readonly absentMs: number;
  /** How long the complaint of a front end that is cut off from the sequencer counts without being renewed. */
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
