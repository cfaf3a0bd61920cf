/** A member of a cluster, as recorded in the replicated log. */
export interface Member {
  /** The member's ID, which is never reused. */
  readonly id: bigint;
  /** The member's name. Empty until the member has started for the first time. */
  readonly name: string;
  /** The URLs at which other members reach it. */
  readonly peerUrls: readonly string[];
  /** The URLs at which clients reach it. Empty until the member has started for the first time. */
  readonly clientUrls: readonly string[];
  /** Whether it is a learner, which receives the log but does not vote. */
  readonly isLearner: boolean;
}

/** A member to add. Without `id`, one is computed from the peer URLs and the time. */
export interface NewMember {
  readonly id?: bigint | undefined;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}
