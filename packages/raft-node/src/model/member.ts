/** A member of a cluster, as all members know it. */
export interface Member {
  readonly id: bigint;
  /** Empty until the member has started for the first time. */
  readonly name: string;
  /** Where other members reach it. */
  readonly peerUrls: readonly string[];
  /** Where clients reach it. Empty until the member has started for the first time. */
  readonly clientUrls: readonly string[];
  /** A learner is given the log and has no vote. */
  readonly isLearner: boolean;
}

/** A member to be. Without `id` it gets one. */
export interface NewMember {
  readonly id?: bigint | undefined;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}
