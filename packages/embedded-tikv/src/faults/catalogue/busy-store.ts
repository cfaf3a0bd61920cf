import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** A store is overloaded, and rejects requests with `ServerIsBusy`. */
export const busyStore: TikvFault<'busy-store', { readonly storeId: bigint }> = {
  name: 'busy-store',
  draw: (random, { storeIds }) => ({ storeId: pick(random, storeIds, 'storeIds') }),
  read: (fields) => ({ storeId: fields.id('store_id') }),
  perform: async (cluster, { storeId }) => {
    cluster.setStoreBusy(storeId, true);
    return () => cluster.setStoreBusy(storeId, false);
  },
  describe: ({ storeId }) => `store ${storeId} is busy`,
};
