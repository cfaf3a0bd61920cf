import { kvMethods, lockMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { bytes, ServedCluster } from './clients.js';

test('a waiter that fails over to another member with the same lease keeps the lock that it gets there', async () => {
  const served = await ServedCluster.start({ members: 3 });
  const { clock, cluster } = served;
  await served.run(cluster.transferLeader('etcd-1'));
  const [holder, waiter] = [await served.run(served.grant(0, 600n)), await served.run(served.grant(0, 600n))];
  const name = bytes('lock');
  const held = await served.run(served.call(0, lockMethods.Lock, { name, lease: holder }));
  const waits = served.call(2, lockMethods.Lock, { name, lease: waiter }, 3_000).catch(({ message }: Error) => message);
  await served.run(clock.sleep(100));
  cluster.partitionMember('etcd-3');
  await served.run(served.call(0, lockMethods.Unlock, { key: held.key }));
  const { key } = await served.run(served.call(0, lockMethods.Lock, { name, lease: waiter }));
  await served.run(waits);
  cluster.healMember('etcd-3');
  await served.run(clock.sleep(10_000));
  const { kvs } = await served.run(served.call(0, kvMethods.Range, { key }));
  expect(kvs).toHaveLength(1);
  await served.close();
});
