/** Deliberate bugs in transaction handling, to verify that a test finds them. */
export interface TxnSeededBugs {
  /** Reads do not raise `max_ts`, so an async or one-phase commit can land below an earlier read. */
  readonly maxTsNotRaisedByRead?: boolean | undefined;
  /** A status check reports a committed transaction as rolled back. */
  readonly expiredLockRolledBackAfterPrimaryCommitted?: boolean | undefined;
  /** Rolling back leaves no record: what was rolled back can still be prewritten by a late request. */
  readonly rollbackRecordNotWritten?: boolean | undefined;
  /** Reads do not look at the locks of async and one-phase commits that are being written. */
  readonly guardedLocksIgnored?: boolean | undefined;
  /** Commands on the same key run at the same time. */
  readonly latchesIgnored?: boolean | undefined;
  /** A new leader accepts async and one-phase commits before it has synchronised `max_ts`. */
  readonly maxTsSyncNotAwaited?: boolean | undefined;
  /** Commits below a lock's `min_commit_ts` succeed. */
  readonly minCommitTsIgnored?: boolean | undefined;
}
