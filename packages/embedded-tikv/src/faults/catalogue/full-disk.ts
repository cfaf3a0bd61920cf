import type { DiskUsage } from '../disk-usage.js';
import { diskUsages } from '../disk-usage.js';
import { pick } from './random-choice.js';
import type { TikvFault } from './tikv-fault.js';

const full = diskUsages.filter((usage) => usage !== 'normal');

/** A store's disk is almost or already full, so it rejects writes. */
export const fullDisk: TikvFault<'full-disk', { readonly storeId: bigint; readonly usage: DiskUsage }> = {
  name: 'full-disk',
  draw: (random, { storeIds }) => ({
    storeId: pick(random, storeIds, 'storeIds'),
    usage: pick(random, full, 'usages'),
  }),
  read: (fields) => ({ storeId: fields.id('store_id'), usage: fields.oneOf('usage', full) }),
  perform: async (cluster, { storeId, usage }) => {
    cluster.setStoreDisk(storeId, usage);
    return () => cluster.setStoreDisk(storeId, 'normal');
  },
  describe: ({ storeId, usage }) =>
    `the disk of store ${storeId} is ${usage === 'almostFull' ? 'almost' : 'already'} full`,
};
