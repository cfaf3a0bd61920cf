/** The limits of one call. */
export interface ReplicatorCall {
  /**
   * Cancels the wait, and the call rejects with `signal.reason`. A proposal that was sent may still be applied.
   *
   * You can pass a function that returns the signal. The function is called only once the call has waited for a
   * heartbeat interval. Most calls complete sooner, and creating a signal would be a tenth of a call's cost.
   */
  readonly signal?: AbortSignal | (() => AbortSignal) | undefined;
  /**
   * The absolute deadline, in milliseconds on the scale of `Clock.monotonic()`.
   *
   * The default and the maximum is etcd's request timeout: 5 s plus two election timeouts. A membership change may
   * have a later deadline, except, as in etcd, a promotion through a follower.
   */
  readonly deadline?: number | undefined;
  /** @deprecated Has no effect. Group commit treats all callers alike. */
  readonly caller?: string | undefined;
}

/** The options of `Replicator.linearize`. */
export interface ReadCall extends ReplicatorCall {
  /**
   * Fails with the code `leader-changed` if the leader changes before the read is confirmed, as reads do in etcd.
   * Otherwise the read is sent to the new leader.
   * @default false
   */
  readonly endsWithLeader?: boolean | undefined;
  /**
   * Resolves as soon as a quorum has confirmed the leader, without waiting for this member to apply entries.
   * @default false
   */
  readonly mayBeBehind?: boolean | undefined;
}

/** A member's current view of itself and its cluster. */
export interface ReplicatorStatus {
  /** The cluster's ID. */
  readonly clusterId: bigint;
  /** This member's ID. */
  readonly memberId: bigint;
  /** The leader's ID, or `undefined` while no leader is known. */
  readonly leader: bigint | undefined;
  /** The current Raft term. */
  readonly term: bigint;
  /** The index of the last entry that this member knows to be committed. */
  readonly committedIndex: bigint;
  /** The index of the last entry that this member has applied. */
  readonly appliedIndex: bigint;
  /** Whether this member is a learner, which does not vote. */
  readonly isLearner: boolean;
  /** The storage failure that stopped this member from taking writes, if any. */
  readonly failure: Error | undefined;
  /** Present while one of this member's disks is stalled. */
  readonly stall?: DiskStall | undefined;
}

/** A disk operation that has been in progress for 3 s plus two election timeouts. */
export interface DiskStall {
  /** Names what is stalled, for an operator. */
  readonly reason: string;
  /** Whether a quorum advances without this member, so that its clients should move to another. */
  readonly isLeftBehind: boolean;
}

/** Responds to the requests that other members send with `callPeer`. `from` is the sender's ID. */
export type PeerHandler = (request: Uint8Array, from: bigint) => Uint8Array | Promise<Uint8Array>;
