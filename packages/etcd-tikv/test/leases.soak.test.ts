import { authMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { bytes, isPd, keepAlive, World } from './world.js';

const isTikv = (address: string): boolean => /^(pd|store)/.test(address);

test('a lease that is not renewed expires with its keys, also after a takeover', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    await b.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 5n });
    await b.put('k', 'v', 7n);
    const watch = await b.watch({ key: bytes('k'), prevKv: true });
    await a.frontEnd.kill();
    await world.until(() => b.isSequencer);
    const takenOverAt = world.clock.monotonic();
    await world.until(() => watch.events.length > 0);
    expect(world.clock.monotonic() - takenOverAt).toBeGreaterThanOrEqual(5000);
    expect(watch.events).toMatchObject([{ type: 1, prevKv: { lease: 7n, version: 1n } }]);
    expect((await b.call(leaseMethods.LeaseLeases, {})).leases).toEqual([]);
  }));

test.each([1500, 2500, 3100, 10_000, 100_000])('an outage of TiKV of %i ms expires no lease', (outageMs) =>
  World.run(async (world) => {
    const [, b] = [await world.start('a'), await world.start('b')];
    await b.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 2n });
    await b.put('k', 'v', 7n);
    const stop = keepAlive(world, b, 7n, 2000);
    await world.clock.sleep(1300);
    const heal = world.stall(isTikv);
    await world.clock.sleep(outageMs);
    heal();
    await world.clock.sleep(15_000);
    expect(await b.get('k')).toBe('v');
    stop();
    await world.until(async () => (await b.get('k')) === undefined, 4000);
  }),
);

test.each(['scans', 'PD'])("a user's lease survives while its front end loses access to %s", (lost) =>
  World.run(async (world) => {
    await world.start('sequencer');
    const a = await world.start('a');
    for (const name of ['root', 'app']) {
      await a.call(authMethods.UserAdd, { name, password: 'secret' });
      await a.call(authMethods.RoleAdd, { name });
      await a.call(authMethods.UserGrantRole, { user: name, role: name });
    }
    await a.call(authMethods.RoleGrantPermission, { name: 'app', perm: { permType: 2, key: bytes('k') } });
    await a.call(authMethods.AuthEnable, {});
    a.metadata = [['token', (await a.call(authMethods.Authenticate, { name: 'app', password: 'secret' })).token]];
    await a.call(leaseMethods.LeaseGrant, { ID: 7n, TTL: 3n });
    await a.put('k', 'v', 7n);
    const fault =
      lost === 'PD'
        ? { remove: world.stall((from, to) => from === 'a' && isPd(to)) }
        : world.cluster.addFault({ method: 'KvScan', on: 'request', action: 'drop' });
    const stop = keepAlive(world, a, 7n, 3000);
    await world.clock.sleep(20_000);
    fault.remove();
    await world.clock.sleep(10_000);
    expect(await a.get('k')).toBe('v');
    stop();
  }),
);
