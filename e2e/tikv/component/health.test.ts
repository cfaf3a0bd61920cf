import { createTikvClient } from 'tikv-client';
import { describe, expect, test } from 'vitest';
import { Simulated } from '../hostile/simulated.js';

describe('health', () => {
  test('reads from every store over the data plane, and reports the one that is dead', async () => {
    const simulated = await Simulated.start({ regions: 6, electionTimeoutMs: 600_000 });
    const { cluster, tap } = simulated;
    const client = await simulated.client();
    tap.reset();
    const well = await simulated.run(client.health());
    expect(well).toMatchObject({ status: 'ok', pd: { ok: true } });
    expect(well.stores.map(({ id, ok, check }) => ({ id, ok, check }))).toEqual(
      [1n, 2n, 3n].map((id) => ({ id, ok: true, check: 'read' })),
    );
    expect([tap.count('RawGet'), tap.count('Tso')]).toEqual([3, 1]);

    await simulated.run(cluster.stopStore(2n));
    const start = simulated.clock.monotonic();
    const ill = await simulated.run(client.health({ timeoutMs: 1000 }));
    expect(simulated.clock.monotonic() - start).toBeLessThan(1100);
    expect(ill.status).toBe('degraded');
    expect(ill.stores.map(({ ok }) => ok)).toEqual([true, false, true]);
    expect(ill.stores[1]?.error).toMatch(/deadline|refused/);
  });

  test('a misspelt option is rejected by name', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    const wrong = { timeout: 1000 } as never;
    const rejection = { code: 'INVALID_ARGUMENT', field: 'options.timeout' };
    await expect(client.health(wrong)).rejects.toMatchObject(rejection);
    await expect(client.minSafeTs(wrong)).rejects.toMatchObject(rejection);
    await expect(createTikvClient({ pd: simulated.cluster.pdEndpoints }, {}, wrong)).rejects.toMatchObject(rejection);
  });

  test('a dead store is unhealthy even though others serve its regions, and healthy once it is back', async () => {
    const simulated = await Simulated.start({ regions: 6, electionTimeoutMs: 100 });
    const { cluster } = simulated;
    const client = await simulated.client();
    await simulated.run(client.health());
    await simulated.run(cluster.stopStore(2n));
    // Check immediately, while PD still lists it as a leader, and again once PD has the new leaders.
    const during = await simulated.run(client.health({ timeoutMs: 3000 }));
    expect(during.stores.map(({ ok }) => ok)).toEqual([true, false, true]);
    await simulated.clock.advance(1000);
    const later = await simulated.run(client.health({ timeoutMs: 3000 }));
    expect(later.stores.map(({ ok, check }) => [ok, check])).toEqual([
      [true, 'read'],
      [false, 'probe'],
      [true, 'read'],
    ]);
    await simulated.run(cluster.startStore(2n));
    expect((await simulated.run(client.health())).status).toBe('ok');
  });

  test('a partitioned store, whose connections stay open, is not healthy', async () => {
    const simulated = await Simulated.start({ regions: 6, electionTimeoutMs: 600_000 });
    const client = await simulated.client();
    simulated.cluster.partitionStore(3n);
    const ill = await simulated.run(client.health({ timeoutMs: 1000 }));
    expect(ill.stores.map(({ ok }) => ok)).toEqual([true, true, false]);
  });

  test('without a quorum nothing can be read, so the cluster is down even if a store responds to probes', async () => {
    const simulated = await Simulated.start({ stores: 3 });
    const client = await simulated.client();
    await simulated.run(client.raw.put('k', 'v'));
    for (const id of [1n, 2n]) await simulated.run(simulated.cluster.stopStore(id));
    for (let i = 0; i < 2; i += 1) {
      const start = simulated.clock.monotonic();
      const health = await simulated.run(client.health({ timeoutMs: 1000 }));
      expect(health.status).toBe('down');
      expect(simulated.clock.monotonic() - start).toBeLessThan(1100);
      await simulated.clock.advance(20_000);
    }
    await simulated.run(simulated.cluster.startStore(2n));
    await simulated.clock.advance(20_000);
    expect((await simulated.run(client.health())).status).toBe('degraded');
  });

  test('results of transactions, PD calls and garbage collection survive JSON.stringify', async () => {
    const simulated = await Simulated.start();
    const client = await simulated.client();
    const { pd } = client;
    await simulated.run(
      (async () => {
        const txn = await client.begin();
        txn.put('k', 'v');
        const load = await client.beginPipelined();
        await load.put('l', 'v');
        const loaded = await load.commit();
        const committed = await txn.commit();
        const now = await pd.getTimestamp();
        const results = {
          loaded,
          committed,
          outcome: await txn.outcome(),
          entry: await (await client.snapshot()).getWithCommitTs('k'),
          region: await pd.getRegion(Buffer.from('k')),
          regions: await pd.scanRegions(new Uint8Array(0), new Uint8Array(0), 9),
          store: await pd.getStore(1n),
          stores: await pd.getAllStores(),
          barrier: await pd.gcBarriers.set({ id: 'backup', timestamp: now }),
          barriers: await pd.gcBarriers.list(),
          garbage: await client.txn.collectGarbage(pd, now),
          gcState: await pd.getGcState(),
          safePoint: await pd.advanceTxnSafePoint(now),
        };
        const written = JSON.parse(JSON.stringify(results)) as Record<string, unknown>;
        expect(written).toMatchObject({
          committed: { commitTs: String(committed.commitTs) },
          outcome: { kind: 'committed', commitTs: String(committed.commitTs) },
          store: { id: '1' },
          garbage: { safePoint: String(now) },
        });
        expect(Object.keys(written)).toEqual(Object.keys(results));
      })(),
    );
  });

  test('diagnostic results survive JSON.stringify', async () => {
    const simulated = await Simulated.start({ stores: 1 });
    const client = await simulated.client();
    await simulated.run(client.raw.put('k', 'v'));
    await simulated.run(client.runTransaction(async (txn) => txn.put('t', 'v')));
    const health = await simulated.run(client.health());
    expect(JSON.parse(JSON.stringify(health))).toMatchObject({ status: 'ok', stores: [{ id: '1' }] });
    expect(JSON.stringify(client.debugSnapshot())).toContain(`"clusterId":"${client.clusterId}"`);
    expect(JSON.stringify(await simulated.run(client.pd.members()))).toContain('"memberId":"');
    expect(JSON.stringify(await simulated.run(client.raw.checksum({ start: 'a', end: 'z' })))).toContain(
      '"totalKvs":"1"',
    );
  });

  test('without PD, or with only PD, the cluster is down and the report gives the reason', async () => {
    const simulated = await Simulated.start();
    const { cluster } = simulated;
    const client = await simulated.client();
    await simulated.run(cluster.stopPd(0));
    const blind = await simulated.run(client.health({ timeoutMs: 500 }));
    expect(blind.status).toBe('down');
    expect(blind.pd.error).toMatch(/refused/);
    await simulated.run(cluster.startPd(0));
    for (const { id } of cluster.stores) await simulated.run(cluster.stopStore(id));
    const alone = await simulated.run(client.health({ timeoutMs: 2000 }));
    expect(alone).toMatchObject({ status: 'down', pd: { ok: true } });
  });
});

test('debugSnapshot shows attempts: region errors, backoffs, stores, what is in flight; no keys', async () => {
  const simulated = await Simulated.start({ electionTimeoutMs: 100 });
  const { cluster } = simulated;
  const client = await simulated.client();
  await simulated.run(client.raw.put('secret-key', 'secret-value'));
  const [region] = cluster.regions();
  cluster.transferLeader(region?.id ?? 0n, region?.storeIds.find((id) => id !== region.leaderStoreId) ?? 0n);
  await simulated.run(client.raw.put('secret-key', 'secret-value'));
  await simulated.run(cluster.splitRegion('m'));
  await simulated.run(client.raw.put('secret-key', 'secret-value'));
  const fault = cluster.addFault({ method: 'RawGet', on: 'reply', action: 'drop' });
  const waiting = simulated.outcome(() => client.raw.get('secret-key', { timeoutMs: 500 }));
  await simulated.clock.advance(100);
  const during = client.debugSnapshot();
  await simulated.run(waiting);
  fault.remove();
  for (const { id } of cluster.stores) await simulated.run(cluster.stopStore(id));
  await simulated.run(simulated.outcome(() => client.raw.get('secret-key', { timeoutMs: 500 })));
  const after = client.debugSnapshot();
  expect(after.retries.regionErrors).toMatchObject({ notLeader: 1, epochNotMatch: 1 });
  expect(after.retries.backoffs).toMatchObject({ tikvRPC: expect.any(Number) as number });
  expect(after.pd.health).toBe('ready');
  const text = (value: unknown): string =>
    JSON.stringify(value, (_name, one: unknown) => (typeof one === 'bigint' ? String(one) : one));
  expect(text(during.stores)).not.toBe(text(after.stores));
  expect(text([during, after])).not.toMatch(/secret/);
  expect(text([during, after])).not.toContain(Buffer.from('secret-key').toString('hex'));
});
