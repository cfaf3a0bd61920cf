import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

/** A store keeps running, but is partitioned from the other stores, PD and clients. */
export const partitionStore: TikvFault<'partition-store', { readonly storeId: bigint }> = {
  name: 'partition-store',
  draw: (random, { storeIds }) => ({ storeId: pick(random, storeIds, 'storeIds') }),
  read: (fields) => ({ storeId: fields.id('store_id') }),
  perform: async (cluster, { storeId }) => {
    cluster.partitionStore(storeId);
    return () => cluster.healStore(storeId);
  },
  describe: ({ storeId }) => `store ${storeId} is partitioned`,
};
