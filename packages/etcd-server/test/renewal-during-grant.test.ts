import { createMemoryEngine } from '@tikv-client/engine';
import { leaseMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { engineFamilies } from '../src/store/store-space.js';
import { HeldWrites } from './held-writes.js';
import { ServedStore } from './served-store.js';

test('a lease can be renewed while the leader is still writing its grant', async () => {
  const engine = new HeldWrites(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  await served.call(leaseMethods.LeaseGrant, { ID: 4n, TTL: 60n });
  const renewals = served.open(leaseMethods.LeaseKeepAlive);
  // This renewal confirms the leadership, and the next ones reuse the confirmation.
  renewals.send({ ID: 4n });
  await renewals.next();
  engine.holds = true;
  const granted = served.begin(leaseMethods.LeaseGrant, { ID: 5n, TTL: 60n });
  await served.clock.runUntil(() => engine.isBlocking);
  // Another member may already have applied and acknowledged the grant.
  renewals.send({ ID: 5n });
  renewals.send({ ID: 4n });
  await served.clock.advance(1);
  engine.finish();
  await served.clock.runUntil(granted);
  for (const ID of [5n, 4n]) expect(await renewals.next()).toMatchObject({ ID, TTL: 60n });
  await served.close();
});

test('a lease can be renewed while the leader is writing its grant, even if linearize() does not wait for that write', async () => {
  const engine = new HeldWrites(createMemoryEngine({ families: engineFamilies }));
  const served = await ServedStore.start({}, engine);
  engine.holds = true;
  const granted = served.begin(leaseMethods.LeaseGrant, { ID: 5n, TTL: 60n });
  await served.clock.runUntil(() => engine.isBlocking);
  // Pretend that everything committed before the renewal has been applied.
  served.backend.linearize = async () => undefined;
  const renewals = served.open(leaseMethods.LeaseKeepAlive);
  renewals.send({ ID: 5n });
  await served.clock.advance(1);
  engine.finish();
  await served.clock.runUntil(granted);
  await served.clock.advance(100);
  expect(renewals.waiting).toBe(1);
  expect(await renewals.next()).toMatchObject({ ID: 5n, TTL: 60n });
  await served.close();
});
