import type { SeededBugs } from '@tikv-client/embedded-tikv';

/** Bugs that the simulations of TiKV have to find, by the names that the command line takes. */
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

/** What a bug switches on. */
export function bugOf(scenario: keyof typeof tikvBugs, name: string | undefined): SeededBugs | undefined {
  const bugs: Readonly<Record<string, SeededBugs>> = tikvBugs[scenario];
  return name === undefined ? undefined : bugs[name];
}
