import type {
  Member,
  NewMember,
  PeerHandler,
  ReadCall,
  ReplicatorCall,
  ReplicatorStatus,
} from '@tikv-client/replication';

/**
 * One member of a replicated state machine, as a service sees it. `RaftNode` implements it. Every asynchronous method
 * rejects with a `ReplicationError`, or with the reason of its signal.
 */
export interface Replicator<Result> {
  /** This member's current status. */
  readonly status: ReplicatorStatus;
  /** All members, sorted by ID. */
  readonly members: readonly Member[];

  /** Proposes an entry through the leader. Resolves with its result once this member has applied it. */
  propose(data: Uint8Array, call?: ReplicatorCall): Promise<Result>;
  /**
   * Resolves when this member has applied everything that was committed anywhere before the call. Await it before
   * reading the state machine. Concurrent calls share a round trip.
   */
  linearize(call?: ReadCall): Promise<void>;

  /** Calls `listener` after each change of the leader or the term. Returns a function that removes the listener. */
  onLeaderChange(listener: (leader: bigint | undefined, term: bigint) => void): () => void;
  /** Calls `listener` after each change of `status.stall`. Returns a function that removes the listener. */
  onStallChange?(listener: () => void): () => void;
  /** Makes `to` the leader, and resolves once it is. Only the current leader can do this. */
  transferLeadership(to: bigint, call?: ReplicatorCall): Promise<void>;

  /** Adds a member. Its peer URLs and ID must be unused. Resolves with it, and with all members after the change. */
  addMember(
    member: NewMember,
    call?: ReplicatorCall,
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }>;
  /** Removes a member. Resolves with all members after the change. */
  removeMember(id: bigint, call?: ReplicatorCall): Promise<readonly Member[]>;
  /** Changes a member's peer URLs. Resolves with all members after the change. */
  updateMember(id: bigint, peerUrls: readonly string[], call?: ReplicatorCall): Promise<readonly Member[]>;
  /** Makes a learner a voter. Resolves with all members after the change. */
  promoteMember(id: bigint, call?: ReplicatorCall): Promise<readonly Member[]>;

  /**
   * Sends a unary RPC to a member, without replicating it through Raft. Resolves with the response of that member's
   * `PeerHandler`. This method is optional so that implementations that only have `ask` remain valid.
   */
  callPeer?(member: bigint, request: Uint8Array, call?: ReplicatorCall): Promise<Uint8Array>;
  /** Sets the one handler for `callPeer`. It is optional so that implementations that only have `answer` remain valid. */
  setPeerHandler?(handler: PeerHandler): void;

  /**
   * The same as `callPeer`. An implementation must provide it, because the etcd services call this name.
   * @deprecated Call `callPeer`.
   */
  ask(member: bigint, request: Uint8Array, call?: ReplicatorCall): Promise<Uint8Array>;
  /**
   * The same as `setPeerHandler`. An implementation must provide it, because the etcd services call this name.
   * @deprecated Call `setPeerHandler`.
   */
  answer(handler: PeerHandler): void;
  /** @deprecated Has no effect, and need not be called. The leader sends entries to all followers at once. */
  attend(): Promise<void> | undefined;
}
