// @module-tag slow
import { kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import { describe, expect, test } from 'vitest';
import { bytes, World } from './world.js';

const noSpace = 'etcdserver: mvcc: database space exceeded';

function fill({ cluster }: World, usage: 'normal' | 'almostFull' | 'alreadyFull'): void {
  for (const { id } of cluster.stores) cluster.setStoreDisk(id, usage);
}

describe.each([
  ['one region', []],
  ['several regions', ['etcd/default/k', 'etcd/default/l']],
])('a store of %s', (_, splits) => {
  async function start(world: World) {
    const tikv = await world.tikv();
    await tikv.admin.splitRegions(splits);
    const [a, b] = [await world.start('a'), await world.start('b')];
    for (const key of ['kept', 'old']) await b.put(key, 'v');
    return { a, b, tikv, term: a.frontEnd.status.term };
  }

  test(
    'on almost full disks rejects new data, and still reads, deletes, compacts and expires leases',
    { tags: splits.length === 0 ? ['quick'] : [] },
    () =>
      World.run(async (world) => {
        const { a, b, term, tikv } = await start(world);
        await b.put('leased', 'v', (await b.call(leaseMethods.LeaseGrant, { TTL: 5n })).ID);
        fill(world, 'almostFull');
        const [{ deleted, header }] = await Promise.all([
          b.call(kvMethods.DeleteRange, { key: bytes('old') }),
          expect(b.put('new', 'v')).rejects.toThrow(noSpace),
          expect(b.fill('new/', 1)).rejects.toThrow(noSpace),
          expect(a.call(leaseMethods.LeaseGrant, { TTL: 5n })).rejects.toThrow(noSpace),
        ]);
        expect(deleted).toBe(1n);
        await b.call(kvMethods.Compact, { revision: header!.revision });
        for (let round = 0; round < 10; round += 1) {
          await world.clock.sleep(4000);
          const startedAt = world.clock.monotonic();
          await expect(b.put('new', 'v')).rejects.toThrow(noSpace);
          expect(world.clock.monotonic() - startedAt).toBeLessThan(200);
        }
        expect([await b.get('kept'), await b.get('leased'), await b.get('new')]).toEqual(['v', undefined, undefined]);
        // The log is trimmed to the two deletions.
        expect(await (await tikv.snapshot()).scan({ prefix: 'etcd/default/l' }, { limit: 10 })).toHaveLength(2);
        expect(world.warnings).toEqual([expect.stringContaining('a: TiKV is out of disk space; rejecting puts')]);
        fill(world, 'normal');
        await world.clock.sleep(1000);
        await b.put('new', 'v');
        expect(b.frontEnd.status.term).toBe(term);
      }),
  );

  test('on almost full disks gets a new sequencer and new front ends', () =>
    World.run(async (world) => {
      const { a } = await start(world);
      fill(world, 'almostFull');
      await a.frontEnd.kill();
      const c = await world.start('c');
      const request = { $case: 'requestDeleteRange', requestDeleteRange: { key: bytes('old') } } as const;
      await c.call(kvMethods.Txn, { success: [{ request }] });
      expect([await c.get('kept'), await c.get('old')]).toEqual(['v', undefined]);
    }));

  test('on already full disks rejects all writes, and keeps its sequencer and its reads', () =>
    World.run(async (world) => {
      const { b, term } = await start(world);
      await world.clock.sleep(100);
      fill(world, 'alreadyFull');
      await expect(b.put('new', 'v')).rejects.toThrow(noSpace);
      await world.clock.sleep(40_000);
      await expect(b.call(kvMethods.DeleteRange, { key: bytes('old') })).rejects.toThrow(noSpace);
      expect(await b.get('old')).toBe('v');
      fill(world, 'normal');
      await world.clock.sleep(1000);
      await b.put('new', 'v');
      expect(b.frontEnd.status.term).toBe(term);
    }));

  test.each(['almostFull', 'alreadyFull'] as const)('rejects nothing if one TiKV store at a time is %s', (usage) =>
    World.run(async (world) => {
      const { b } = await start(world);
      for (const { id } of world.cluster.stores) {
        world.cluster.setStoreDisk(id, usage);
        await b.put('new', String(id));
        fill(world, 'normal');
        await world.clock.sleep(3000);
      }
      expect(world.warnings).toEqual([]);
    }),
  );
});
