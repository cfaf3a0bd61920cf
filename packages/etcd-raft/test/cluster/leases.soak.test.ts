import { createMemoryEngine } from '@tikv-client/engine';
import { kvMethods, leaseMethods, lockMethods } from '@tikv-client/etcd-proto';
import { engineFamilies } from '@tikv-client/etcd-server';
import { expect, test } from 'vitest';
import { AsyncEngine } from '../../../etcd-server/test/async-engine.js';
import { bytes, ServedCluster } from './clients.js';

test('a lagging member reports a lease as gone only after it has deleted its keys', async () => {
  const served = await ServedCluster.start({ members: 3 }, (member, clock) => {
    const engine = createMemoryEngine({ families: engineFamilies });
    return new AsyncEngine(engine, member === 'etcd-2' ? () => clock.sleep(50) : undefined);
  });
  await served.run(served.cluster.transferLeader('etcd-1'));
  const ID = await served.run(served.grant(0, 100n));
  await served.run(served.put(0, 'a', '1', ID));
  expect(await served.run(served.list(1, 'a'))).toEqual(['a=1']);

  // While the member writes this, later entries wait.
  await served.run(served.put(0, 'b', '1'));
  const revoked = await served.run(served.call(0, leaseMethods.LeaseRevoke, { ID }));
  const { TTL, header } = await served.run(served.call(1, leaseMethods.LeaseTimeToLive, { ID }));
  expect(TTL).toBe(-1n);
  expect(header!.revision).toBe(revoked.header!.revision);
  const { kvs } = await served.run(served.call(1, kvMethods.Range, { key: bytes('a'), serializable: true }));
  expect(kvs).toEqual([]);
  await served.close();
});

test('a partitioned member fails a renewal early enough to save a 5 s lease on another member', async () => {
  const served = await ServedCluster.start({ members: 3 });
  const { clock, cluster } = served;
  await served.run(cluster.transferLeader('etcd-1'));
  const ID = await served.run(served.grant(0, 5n));
  for (const cut of [0, 1]) {
    expect(await served.run(served.renew(cut, ID))).toBe(5n);
    const began = clock.monotonic();
    cluster.partitionMember(`etcd-${cut + 1}`);
    // Wait until the leader's last confirmation can no longer be reused.
    await served.run(clock.sleep(310));
    expect(await served.run(served.renew(cut, ID))).toMatch(/^etcdserver: (no leader|request timed out)$/);
    expect(clock.monotonic() - began).toBeLessThan(4_000);
    expect(await served.run(served.renew(2, ID))).toBe(5n);
    cluster.healMember(`etcd-${cut + 1}`);
  }
  await served.close();
});

test('a lock waiter fails immediately when its member stops, and leaves no key behind', async () => {
  const served = await ServedCluster.start({ members: 3 });
  const { clock, cluster } = served;
  const lock = (member: number) => served.call(member, lockMethods.Lock, { name: bytes('lock') });
  const held = await served.run(lock(0));
  const waiting = lock(1).catch(({ message }: Error) => message);
  await served.run(clock.sleep(100));
  const began = clock.monotonic();
  await served.run(cluster.stopMember('etcd-2'));
  expect(await served.run(waiting)).toBe('etcdserver: server stopped');
  expect(clock.monotonic() - began).toBeLessThan(100);
  expect(await served.run(served.list(0, 'lock/'))).toEqual([`${Buffer.from(held.key).toString()}=`]);
  await served.close();
});

test('thousands of renewals on one stream are forwarded to the leader concurrently (etcd-io/jetcd#749)', async () => {
  const served = await ServedCluster.start({ members: 3 });
  await served.run(served.cluster.transferLeader('etcd-1'));
  const ids = Array.from({ length: 1_500 }, (_, place) => BigInt(place + 1));
  await served.run(Promise.all(ids.map((ID) => served.call(0, leaseMethods.LeaseGrant, { ID, TTL: 20n }))));
  served.cluster.slowMember('etcd-2', 10);
  const begunAt = served.clock.monotonic();
  const renewals = await served.run(served.renewAll(1, ids));
  // Sequential renewals would take half a minute, and the last leases would expire.
  expect(served.clock.monotonic() - begunAt).toBeLessThan(1_000);
  expect(renewals).toEqual(ids.map((id) => [id, 20n]));
  await served.close();
});
