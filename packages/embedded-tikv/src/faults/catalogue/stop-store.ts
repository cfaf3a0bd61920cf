import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** A store stops, and restarts with its data when the fault is undone. */
export const stopStore: TikvFault<'stop-store', { readonly storeId: bigint }> = {
  name: 'stop-store',
  draw: (random, { storeIds }) => ({ storeId: pick(random, storeIds, 'storeIds') }),
  read: (fields) => ({ storeId: fields.id('store_id') }),
  perform: async (cluster, { storeId }) => {
    await cluster.stopStore(storeId);
    return () => cluster.startStore(storeId);
  },
  describe: ({ storeId }) => `store ${storeId} stops`,
};
