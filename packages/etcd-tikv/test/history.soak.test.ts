import { kvMethods } from '@tikv-client/etcd-proto';
import type { RpcInterceptor, TikvClient } from 'tikv-client';
import { expect, test } from 'vitest';
import { bytes, everything, text, under, World } from './world.js';

const logRows = async (tikv: TikvClient): Promise<number> =>
  (await (await tikv.snapshot()).scan({ prefix: 'etcd/default/l' })).length;

async function collectAll(world: World, tikv: TikvClient): Promise<void> {
  await tikv.admin.collectGarbage(await tikv.pd.getTimestamp());
  world.cluster.pollGcSafePoint();
  await tikv.admin.compact();
}

test('garbage collection stops at the compact revision, and the log is trimmed to it', () =>
  World.run(async (world) => {
    const [a, tikv] = [await world.start('a'), await world.tikv()];
    for (let value = 2; value <= 11; value += 1) await a.put('k', String(value));
    await collectAll(world, tikv);
    expect([await a.get('k', 2n), await logRows(tikv)]).toEqual(['2', 10]);

    await a.call(kvMethods.Compact, { revision: 8n });
    await world.until(async () => (await logRows(tikv)) === 4);
    await collectAll(world, tikv);
    expect((await tikv.txn.history('etcd/default/kk')).versions).toHaveLength(4);
    await a.frontEnd.close();
    const b = await world.start('b');
    expect(await b.get('k', 8n)).toBe('8');
    await expect(b.get('k', 7n)).rejects.toThrow('compacted');
    const watch = await b.watch({ key: bytes('k'), startRevision: 8n, prevKv: true });
    await world.until(() => watch.events.length >= 4);
    expect(watch.events.map(({ prevKv }) => text(prevKv?.value))).toEqual([undefined, '8', '9', '10']);
    expect(world.warnings).toEqual([]);
  }));

test('by default, old revisions are compacted and their versions collected', () =>
  World.run(
    async (world) => {
      // The long timeout spares the test an idle sequencer's heartbeats.
      const a = await world.start('a', { garbageCollector: undefined, services: { electionTimeoutMs: 120_000 } });
      const tikv = await world.tikv();
      await a.put('k', 'old');
      await a.put('k', 'new');
      const writtenAt = await tikv.pd.getTimestamp();
      await world.clock.sleep(3_500_000);
      expect(await a.get('k', 2n)).toBe('old');
      while ((await tikv.pd.getGcSafePoint()) < writtenAt) await world.clock.sleep(600_000);
      expect(world.clock.monotonic()).toBeLessThan(3 * 3_600_000);
      await expect(a.get('k', 2n)).rejects.toThrow('compacted');
      expect(await a.get('k')).toBe('new');
    },
    { stores: 1 },
  ));

test('periodic compaction keeps the retention, however often front ends restart', () =>
  World.run(async (world) => {
    const options = { retention: { mode: 'periodic', ms: 5000 } } as const;
    for (let revision = 2; revision < 10; revision += 1) {
      const node = await world.start(`n${revision}`, options);
      await node.put('k', String(revision));
      await world.clock.sleep(2000);
      await node.frontEnd.close();
    }
    const last = await world.start('last', options);
    await world.clock.sleep(200);
    expect(await last.get('k', 7n)).toBe('7');
    await expect(last.get('k', 6n)).rejects.toThrow('compacted');
  }));

test("a watch whose history cannot be read ends without TiKV's error text", () =>
  World.run(async (world) => {
    await (await world.start('a')).put('k', 'v');
    const b = await world.start('b');
    world.cluster.addFault({ method: 'KvScan', on: 'request', action: 'drop' });
    const watch = await b.watch({ key: bytes('k'), startRevision: 2n });
    await world.until(() => watch.ended);
    expect(watch.ended?.message).toMatch(/history cannot be read: .*request timed out$/);
    expect(world.warnings[0]).toMatch(/^b: failed to read from TiKV .*store/);
  }));

test.each(['stopped', 'running'])(
  'history that is garbage-collected while the store is %s is reported as compacted',
  (state) =>
    World.run(async (world) => {
      const [first, tikv] = [await world.start('a'), await world.tikv()];
      await first.put('k', 'old');
      await first.put('k', 'new');
      if (state === 'stopped') await first.frontEnd.close();
      await tikv.admin.unprotectHistory('etcd-tikv-default');
      await collectAll(world, tikv);
      const node = state === 'stopped' ? await world.start('b') : first;
      await world.until(() => world.warnings.some((line) => line.includes('compacting to the current one')));
      await world.clock.sleep(100);
      const watch = await node.watch({ ...everything, startRevision: 2n });
      await world.until(() => watch.responses.length > 1);
      expect(watch.responses[1]).toMatchObject({ canceled: true, compactRevision: 3n });
      expect(await node.get('k')).toBe('new');
    }),
);

test('a gap in the log ends a watch instead of being skipped', () =>
  World.run(async (world) => {
    const [a, tikv] = [await world.start('a'), await world.tikv()];
    for (const value of ['2', '3', '4']) await a.put('k', value);
    await tikv.runTransaction(async (txn) => txn.delete((await txn.scan({ prefix: 'etcd/default/l' }))[1]!.key));
    // The first of these uses a transaction that was opened before the deletion.
    for (const value of ['5', '6']) await a.put('k', value);
    const watch = await (await world.start('b')).watch({ ...everything, startRevision: 2n });
    await world.until(() => watch.ended);
    expect([watch.events, watch.ended?.message]).toEqual([[], expect.stringContaining('has a gap at revision 3')]);
  }));

test('a revision that spans many log rows is read back whole, with previous values', () =>
  World.run(async (world) => {
    const [a, b] = [await world.start('a'), await world.start('b')];
    // Too much to be sent to a follower with its batch.
    const value = 'v'.repeat(5000);
    await a.fill(`k/${'long'.repeat(50)}`, 900, value);
    await b.get('k/');
    const live = await b.watch({ ...under('k/'), prevKv: true });
    const { header } = await a.call(kvMethods.DeleteRange, under('k/'));
    const late = await (
      await world.start('c')
    ).watch({ ...under('k/'), prevKv: true, startRevision: header!.revision });
    for (const watch of [live, late]) {
      await world.until(() => watch.events.length > 0);
      expect(watch.events.filter(({ prevKv }) => text(prevKv?.value) === value)).toHaveLength(900);
    }
  }));

test.each([
  ['ascending', 0],
  ['descending', 2],
] as const)('a paged %s list has exact counts, and scans the keys a fixed number of times', (_, sortOrder) =>
  World.run(async (world) => {
    let scanned = 0;
    const counting: RpcInterceptor = {
      name: 'count pairs',
      async intercept(call, next) {
        const response = await next(call);
        scanned += (response as { pairs?: unknown[] }).pairs?.length ?? 0;
        return response;
      },
    };
    const nodes = [];
    for (const name of ['a', 'b']) {
      nodes.push(await world.start(name, {}, { tikv: { transport: world.network, interceptors: [counting] } }));
    }
    await nodes[0]!.fill('k/', 2000);
    const page = { ...under('k/'), limit: 100n, revision: 21n, sortOrder };
    scanned = 0;
    for (let left = 2000; left > 0; left -= 100) {
      await nodes[0]!.put(`k/${left}`, 'later');
      const { count, kvs, more } = await nodes[(left / 100) % 2]!.call(kvMethods.Range, page);
      expect([count, kvs.length, more]).toEqual([BigInt(left), 100, left > 100]);
      if (sortOrder === 0) page.key = bytes(`${text(kvs.at(-1)!.key)}\0`);
      else page.rangeEnd = kvs.at(-1)!.key;
    }
    // The scans cover the pages themselves and, on each front end, one full count and the keys between its pages.
    expect(scanned).toBeGreaterThan(2000);
    expect(scanned).toBeLessThan(4.1 * 2000);
  }),
);
