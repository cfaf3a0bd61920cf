/** Deliberate bugs in transaction handling, to verify that a test finds them. */
export interface TxnSeededBugs {
  /** Reads do not raise `max_ts`, so an async or one-phase commit can land below an earlier read. */
  readonly maxTsNotRaisedByRead?: boolean | undefined;
  /** A status check reports a committed transaction as rolled back. */
  readonly expiredLockRolledBackAfterPrimaryCommitted?: boolean | undefined;
  /** A rollback writes no record, so a late prewrite of the rolled-back transaction can still succeed. */
  readonly rollbackRecordNotWritten?: boolean | undefined;
  /** Reads ignore the locks of in-flight async and one-phase commits. */
  readonly guardedLocksIgnored?: boolean | undefined;
  /** Commands on the same key run at the same time. */
  readonly latchesIgnored?: boolean | undefined;
  /** A new leader accepts async and one-phase commits before it has synchronised `max_ts`. */
  readonly maxTsSyncNotAwaited?: boolean | undefined;
  /** Commits below a lock's `min_commit_ts` succeed. */
  readonly minCommitTsIgnored?: boolean | undefined;
}
