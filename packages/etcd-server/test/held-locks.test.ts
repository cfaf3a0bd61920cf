import { electionMethods, kvMethods, leaseMethods, lockMethods } from '@tikv-client/etcd-proto';
import { ReplicationError } from '@tikv-client/replication';
import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { ServedStore } from './served-store.js';

const name = Buffer.from('lock');

/** Makes every linearizable read time out from now on. */
function losesLeader({ backend }: ServedStore): void {
  backend.linearize = () => Promise.reject(new ReplicationError('timeout', 'no answer in time'));
}

test('a holder that repeats its lock request keeps the lock, even if the request fails', async () => {
  const served = await ServedStore.start();
  for (const ID of [5n, 6n]) await served.call(leaseMethods.LeaseGrant, { ID, TTL: 1_000n });
  const { key } = await served.call(lockMethods.Lock, { name, lease: 5n });
  losesLeader(served);
  await served.call(lockMethods.Lock, { name, lease: 5n }).catch(() => undefined);
  const { kvs } = await served.call(kvMethods.Range, { key, serializable: true });
  expect(kvs).toHaveLength(1);
  await served.close();
});

test('a leader that campaigns again stays the leader, even if the request fails', async () => {
  const served = await ServedStore.start();
  await served.call(leaseMethods.LeaseGrant, { ID: 5n, TTL: 1_000n });
  const { leader } = await served.call(electionMethods.Campaign, { name, lease: 5n });
  losesLeader(served);
  await served.call(electionMethods.Campaign, { name, lease: 5n }).catch(() => undefined);
  const { kvs } = await served.call(kvMethods.Range, { key: leader!.key, serializable: true });
  expect(kvs).toHaveLength(1);
  await served.close();
});

test('the key of a lock or campaign ends in the lease ID as clientv3 prints it, with its sign', async () => {
  const served = await ServedStore.start();
  await served.call(leaseMethods.LeaseGrant, { ID: -26n, TTL: 1_000n });
  const { key } = await served.call(lockMethods.Lock, { name, lease: -26n });
  const { leader } = await served.call(electionMethods.Campaign, { name: Buffer.from('vote'), lease: -26n });
  expect([key, leader!.key].map((bytes) => Buffer.from(bytes).toString())).toEqual(['lock/-1a', 'vote/-1a']);
  await served.close();
});

test('a lock request without a leader fails with DEADLINE_EXCEEDED', async () => {
  const served = await ServedStore.start();
  served.backend.propose = () => Promise.reject(new ReplicationError('timeout-not-proposed', 'nobody leads'));
  await expect(served.call(lockMethods.Lock, { name })).rejects.toMatchObject({
    status: { code: StatusCode.DEADLINE_EXCEEDED, message: 'context deadline exceeded' },
  });
  await served.close();
});
