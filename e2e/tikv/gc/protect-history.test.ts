import { createTikvClient } from 'tikv-client';
import type { TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import { Simulated, textOf } from '../hostile/simulated.js';

async function withClient(
  kind: { readonly version?: '6.5' | '8.5'; readonly apiVersion?: 'v2' },
  scenario: (client: TikvClient, sim: Simulated) => Promise<void>,
): Promise<void> {
  const sim = await Simulated.start({ stores: 1, gcLifeTimeMs: Infinity, ...kind });
  const { clock, cluster, network, random } = sim;
  const run = async (): Promise<void> => {
    const options = { pd: cluster.pdEndpoints, apiVersion: kind.apiVersion };
    await using client = await createTikvClient(options, { clock, transport: network.from('app'), random });
    await scenario(client, sim);
  };
  await sim.run(run(), 600_000);
}

test.each([{}, { apiVersion: 'v2' }, { version: '8.5' }, { version: '6.5' }] as const)(
  'protected history outlasts a collection until it is released: %j',
  (kind) =>
    withClient(kind, async (client) => {
      const collect = async (): Promise<bigint> =>
        (await client.admin.collectGarbage(await client.pd.getTimestamp())).safePoint;
      await client.runTransaction(async (txn) => txn.put('k', 'old'));
      const timestamp = await client.pd.getTimestamp();
      const protection = { id: 'export', timestamp, ttlSeconds: 600n };
      await client.admin.protectHistory(protection);
      await client.runTransaction(async (txn) => txn.put('k', 'new'));

      expect(await collect()).toBe(timestamp);
      expect(await client.admin.holds()).toContainEqual(expect.objectContaining({ timestamp, isPassed: false }));
      expect(textOf(await (await client.snapshot({ timestamp })).get('k'))).toBe('old');
      await client.admin.unprotectHistory('export');
      expect(await collect()).toBeGreaterThan(timestamp);
      await expect(client.admin.protectHistory(protection)).rejects.toMatchObject({ name: 'TxnAbortedByGcError' });
    }),
);

const generations = [{}, { version: '8.5' }, { version: '6.5' }] as const;
const lost = { name: 'TxnAbortedByGcError' };

test.each(generations)('history that a blocked collection has left can still be protected: %j', (kind) =>
  withClient(kind, async ({ admin, pd }) => {
    const protection = { id: 'export', timestamp: await pd.getTimestamp(), ttlSeconds: 600n };
    await admin.protectHistory(protection);
    await admin.collectGarbage(await pd.getTimestamp());
    await admin.unprotectHistory('export');
    await admin.protectHistory(protection);
    expect((await admin.collectGarbage(await pd.getTimestamp())).safePoint).toBe(protection.timestamp);
  }),
);

test.each(generations)('a collector that ignores holds is noticed by every call: %j', (kind) =>
  withClient(kind, async ({ admin, pd }) => {
    const protection = { id: 'export', timestamp: await pd.getTimestamp(), ttlSeconds: 600n };
    await admin.protectHistory(protection);
    await admin.checkHistory(protection.timestamp);
    const safePoint = await pd.updateGcSafePoint(await pd.getTimestamp());

    await expect(admin.checkHistory(protection.timestamp)).rejects.toMatchObject({ ...lost, safePoint });
    await expect(admin.protectHistory(protection)).rejects.toMatchObject(lost);
    await expect(admin.protectHistory({ ...protection, id: 'late' })).rejects.toMatchObject(lost);
    expect(await admin.holds()).toMatchObject([{ id: 'export', isPassed: true }]);
    await admin.checkHistory(safePoint);
  }),
);

test('protectHistory notices a collection that runs between its safe point check and setting the hold', () =>
  withClient({ version: '8.5' }, async ({ admin, pd }, { cluster, clock }) => {
    const timestamp = await pd.getTimestamp();
    cluster.addFault({ method: 'UpdateServiceGCSafePoint', on: 'request', action: 'delay', delayMs: 500 });
    const protecting = admin.protectHistory({ id: 'export', timestamp, ttlSeconds: 600n });
    await clock.sleep(200);
    await pd.updateGcSafePoint(await pd.getTimestamp());
    await expect(protecting).rejects.toMatchObject(lost);
  }));

test.each(generations)('holds are listed oldest first until they expire or are removed: %j', (kind) =>
  withClient(kind, async ({ admin, pd }, { clock }) => {
    const [first = 0n, second = 0n] = await pd.getTimestamps(2);
    const odd = 'a/"safe_point":1';
    await admin.protectHistory({ id: 'short', timestamp: first, ttlSeconds: 2n });
    await admin.protectHistory({ id: 'z', timestamp: first, ttlSeconds: 600n });
    await pd.updateServiceGcSafePoint({ serviceId: odd, safePoint: second, ttlSeconds: 2n ** 63n - 1n });
    await clock.sleep(5000);

    const holds = await admin.holds();
    expect(holds).toMatchObject([
      { id: 'z', scope: 'cluster', timestamp: first, isPassed: false },
      { id: odd, timestamp: second, ttlSeconds: undefined },
    ]);
    expect(holds[0]?.ageMs).toBeCloseTo(5000, -3);
    expect(Number(holds[0]?.ttlSeconds)).toBeCloseTo(595, -1);
    expect(await admin.removeHold(odd)).toMatchObject([{ id: odd }]);
    expect(await admin.removeHold('none')).toEqual([]);
    await expect(admin.removeHold('')).rejects.toMatchObject({ field: 'id' });
    expect(await admin.holds()).toMatchObject([{ id: 'z' }]);
  }),
);

test('graceMs makes an unprotected read fail before its versions can be dropped', () =>
  withClient({ version: '8.5' }, async ({ admin, pd }, { clock }) => {
    const [timestamp = 0n, target = 0n] = await pd.getTimestamps(2);
    await expect(admin.collectGarbage(target, { graceMs: 5000, timeoutMs: 1000 })).rejects.toThrow('grace period');
    const collecting = admin.collectGarbage(target, { graceMs: 5000 });
    await clock.sleep(4000);
    expect(await pd.getGcSafePoint()).toBe(0n);
    await expect(admin.checkHistory(timestamp)).rejects.toMatchObject(lost);
    expect((await collecting).safePoint).toBe(target);
    // The safe point does not move again, so there is nothing to wait for.
    await admin.collectGarbage(target, { graceMs: 5000, timeoutMs: 1000 });
  }));

test('no name that PD would resolve to another record is sent', () =>
  withClient({ version: '8.5' }, async ({ admin, pd }) => {
    const timestamp = await pd.getTimestamp();
    const setService = (serviceId: string) =>
      pd.updateServiceGcSafePoint({ serviceId, safePoint: timestamp, ttlSeconds: 60n });
    for (const id of ['.', '..', '/', '../x', 'a/../gc_worker', 'a/.']) {
      for (const call of [
        () => admin.protectHistory({ id, timestamp, ttlSeconds: 60n }),
        () => admin.unprotectHistory(id),
        () => admin.removeHold(id),
        () => setService(id),
        () => pd.gcBarriers.set({ id, timestamp }),
        () => pd.gcBarriers.remove(id),
        () => pd.resourceGroups.put({ name: id, unitsPerSecond: 1 }),
        () => pd.resourceGroups.remove(id),
      ]) {
        await expect(call()).rejects.toMatchObject({ code: 'INVALID_ARGUMENT' });
      }
    }
    await expect(setService('gc_worker/')).rejects.toMatchObject({ field: 'serviceId' });
    for (const id of ['...', '.a', 'a..b']) await admin.protectHistory({ id, timestamp, ttlSeconds: 60n });
    expect(await admin.holds()).toHaveLength(3);
  }));

test('cachedSafePoint opens a snapshot without PD, and still rejects a timestamp below the cached safe point', () =>
  withClient({}, async (client, { cluster }) => {
    const timestamp = await client.pd.getTimestamp();
    await client.snapshot({ timestamp });
    const fault = cluster.addFault({ method: 'GetGCState', on: 'request', action: 'drop' });
    await expect(client.snapshot({ timestamp, timeoutMs: 100 })).rejects.toThrow(/deadline|time/i);
    expect((await client.snapshot({ timestamp, timeoutMs: 100, cachedSafePoint: true })).timestamp).toBe(timestamp);
    fault.remove();

    await client.admin.collectGarbage(await client.pd.getTimestamp());
    for (const cachedSafePoint of [false, true]) {
      await expect(client.snapshot({ timestamp, cachedSafePoint })).rejects.toMatchObject({
        name: 'TxnAbortedByGcError',
      });
    }
  }));
