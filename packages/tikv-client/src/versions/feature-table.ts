import type { Release } from './server-version.js';
import { isBefore, releaseOf } from './server-version.js';

/** A feature that only some versions of TiKV support. */
export interface Feature {
  /** Its name in errors and in the manual. */
  readonly title: string;
  /** The first release that has it. */
  readonly since: Release;
  /**
   * It was added while the main branch had the version 9.0.0-beta.2. Beta 1 lacks it, and only some builds of beta 2
   * have it.
   */
  readonly addedDuringBeta2?: true;
  /** The client's behaviour on a cluster without the feature. */
  readonly without: string;
}

/** What each version of TiKV can do. `docs/reference/supported-versions.md` shows this table, and a test keeps the two equal. */
export const featureTable = {
  primaryCheck: {
    title: 'Verifying the primary key in status checks',
    since: [6, 5, 3],
    without: 'Not supported: the client logs a warning. Pessimistic transactions can lose atomicity.',
  },
  busyThreshold: {
    title: 'Load-based replica reads',
    since: [7, 0, 0],
    without: 'Stores ignore `busyThresholdMs`, and the leader serves the read.',
  },
  fairLocks: {
    title: 'Fair locks',
    since: [7, 1, 0],
    without: 'A waiting transaction requests the lock again after each conflict.',
  },
  regionRollback: {
    title: 'Region-wide rollback of pessimistic locks',
    since: [7, 6, 0],
    without: "A dead transaction's locks are rolled back one at a time, as they are met.",
  },
  memoryLockScan: {
    title: 'Listing in-memory pessimistic locks',
    since: [7, 6, 0],
    without: '`txn.locks` and `txn.resolveLocks` see only persisted locks.',
  },
  pipelinedTransactions: {
    title: 'Pipelined transactions',
    since: [8, 0, 0],
    without: '`beginPipelined` rejects with `InvalidArgumentError`.',
  },
  healthFeedback: {
    title: 'Health feedback',
    since: [8, 0, 0],
    without: "Slow stores are detected from the client's own latencies only.",
  },
  statusBroadcast: {
    title: "Broadcasting a pipelined transaction's status",
    since: [8, 4, 0],
    without: 'Nothing is broadcast, and readers ask the primary key.',
  },
  commitTimestamps: {
    title: 'Commit timestamps in reads',
    since: [8, 5, 6],
    addedDuringBeta2: true,
    without: '`getWithCommitTs` and `batchGetWithCommitTs` reject with `ServerError`.',
  },
  sharedLocks: {
    title: 'Shared locks',
    since: [8, 5, 6],
    addedDuringBeta2: true,
    without: '`lockKeys` with `shared` rejects with `InvalidArgumentError`. The request would crash the store.',
  },
} as const satisfies Record<string, Feature>;

/** The name of a row of the table. */
export type FeatureName = keyof typeof featureTable;

/** Whether a store of this version has a feature. A version without numbers counts as the newest. */
export function supportOf(name: FeatureName, version: string): 'yes' | 'no' | 'dependsOnBuild' {
  const feature: Feature = featureTable[name];
  const release = releaseOf(version);
  if (release === undefined) return 'yes';
  if (isBefore(release, feature.since)) return 'no';
  if (feature.addedDuringBeta2 !== true) return 'yes';
  if (/^v?9\.0\.0-(alpha|beta\.1\b)/.test(version)) return 'no';
  return /^v?9\.0\.0-beta\.2\b/.test(version) ? 'dependsOnBuild' : 'yes';
}
