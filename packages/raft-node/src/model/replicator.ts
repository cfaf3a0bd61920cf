import type { Member, NewMember } from './member.js';

/** What bounds one call. */
export interface ReplicatorCall {
  /**
   * Cancels the wait; the call then rejects with `signal.reason`. A proposal that was sent may still be applied. A function is asked for
   * the signal when the call has waited for a heartbeat: most have ended by then, and a signal for each would be a tenth of their cost.
   */
  readonly signal?: AbortSignal | (() => AbortSignal) | undefined;
  /**
   * Absolute, in milliseconds on `Clock.monotonic()`'s scale. No call waits longer than etcd's request timeout, 5 s and two election
   * timeouts, which is the default too. Changes of members do, up to the deadline they are given; as in etcd, not a promotion through a
   * member that does not lead.
   */
  readonly deadline?: number | undefined;
  /**
   * Names who calls, such as the address of a connection. A leader waits a moment for callers it has just answered, as their next calls can
   * share one write of the log; those who have not been answered wait for nobody.
   */
  readonly caller?: string | undefined;
}

export interface ReadCall extends ReplicatorCall {
  /**
   * When another leader begins before the read is confirmed, it fails with the code `leader-changed`, as reads do in etcd. Otherwise it
   * asks that one. @default false
   */
  readonly endsWithLeader?: boolean | undefined;
  /**
   * Resolves as soon as the leader is known to lead, however far this member has applied what was written: for who asks nothing else.
   * @default false
   */
  readonly mayBeBehind?: boolean | undefined;
}

/** Where a member stands, at this moment and by its own knowledge. */
export interface ReplicatorStatus {
  readonly clusterId: bigint;
  readonly memberId: bigint;
  /** `undefined` while none is known. */
  readonly leader: bigint | undefined;
  readonly term: bigint;
  readonly committedIndex: bigint;
  readonly appliedIndex: bigint;
  readonly isLearner: boolean;
  /** Why the member takes no writes any more (its disk failed); `undefined` while all is well. */
  readonly failure: Error | undefined;
}

/** Answers what other members ask of this one through `Replicator.ask`. */
export type QuestionHandler = (question: Uint8Array, from: bigint) => Uint8Array | Promise<Uint8Array>;

/**
 * What services call: one member of a replicated state machine. Every method that waits rejects with a `ReplicationError`, or with the
 * reason of its signal.
 */
export interface Replicator<Result> {
  readonly status: ReplicatorStatus;
  /** All members, sorted by id. */
  readonly members: readonly Member[];

  /** Proposes an entry through whoever leads. Resolves once it is committed and this member has applied it, with its result. */
  propose(data: Uint8Array, call?: ReplicatorCall): Promise<Result>;
  /** Resolves when this member has applied everything that was committed anywhere before the call. Calls share round trips. */
  linearize(call?: ReadCall): Promise<void>;
  /**
   * Somebody is about to see this member's state as it is, or is watching it: for the next second it takes no batches (`batchAppends`).
   * Gives a promise if its leader may have held one back, which resolves when that is applied, or after some milliseconds. It never rejects.
   */
  attend(): Promise<void> | undefined;

  /** Calls `listener` after each change of the known leader or of the term; returns what takes it away again. */
  onLeaderChange(listener: (leader: bigint | undefined, term: bigint) => void): () => void;
  /** Makes `to` the leader. Only the leader can; resolves once `to` leads. */
  transferLeadership(to: bigint, call?: ReplicatorCall): Promise<void>;

  /** The new member, and all members after the change. Peer URLs have to be valid and new, and so does an id that is given. */
  addMember(
    member: NewMember,
    call?: ReplicatorCall,
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }>;
  /** These return all members after the change. */
  removeMember(id: bigint, call?: ReplicatorCall): Promise<readonly Member[]>;
  updateMember(id: bigint, peerUrls: readonly string[], call?: ReplicatorCall): Promise<readonly Member[]>;
  promoteMember(id: bigint, call?: ReplicatorCall): Promise<readonly Member[]>;

  /** Asks another member something outside of the log (a lease's remaining time, a hash). Its `answer` handler replies. */
  ask(member: bigint, question: Uint8Array, call?: ReplicatorCall): Promise<Uint8Array>;
  /** Sets who answers; there is one handler. */
  answer(handler: QuestionHandler): void;
}
