import { InvalidArgumentError } from '@tikv-client/errors';
import type { FeatureName, StoreFeatures } from '@tikv-client/region-request';
import type { TxnClientDeps } from './txn-client-deps.js';

/**
 * The features that a client may use. The requester's `features` and the program's deprecated check of a feature must
 * both allow it. If neither exists, the feature is off.
 */
export function storeFeaturesOf(deps: TxnClientDeps): StoreFeatures {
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
