import { InvalidArgumentError } from '@tikv-client/errors';
import { LatchScheduler } from '@tikv-client/latch';
import type { FeatureName, StoreFeatures } from '@tikv-client/region-request';
import type { CommitComponents } from '../commit/committer.js';
import { raiseMaxTs } from '../gc/raise-max-ts.js';
import { checkPrewrite, resolveAbandonedLocks } from '../gc/resolve-abandoned.js';
import { BackgroundWork } from '../lock/background-work.js';
import { LockResolver } from '../lock/lock-resolver.js';
import { ObservedLockResolver } from '../lock/observed-lock-resolver.js';
import { SafePoint } from '../snapshot/safe-point.js';
import { staleReadGuard } from '../snapshot/stale-read-guard.js';
import { BorrowedTimestamps } from '../snapshot/start-ts-check.js';
import { RecentTimestamp } from '../timestamp/recent-timestamp.js';
import { timestampGate } from '../timestamp/timestamp-gate.js';
import type { TxnClientDeps } from './txn-client-deps.js';
import type { ResolvedTxnClientOptions } from './txn-client-options.js';

/** The components that all transactions and snapshots of one client share. */
export interface ClientComponents extends CommitComponents {
  readonly settings: ResolvedTxnClientOptions;
  readonly borrowed: BorrowedTimestamps;
}

export function createComponents(settings: ResolvedTxnClientOptions, deps: TxnClientDeps): ClientComponents {
  const { oracle, clock, random, logger, observe } = deps;
  const background = new BackgroundWork(settings.maxBackgroundTasks, logger);
  const timestamps = new RecentTimestamp(oracle, clock);
  const gate = timestampGate({ requester: deps.requester, timestamps, clock, random, settings });
  const requester = deps.requester.gated?.(gate) ?? deps.requester;
  const features = storeFeaturesOf(deps);
  const components = { requester, features, timestamps, clock, random, logger, background, settings, observe };
  const all: ClientComponents = {
    ...components,
    resolver: observe === undefined ? new LockResolver(components) : new ObservedLockResolver(components, observe),
    safePoint: new SafePoint(deps.safePoint, clock, background),
    latches: settings.localLatches ? new LatchScheduler() : undefined,
    borrowed: new BorrowedTimestamps(),
    staleReadGuard: staleReadGuard(timestamps),
    // Each `runTransaction` copies the components, and V8 is slow to add a property after a spread.
    retryCause: undefined,
    holdRead: deps.holdRead,
    splitRegions: deps.splitRegions,
    feeds: deps.feeds,
    feedLocks: {
      resolveAbandoned: async (range, limits) => resolveAbandonedLocks(all, range, limits),
      checkPrewrite: async (key, startTs, limits) => checkPrewrite(all, key, startTs, limits),
      raiseMaxTs: async (range, timestamp, limits) => raiseMaxTs(all, range, timestamp, limits),
    },
  };
  return all;
}

/**
 * The features that a client may use. The requester's `features` and the program's deprecated check of a feature must
 * both allow it. If neither exists, the feature is off.
 */
function storeFeaturesOf(deps: TxnClientDeps): StoreFeatures {
  const { features } = deps.requester;
  const { allowsFairLocks } = deps;
  const checks: { readonly [Name in FeatureName]?: TxnClientDeps['demandPipelining'] } = {
    sharedLocks: deps.demandSharedLocks,
    pipelinedTransactions: deps.demandPipelining,
  };
  return {
    async has(name, limits) {
      const allows = name === 'fairLocks' ? allowsFairLocks : undefined;
      if (allows !== undefined && !(await allows(limits))) return false;
      return features === undefined ? allows !== undefined : features.has(name, limits);
    },
    async assertSupported(name, field, limits) {
      const check = checks[name];
      if (check === undefined && features === undefined) {
        throw new InvalidArgumentError(
          field,
          "used only with a requester that has the stores' `features`",
          'one without',
        );
      }
      await check?.(limits);
      await features?.assertSupported(name, field, limits);
    },
  };
}
