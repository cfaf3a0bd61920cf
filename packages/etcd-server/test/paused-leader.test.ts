import { leaseMethods } from '@tikv-client/etcd-proto';
import { ReplicationError } from '@tikv-client/replication';
import { expect, test } from 'vitest';
import { ServedStore } from './served-store.js';

test('a leader that was paused during its quorum confirmation renews no lease, because it may have been replaced', async () => {
  const served = await ServedStore.start();
  await served.call(leaseMethods.LeaseGrant, { ID: 5n, TTL: 20n });
  const { clock, backend } = served;
  let confirmations = 0;
  backend.linearize = async () => {
    confirmations += 1;
    if (confirmations > 1) throw new ReplicationError('leader-changed', 'another leader began meanwhile');
    await clock.sleep(8_000);
  };
  const renewals = served.open(leaseMethods.LeaseKeepAlive);
  renewals.send({ ID: 5n });
  await clock.advance(8_500);
  expect(confirmations).toBeGreaterThan(0);
  expect(renewals.waiting).toBe(0);
  await served.close();
});
