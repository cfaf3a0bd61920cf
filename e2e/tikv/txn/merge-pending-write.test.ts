import { expect, test } from 'vitest';
import { put, values, withTxn } from './txn-setup.js';

test('a write that is pending when its region is merged away does not block its key', async () =>
  withTxn(
    async ({ client, cluster, setup }) => {
      const [source, target] = cluster.regions().slice(-2);
      if (source?.leaderStoreId === undefined || target === undefined) throw new Error('no regions to merge');
      await put(client, { b: '0' });
      // The store applies the prewrite, and withholds its response until the next tick.
      cluster.deposeAfterCommit(source.leaderStoreId, 'regionNotFound');
      const writing = put(client, { b: '1' });
      while (setup.locks().length === 0) await setup.sleep(0.1);
      await cluster.mergeRegions(source.id, target.id);
      await writing;
      expect(await values(client, 'b')).toEqual(['1']);
    },
    {},
    { stores: 1 },
  ));
