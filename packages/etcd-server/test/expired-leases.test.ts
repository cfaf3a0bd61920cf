import { createMemoryEngine } from '@tikv-client/engine';
import { leaseMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { engineFamilies } from '../src/store/store-space.js';
import { HeldWrites } from './held-writes.js';
import { ServedStore } from './served-store.js';

test('a lease that reuses the ID of an expired one is not revoked with it', async () => {
  const engine = new HeldWrites(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  const ids = Array.from({ length: 40 }, (_, place) => BigInt(place + 1));
  const last = ids.at(-1)!;
  for (const ID of ids) await served.call(leaseMethods.LeaseGrant, { ID, TTL: 2n });
  engine.holds = true;
  await served.clock.runUntil(() => engine.isBlocking);
  // All of them have expired, and are queued for revocation.
  const revoked = served.begin(leaseMethods.LeaseRevoke, { ID: last });
  await served.clock.advance(1);
  const granted = served.begin(leaseMethods.LeaseGrant, { ID: last, TTL: 60n });
  await served.clock.advance(1);
  engine.finish();
  await served.clock.runUntil(Promise.all([revoked, granted]));
  await served.clock.advance(5_000);
  const { leases } = await served.call(leaseMethods.LeaseLeases, {});
  expect(leases).toEqual([{ ID: last }]);
  await served.close();
});
