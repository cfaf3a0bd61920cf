import type { ResourceGroups } from '@tikv-client/pd-client';
import type { ResourceGroupSource } from '@tikv-client/resource-control';

/** The resource groups of a keyspace, or those outside any keyspace. */
export function groupSource(groups: ResourceGroups, keyspaceId: number | undefined): ResourceGroupSource {
  return {
    get: async (name, options) => groups.get(name, { keyspaceId }, options),
    acquireTokens: async (requests, client, options) =>
      groups.acquireTokens(requests, { ...client, keyspaceId }, options),
    unitCosts: async (options) => {
      const costs = await groups.unitCosts(options);
      // PD 7.1 has no prices per batch: its base prices cover the whole request.
      return costs.read === undefined ? costs : { readBatch: 0, writeBatch: 0, ...costs };
    },
  };
}
