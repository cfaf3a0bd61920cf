import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** A store restarts at another address. */
export const moveStoreAddress: TikvFault<'move-store-address', { readonly storeId: bigint }> = {
  name: 'move-store-address',
  lasts: false,
  draw: (random, { storeIds }) => ({ storeId: pick(random, storeIds, 'storeIds') }),
  read: (fields) => ({ storeId: fields.id('store_id') }),
  perform: async (cluster, { storeId }) => {
    await cluster.moveStoreAddress(storeId);
    return () => undefined;
  },
  describe: ({ storeId }) => `store ${storeId} restarts at another address`,
};
