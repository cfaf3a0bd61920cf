import { kvMethods } from '@tikv-client/etcd-proto';
import { expect, test } from 'vitest';
import { bytes, measureReads, text, under, World } from './world.js';

test('watchers that resume one after the other read the log once, also for their previous values', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    const keys = Array.from({ length: 20 }, (_, at) => `k${at}`);
    for (const round of '0123') await Promise.all(keys.map((key) => a.put(key, `${round} ${key}`.padEnd(1000))));
    const reads = measureReads();
    const b = await world.start('b', {}, reads.deps);
    reads.bytes = 0;
    for (const key of keys) {
      const watch = await b.watch({ key: bytes(key), startRevision: 22n, prevKv: true });
      await world.until(() => watch.events.length === 3);
      const previous = watch.events.map(({ prevKv }) => text(prevKv?.value)?.trim());
      expect(previous).toEqual([`0 ${key}`, `1 ${key}`, `2 ${key}`]);
    }
    // The history has 80 KB.
    expect(reads.bytes).toBeLessThan(160_000);
  }));

test('a page of the log that was read before a compaction still gives previous values after it', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    for (const [at, key] of ['k', 'x', 'x', 'x', 'k'].entries()) await a.put(key, String(at));
    const b = await world.start('b');
    const first = await b.watch({ key: bytes('x'), startRevision: 3n, prevKv: true });
    await world.until(() => first.events.length === 3);
    await b.call(kvMethods.Compact, { revision: 5n });
    await world.clock.sleep(1000);
    const { admin, pd } = await world.tikv();
    await admin.collectGarbage(await pd.getTimestamp());
    await admin.compact();
    const second = await b.watch({ key: bytes('k'), startRevision: 5n, prevKv: true });
    await world.until(() => second.events.length === 1);
    expect(text(second.events[0]!.prevKv?.value)).toBe('0');
  }));

test('large values after small ones come in bounded pages, and a read of an old revision does not fetch them', () =>
  World.run(async (world) => {
    const a = await world.start('a');
    for (let at = 0; at < 20; at += 1) await a.put(`p/a${at}`, 'v');
    await a.fill('p/b', 600);
    await a.fill('p/c', 400, 'v'.repeat(10_000));
    const reads = measureReads();
    const b = await world.start('b', {}, reads.deps);
    expect((await b.call(kvMethods.Range, { ...under('p/'), keysOnly: true })).count).toBe(1020n);
    expect(reads.largestScanBytes).toBeLessThan(1_100_000);

    reads.bytes = 0;
    expect(await b.get('p/b000000', 27n)).toBe('v');
    expect(reads.bytes).toBeLessThan(150_000);
    const watch = await b.watch({ ...under('p/'), startRevision: 2n });
    await world.until(() => watch.events.length === 1020);
    expect(reads.bytes).toBeLessThan(8_000_000);
  }));
