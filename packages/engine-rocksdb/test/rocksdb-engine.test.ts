import { WriteBatch } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { engineCompliance } from '@tikv-client/engine/compliance';
import { createHash } from 'node:crypto';
import { readdirSync, realpathSync, statSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { openRocksDbEngine } from '../src/open-rocksdb-engine.js';
import { RocksDbMachines } from './power-failure.js';
import { needRocksDb } from './need-rocksdb.js';

const machines = new RocksDbMachines();
beforeEach(needRocksDb);
afterEach(() => machines.removeAll());

const bytes = (text: string): Uint8Array => Buffer.from(text);
const put = (key: string, value = '', family?: string): WriteBatch =>
  new WriteBatch().put(bytes(key), bytes(value), family);

async function keysOf(engine: OrderedEngine, family?: string): Promise<string> {
  const keys: string[] = [];
  await engine.iterate({ family }, (key) => void keys.push(Buffer.from(key).toString()));
  return keys.join(' ');
}

engineCompliance('RocksDB', { describe, test }, () => machines.open({ families: ['default', 'other'] }), {
  powerFailure: machines.powerFailure,
});

describe('the RocksDB engine', () => {
  test('syncs the parent of its folder, and of each folder that it creates', async () => {
    const other = await machines.open();
    await other.close();
    const root = realpathSync.native(machines.folderOf(other));
    for (const expected of [['a', ''], ['a']]) {
      const synced: string[] = [];
      const openToSync = async (path: string) => ({
        datasync: async () => void synced.push(relative(root, path)),
        close: () => Promise.resolve(),
      });
      await (await openRocksDbEngine({ path: join(root, 'a', 'b') }, { openToSync })).close();
      expect(synced).toEqual(expected);
    }
  });

  test('keeps its data and families when reopened, in any family order', async () => {
    const first = await machines.open({ families: ['b', 'a'] });
    await first.write(put('1', '', 'a'));
    await first.write(put('2', '', 'b'));
    await first.close();
    const again = await machines.openAgain(first, { families: ['a', 'c', 'b'] });
    await again.write(put('3', '', 'c'));
    expect([await keysOf(again, 'a'), await keysOf(again, 'b'), await keysOf(again, 'c')]).toEqual(['1', '2', '3']);
    await again.close();
  });

  test('keeps writes from before a WAL switch, even if they are not in a table yet', async () => {
    // Small enough to produce several WAL files.
    const engine = await machines.open({ writeBufferBytes: 64 * 1024 });
    const value = 'x'.repeat(20_000);
    const expected: string[] = [];
    for (let number = 10; number < 40; number += 1) {
      await engine.write(put(String(number), value), { durable: number % 7 === 0 });
      expected.push(String(number));
    }
    await engine.flush();
    const left = await machines.powerFailure(engine);
    expect(await keysOf(left)).toBe(expected.join(' '));
    await left.close();
    await engine.close();
  });

  test('applies writes in call order, whether or not they are awaited', async () => {
    const engine = await machines.open();
    const writes = Array.from({ length: 200 }, (_, number) => engine.write(put('key', String(number))));
    await Promise.all([...writes, engine.flush()]);
    expect(Buffer.from((await engine.get(bytes('key')))!).toString()).toBe('199');
    await engine.close();
  });

  test('does not start a compaction that the disk lacks space for, and keeps working (etcd-io/etcd#18810)', async () => {
    const engine = await machines.open();
    await engine.write(put('key', 'x'.repeat(100_000)));
    machines.freeBytes = 90_000;
    await expect(engine.reclaim()).rejects.toMatchObject({ code: 'ENOSPC' });
    await engine.write(put('next'));
    expect(await keysOf(engine)).toBe('key next');
    machines.freeBytes = Infinity;
    await engine.reclaim();
    await engine.close();
  });

  test('returns the right values to each of many concurrent readers', async () => {
    const engine = await machines.open();
    const batch = new WriteBatch();
    for (let number = 0; number < 300; number += 1) batch.put(bytes(`k${number}`), bytes(String(number)));
    await engine.write(batch);
    const read = async (number: number): Promise<string> => {
      const wanted = [`k${number}`, 'none', `k${299 - number}`].slice(0, number % 4);
      const values = await engine.getMany(wanted.map(bytes));
      return values.map((value) => (value === undefined ? '-' : Buffer.from(value).toString())).join();
    };
    const found = await Promise.all(Array.from({ length: 300 }, (_, number) => read(number)));
    const expected = Array.from({ length: 300 }, (_, number) =>
      [String(number), '-', String(299 - number)].slice(0, number % 4).join(),
    );
    expect(found).toEqual(expected);
    await engine.close();
  });

  test('reads ranges of many pages in both directions, from one consistent state', async () => {
    const engine = await machines.open();
    const batch = new WriteBatch();
    for (let number = 1_000; number < 3_000; number += 1) batch.put(bytes(String(number)), bytes('x'.repeat(number)));
    await engine.write(batch);
    const rows: number[] = [];
    const reading = engine.iterate({ reverse: true }, (key, value) => {
      rows.push(Number(Buffer.from(key).toString()));
      expect(value).toHaveLength(rows.at(-1)!);
    });
    await engine.write(new WriteBatch().deleteRange(bytes(''), bytes('')));
    await reading;
    expect(rows).toEqual(Array.from({ length: 2_000 }, (_, at) => 2_999 - at));
    expect(await engine.countKeys()).toBe(0);
    await engine.close();
  });

  test('locks its directory against other engines', async () => {
    const engine = await machines.open();
    await expect(machines.openAgain(engine)).rejects.toThrow('lock');
    await engine.close();
  });

  test('locks its directory under every path that leads to it', async () => {
    const engine = await machines.open();
    const folder = machines.folderOf(engine);
    symlinkSync(folder, join(folder, 'link'), 'junction');
    for (const path of [`${folder}/.`, relative('.', folder), join(folder, 'link')]) {
      await expect(openRocksDbEngine({ path })).rejects.toThrow('lock');
    }
    await engine.write(put('key'), { durable: true });
    await engine.close();
    const again = await machines.openAgain(engine);
    expect(await keysOf(again)).toBe('key');
    await again.close();
  });

  test('reclaims overwritten values that a snapshot kept during an earlier reclaim', async () => {
    const engine = await machines.open();
    const folder = machines.folderOf(engine);
    const incompressible = createHash('shake128', { outputLength: 1_000_000 }).digest();
    const overwrite = async (): Promise<void> => engine.write(new WriteBatch().put(bytes('key'), incompressible));
    const tableMegabytes = (): number => {
      const tables = readdirSync(folder).filter((name) => name.endsWith('.sst'));
      const sizes = tables.map((name) => statSync(join(folder, name), { throwIfNoEntry: false })?.size ?? 0);
      return Math.round(sizes.reduce((sum, size) => sum + size, 0) / 1_000_000);
    };
    await overwrite();
    const snapshot = engine.snapshot();
    await overwrite();
    await engine.reclaim();
    expect(tableMegabytes()).toBeGreaterThanOrEqual(2);
    snapshot.close();
    await engine.reclaim();
    await engine.close();
    expect(tableMegabytes()).toBe(1);
  });
});
