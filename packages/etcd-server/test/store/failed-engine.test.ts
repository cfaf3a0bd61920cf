import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { AsyncEngine } from '../async-engine.js';
import { newEngine, StoreDriver } from '../store-driver.js';

class FullEngine extends AsyncEngine {
  override get isPersistent(): boolean {
    return true;
  }

  override async write(): Promise<void> {
    throw new Error('no space left');
  }
}

test('a background write that fails on a full disk fails the next apply, and the store still closes', async () => {
  const driver = await StoreDriver.open(new FullEngine(newEngine()));
  const put = rpc.PutRequest.fromPartial({ key: Buffer.from('k'), value: Buffer.from('v') });
  await driver.apply('put', put);
  // Force the background write now.
  await expect(driver.store.persist!(1n)).rejects.toThrow('no space left');
  await expect(driver.apply('put', put)).rejects.toThrow('no space left');
  expect((await driver.store.range(rpc.RangeRequest.fromPartial({ key: put.key }))).count).toBe(1n);
  await driver.store.close();
});
