/** The commit protocols that a transaction may use, and its ordering guarantee. */
export interface CommitPolicy {
  /** Whether async commit is allowed. */
  readonly asyncCommit: boolean;
  /** Whether one-phase commit is allowed. */
  readonly onePhaseCommit: boolean;
  /** Whether only causal order is kept, which saves 1PC and async commit a timestamp request. */
  readonly causalConsistency: boolean;
  /** Whether a pessimistic transaction checks its unlocked writes during the prewrite instead of locking them first. */
  readonly checkInPrewrite: boolean;
}
