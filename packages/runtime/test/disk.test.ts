import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { MemoryDisk, createSystemDisk, systemClock } from '../src/index.js';
import type { Disk } from '../src/index.js';

const folders: string[] = [];
const disks: [string, () => Promise<Disk>][] = [
  ['memory', async () => new MemoryDisk()],
  ['system', async () => createSystemDisk(await newFolder())],
  ['inline-writing system', async () => createSystemDisk(await newFolder(), { inlineWrites: true })],
];

async function newFolder(): Promise<string> {
  const folder = await mkdtemp(join(tmpdir(), 'disk-'));
  folders.push(folder);
  return folder;
}

afterAll(async () => {
  for (const folder of folders) await rm(folder, { recursive: true, force: true });
});

const bytes = (text: string) => new TextEncoder().encode(text);
const text = (some: Uint8Array) => new TextDecoder().decode(some);

describe.each(disks)('the %s disk', (_name, make) => {
  test.each([{}, { durable: true }, { durable: true, zerosAhead: 16 }])(
    'files are appended to and read at any offset %o',
    async (options) => {
      const disk = await make();
      const file = await disk.open('log', options);
      await file.append(bytes('hello '));
      await file.append(bytes('world'));
      await file.append(new Uint8Array());
      await file.sync();
      expect(await file.size()).toBe(11);
      expect(text(await file.read(6, 5))).toBe('world');
      expect(text(await file.read(6, 500))).toBe('world');
      expect(text(await file.read(11, 5))).toBe('');
      expect(text(await file.read(500, 5))).toBe('');
      await file.close();
      await file.close();
    },
  );

  test('written data is there when the file is reopened', async () => {
    const disk = await make();
    const file = await disk.open('log');
    await file.append(bytes('one'));
    await file.close();
    await expect(file.size()).rejects.toMatchObject({ code: 'EBADF' });
    await expect(file.append(bytes('late'))).rejects.toMatchObject({ code: 'EBADF' });
    const again = await disk.open('log');
    await again.append(bytes('two'));
    expect(text(await again.read(0, 100))).toBe('onetwo');
    await again.close();
  });

  test('preallocated zeros are visible only when a file is reopened without having been closed', async () => {
    const disk = await make();
    const file = await disk.open('log', { durable: true, zerosAhead: 64 });
    let written = '';
    for (const length of [5, 8, 30, 1, 0, 8, 100, 3]) {
      const next = 'abcdefgh'.repeat(13).slice(0, length);
      await file.append(bytes(next));
      written += next;
      expect(await file.size()).toBe(written.length);
      expect(text(await file.read(0, 1_000))).toBe(written);
    }
    const found = disk instanceof MemoryDisk ? disk.crash() : disk;
    const other = await found.open('log');
    expect(text(await other.read(0, 1_000)).replace(/\0+$/, '')).toBe(written);
    expect(await other.size()).toBeGreaterThan(written.length);
    await other.close();
    if (disk instanceof MemoryDisk) return;
    await file.close();
    const again = await disk.open('log', { durable: true, zerosAhead: 64 });
    expect(await again.size()).toBe(written.length);
    await again.append(bytes('on'));
    expect(text(await again.read(0, 1_000))).toBe(`${written}on`);
    await again.close();
  });

  test.each([{}, { durable: true, zerosAhead: 64 }])('a truncated file grows from its new end %o', async (options) => {
    const disk = await make();
    const file = await disk.open('log', options);
    await file.append(bytes('abcdef'));
    await file.truncate(2);
    await file.append(bytes('X'));
    expect(text(await file.read(0, 100))).toBe('abX');
    await file.close();
  });

  test('directories list their names, and files can be renamed over others and removed', async () => {
    const disk = await make();
    await disk.makeFolder('a/b');
    await disk.makeFolder('a/b');
    for (const name of ['a/b/2', 'a/b/1', 'a/3']) {
      const file = await disk.open(name);
      await file.append(bytes(name));
      await file.close();
    }
    expect([await disk.list(''), await disk.list('a'), await disk.list('a/b')]).toEqual([
      ['a'],
      ['3', 'b'],
      ['1', '2'],
    ]);
    await disk.rename('a/3', 'a/b/1');
    await disk.syncFolder('a/b');
    expect([await disk.list('a'), await disk.list('a/b')]).toEqual([['b'], ['1', '2']]);
    const moved = await disk.open('a/b/1');
    expect(text(await moved.read(0, 100))).toBe('a/3');
    await moved.close();
    await disk.remove('a/b/1');
    await disk.remove('a/b/1');
    await disk.remove('no/where');
    expect(await disk.list('a/b')).toEqual(['2']);
    await disk.remove('a');
    expect(await disk.list('')).toEqual([]);
  });

  test('a missing path is reported as such', async () => {
    const disk = await make();
    await expect(disk.list('none')).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(disk.open('none/file')).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(disk.rename('none', 'other')).rejects.toMatchObject({ code: 'ENOENT' });
    await expect(disk.syncFolder('none')).rejects.toMatchObject({ code: 'ENOENT' });
    await disk.makeFolder('folder');
    await expect(disk.open('folder')).rejects.toMatchObject({ code: 'EISDIR' });
  });

  test('one owner at a time has the lock', async () => {
    const disk = await make();
    const lock = await disk.lock();
    await expect(disk.lock()).rejects.toMatchObject({ code: 'ELOCKED' });
    expect(await disk.list('')).toEqual([]);
    await lock.release();
    await lock.release();
    for (let round = 0; round < 10; round += 1) {
      const asked = await Promise.allSettled([disk.lock(), disk.lock(), disk.lock()]);
      expect(asked.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected', 'rejected']);
      for (const each of asked) if (each.status === 'fulfilled') await each.value.release();
    }
  });

  test.each(['..', '../x', 'a/../b', '/etc', 'a//b', './a', 'a\\b', 'a\0'])('the path %j is rejected', async (path) => {
    const disk = await make();
    await expect(disk.open(path)).rejects.toThrow(RangeError);
    await expect(disk.remove(path)).rejects.toThrow(RangeError);
  });
});

test('continuous appends do not starve the event loop', async () => {
  const file = await (await disks[2]![1]()).open('log', { durable: true, zerosAhead: 1 << 20 });
  let [appends, mostInOneTurn] = [0, 0];
  let left = 200;
  const turn = (): void => {
    appends = 0;
    if (left > 0) systemClock.nextTurn(turn);
  };
  turn();
  for (; left > 0; left -= 1) {
    await file.append(bytes('entry'));
    mostInOneTurn = Math.max(mostInOneTurn, (appends += 1));
  }
  await file.close();
  expect(mostInOneTurn).toBeLessThanOrEqual(9);
});
