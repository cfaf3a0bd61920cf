import type { Release } from './server-version.js';
import { isBefore, releaseOf } from './server-version.js';
import type { FeatureName } from './store-features.js';

/** A feature that only some versions of TiKV support. */
export interface Feature {
  /** Its name in errors and in the manual. */
  readonly title: string;
  /** The first release that has it. */
  readonly since: Release;
  /** Later releases that lack it, from the first of these up to but excluding the second. */
  readonly gap?: readonly [from: Release, until: Release];
  /**
   * Set if the main branch got it while it had the version 9.0.0-beta.2, so that earlier betas lack it. A build of beta 2
   * is either probed, or assumed to have it.
   */
  readonly onBeta2?: 'probed' | 'assumed';
  /** What its request does to a store that lacks it. A test fails unless the client checks such a feature. */
  readonly harm?: string;
  /** The client's behaviour on a cluster without the feature. */
  readonly without: string;
}

/** What each version of TiKV can do. `docs/reference/supported-versions.md` shows this table, and a test keeps the two equal. */
export const featureTable = {
  primaryCheck: {
    title: 'Verifying the primary key in status checks',
    since: [6, 5, 3],
    gap: [
      [6, 6, 0],
      [7, 1, 0],
    ],
    without: 'Not supported: the client logs a warning. Pessimistic transactions can lose atomicity.',
  },
  transactionalFeeds: {
    title: 'Change feeds of transactional data',
    since: [6, 5, 0],
    gap: [
      [8, 4, 0],
      [8, 5, 4],
    ],
    // A probe would make every feed depend on the first region, and fail it during a rolling upgrade.
    onBeta2: 'assumed',
    harm: 'The store crashes when a key is prewritten after its lock was removed without a record.',
    without: '`txn.watch`, `follow` and `tikv watch` reject with `InvalidArgumentError`.',
  },
  busyThreshold: {
    title: 'Load-based replica reads',
    since: [7, 0, 0],
    without: 'Stores ignore `busyThresholdMs`, and the leader serves the read.',
  },
  fairLocks: {
    title: 'Fair locks',
    since: [7, 2, 0],
    harm: 'If it is delayed, it can crash the store, and before 7.1 lose an update.',
    without: 'A waiting transaction requests the lock again after each conflict.',
  },
  regionRollback: {
    title: 'Region-wide rollback of pessimistic locks',
    since: [7, 6, 0],
    harm: 'It crashes the store.',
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
    harm: 'The store cannot serve it.',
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
    onBeta2: 'probed',
    without: '`getWithCommitTs` and `batchGetWithCommitTs` reject with `ServerError`.',
  },
  sharedLocks: {
    title: 'Shared locks',
    since: [8, 5, 6],
    onBeta2: 'probed',
    harm: 'It crashes the store.',
    without: '`lockKeys` with `shared` rejects with `InvalidArgumentError`.',
  },
} as const satisfies Record<FeatureName, Feature>;

/** The name of a feature whose requests harm a store that lacks it. */
export type HarmfulFeatureName = {
  [Name in FeatureName]: (typeof featureTable)[Name] extends { readonly harm: string } ? Name : never;
}[FeatureName];

/** The releases that have a feature, for errors and the manual. */
export function releasesOf({ since, gap }: Feature): string {
  const from = `${since.join('.')} or later`;
  return gap === undefined ? from : `${from}, except from ${gap[0].join('.')} to before ${gap[1].join('.')}`;
}

/** Whether a store of this version has a feature. A version without numbers has none. */
export function supportOf(name: FeatureName, version: string): 'yes' | 'no' | 'dependsOnBuild' {
  const { since, gap, onBeta2 }: Feature = featureTable[name];
  const release = releaseOf(version);
  if (release === undefined) return 'no';
  const first = gap === undefined || isBefore(release, gap[0]) ? since : gap[1];
  if (isBefore(release, first)) return 'no';
  // A branch calls itself alpha for the whole development of a release, also before it gets the feature.
  if (!isBefore(first, release) && /^v?[\d.]+-(alpha|beta|rc)/.test(version)) return 'no';
  if (onBeta2 === undefined) return 'yes';
  if (/^v?9\.0\.0-(alpha|beta\.1\b)/.test(version)) return 'no';
  return onBeta2 === 'probed' && /^v?9\.0\.0-beta\.2\b/.test(version) ? 'dependsOnBuild' : 'yes';
}
