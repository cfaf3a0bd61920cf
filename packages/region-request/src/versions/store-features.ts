import type { CallLimits } from '@tikv-client/runtime';

/** The name of a feature that only some versions of TiKV support. */
export type FeatureName =
  | 'primaryCheck'
  | 'transactionalFeeds'
  | 'busyThreshold'
  | 'fairLocks'
  | 'regionRollback'
  | 'memoryLockScan'
  | 'pipelinedTransactions'
  | 'healthFeedback'
  | 'statusBroadcast'
  | 'commitTimestamps'
  | 'sharedLocks';

/** The features that all stores of a cluster support. A feature that cannot be shown to be there counts as missing. */
export interface StoreFeatures {
  /**
   * Whether every store has the feature, for callers with a fallback. The result can be a minute old. It is `false` if
   * the versions cannot be read in half of the remaining time.
   */
  has(name: FeatureName, limits: CallLimits): Promise<boolean>;
  /** Rejects with `InvalidArgumentError` for `field`, naming a store, unless every store has the feature. */
  assertSupported(name: FeatureName, field: string, limits: CallLimits): Promise<void>;
}
