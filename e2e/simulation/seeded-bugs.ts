import type { SeededBugs } from '@tikv-client/embedded-tikv';

/** The seeded bugs that the TiKV simulations must find, by their command-line names. */
export const tikvBugs = {
  raw: {
    'old-leader-answers': { oldLeaderAnswers: true },
    'split-drops-border-key': { splitDropsBorderKey: true },
    'stale-region-reads': { staleRegionReads: true },
    'committed-writes-rejected': { committedWritesRejected: true },
  },
  txn: {
    'max-ts-not-raised-by-read': { maxTsNotRaisedByRead: true },
    'expired-lock-rolled-back-after-commit': { expiredLockRolledBackAfterPrimaryCommitted: true },
    'rollback-record-not-written': { rollbackRecordNotWritten: true },
    'min-commit-ts-ignored': { minCommitTsIgnored: true },
    'latches-ignored': { latchesIgnored: true },
    'guarded-locks-ignored': { guardedLocksIgnored: true },
    'replica-reads-unasked': { replicaReadsUnasked: true },
    'stale-reads-unchecked': { staleReadsUnchecked: true },
    'committed-writes-rejected': { committedWritesRejected: true },
  },
} as const satisfies Record<string, Record<string, SeededBugs>>;

/** Returns the cluster switches that enable a named bug. */
export function bugOf(scenario: keyof typeof tikvBugs, name: string | undefined): SeededBugs | undefined {
  const bugs: Readonly<Record<string, SeededBugs>> = tikvBugs[scenario];
  return name === undefined ? undefined : bugs[name];
}
