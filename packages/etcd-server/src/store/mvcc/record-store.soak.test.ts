import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { StoreDriver } from '../../../test/store-driver.js';

test('any number of records can be read in one call', async () => {
  const driver = await StoreDriver.open();
  await driver.apply('put', rpc.PutRequest.fromPartial({ key: Buffer.from('a') }));
  const wanted = Array.from({ length: 2_000_000 }, () => ({ main: 2, sub: 0 }));
  const found = await driver.store.state.keys.records.readBytes(wanted);
  expect(found).toHaveLength(wanted.length);
});
