import { between, pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** Every message to or from a store is delayed. */
export const slowStore: TikvFault<'slow-store', { readonly storeId: bigint; readonly ms: number }> = {
  name: 'slow-store',
  draw: (random, { storeIds }) => ({ storeId: pick(random, storeIds, 'storeIds'), ms: between(random, 5, 200) }),
  read: (fields) => ({ storeId: fields.id('store_id'), ms: fields.number('ms') }),
  perform: async (cluster, { storeId, ms }) => {
    cluster.slowStore(storeId, ms);
    return () => cluster.slowStore(storeId, 0);
  },
  describe: ({ storeId, ms }) => `store ${storeId} is ${ms} ms slower`,
};
