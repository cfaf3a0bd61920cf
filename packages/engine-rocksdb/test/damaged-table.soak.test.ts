import { createHash } from 'node:crypto';
import { mkdtemp, readFile, readdir, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DamagedDataError, WriteBatch } from '@tikv-client/engine';
import type { IterateOptions, OrderedEngine } from '@tikv-client/engine';
import { beforeEach, expect, onTestFinished, test } from 'vitest';
import { openRocksDbEngine } from '../src/index.js';
import { needRocksDb } from './need-rocksdb.js';

beforeEach(needRocksDb);

const rowCount = 1000;
const damagedRow = 500;
const key = (row: number): Buffer => Buffer.from(`key-${String(row).padStart(4, '0')}`);
/** Incompressible, so that it can be found in the table file. */
const value = (row: number): Buffer => createHash('shake256', { outputLength: 256 }).update(key(row)).digest();

/** An engine with one flipped byte in the table block that holds `damagedRow`. */
async function damagedEngine(): Promise<OrderedEngine> {
  const path = await mkdtemp(join(tmpdir(), 'damaged-'));
  const intact = await openRocksDbEngine({ path });
  const batch = new WriteBatch();
  for (let row = 0; row < rowCount; row++) batch.put(key(row), value(row));
  await intact.write(batch);
  await intact.reclaim();
  await intact.close();
  for (const name of (await readdir(path)).filter((file) => file.endsWith('.sst'))) {
    const table = await readFile(join(path, name));
    const at = table.indexOf(value(damagedRow));
    if (at >= 0) await writeFile(join(path, name), table.fill(table.readUint8(at) ^ 0xff, at, at + 1));
  }
  const engine = await openRocksDbEngine({ path });
  onTestFinished(async () => {
    await engine.close();
    await rm(path, { recursive: true });
  });
  return engine;
}

async function countRows(engine: OrderedEngine, options: IterateOptions): Promise<number> {
  let rows = 0;
  await engine.iterate(options, () => void rows++);
  return rows;
}

test.each<[string, IterateOptions]>([
  ['a reverse scan that starts in', { end: key(damagedRow), reverse: true }],
  ['a reverse scan that passes', { reverse: true }],
  ['a reverse scan of one row in', { start: key(damagedRow), end: key(damagedRow + 1), reverse: true }],
  ['a forward scan that starts in', { start: key(damagedRow) }],
  ['a forward scan that passes', {}],
])('%s a damaged block rejects', async (_, options) => {
  await expect(countRows(await damagedEngine(), options)).rejects.toThrow(DamagedDataError);
});

test('point reads, counts and size estimates reject for a damaged block', async () => {
  const engine = await damagedEngine();
  await expect(Promise.resolve(engine.get(key(damagedRow)))).rejects.toThrow(DamagedDataError);
  await expect(Promise.resolve(engine.countKeys())).rejects.toThrow(DamagedDataError);
  await expect(Promise.resolve(engine.approximateSize())).rejects.toThrow(DamagedDataError);
});

test('ranges away from a damaged block are still read, empty ones included', async () => {
  const engine = await damagedEngine();
  expect(await countRows(engine, { end: key(100), reverse: true })).toBe(100);
  expect(await countRows(engine, { start: key(rowCount), reverse: true })).toBe(0);
});

test('reclaiming space rejects for a damaged block, and so do later writes', async () => {
  const engine = await damagedEngine();
  await expect(Promise.resolve(engine.reclaim())).rejects.toThrow(DamagedDataError);
  await expect(Promise.resolve(engine.write(new WriteBatch().delete(key(0))))).rejects.toThrow(DamagedDataError);
});

test('a truncated table is damage, and a locked directory is not', async () => {
  const path = await mkdtemp(join(tmpdir(), 'truncated-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const engine = await openRocksDbEngine({ path });
  await expect(openRocksDbEngine({ path })).rejects.not.toBeInstanceOf(DamagedDataError);
  await engine.write(new WriteBatch().put(key(0), value(0)));
  await engine.reclaim();
  await engine.close();
  for (const name of await readdir(path)) if (name.endsWith('.sst')) await truncate(join(path, name), 100);
  await expect(openRocksDbEngine({ path })).rejects.toThrow(DamagedDataError);
});

test('a database that has lost its file CURRENT is refused, and keeps its files', async () => {
  const path = await mkdtemp(join(tmpdir(), 'no-current-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const engine = await openRocksDbEngine({ path });
  await engine.write(new WriteBatch().put(key(0), value(0)));
  await engine.reclaim();
  await engine.close();
  await rm(join(path, 'CURRENT'));
  const files = await readdir(path);
  await expect(openRocksDbEngine({ path })).rejects.toThrow(DamagedDataError);
  expect(await readdir(path)).toEqual(files);
});
