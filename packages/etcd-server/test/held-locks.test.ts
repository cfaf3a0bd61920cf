import { electionMethods, kvMethods, leaseMethods, lockMethods } from '@tikv-client/etcd-proto';
import { ReplicationError } from '@tikv-client/replication';
import { StatusCode } from '@tikv-client/transport';
import { expect, test } from 'vitest';
import { ServedStore } from './served-store.js';

const name = Buffer.from('lock');

/** From now on no read is confirmed. */
function losesLeader({ backend }: ServedStore): void {
  backend.linearize = () => Promise.reject(new ReplicationError('timeout', 'no answer in time'));
}

test('who asks again for a lock that it has keeps it, whatever becomes of the question', async () => {
  const served = await ServedStore.start();
  for (const ID of [5n, 6n]) await served.call(leaseMethods.LeaseGrant, { ID, TTL: 1_000n });
  const { key } = await served.call(lockMethods.Lock, { name, lease: 5n });
  losesLeader(served);
  await served.call(lockMethods.Lock, { name, lease: 5n }).catch(() => undefined);
  const { kvs } = await served.call(kvMethods.Range, { key, serializable: true });
  expect(kvs).toHaveLength(1);
  await served.close();
});

test('who campaigns again as the leader stays it, whatever becomes of the question', async () => {
  const served = await ServedStore.start();
  await served.call(leaseMethods.LeaseGrant, { ID: 5n, TTL: 1_000n });
  const { leader } = await served.call(electionMethods.Campaign, { name, lease: 5n });
  losesLeader(served);
  await served.call(electionMethods.Campaign, { name, lease: 5n }).catch(() => undefined);
  const { kvs } = await served.call(kvMethods.Range, { key: leader!.key, serializable: true });
  expect(kvs).toHaveLength(1);
  await served.close();
});

test('who asks for a lock while nobody leads is told that the time was over, by its code', async () => {
  const served = await ServedStore.start();
  served.backend.propose = () => Promise.reject(new ReplicationError('timeout-not-proposed', 'nobody leads'));
  await expect(served.call(lockMethods.Lock, { name })).rejects.toMatchObject({
    status: { code: StatusCode.DEADLINE_EXCEEDED, message: 'context deadline exceeded' },
  });
  await served.close();
});
