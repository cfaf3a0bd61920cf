import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Disk } from '../disk.js';
import { MemoryDisk } from './memory-disk.js';
import { SeededRandom } from './seeded-random.js';

const bytes = (text: string) => new TextEncoder().encode(text);

async function contents(disk: Disk, path: string): Promise<string> {
  const file = await disk.open(path);
  return new TextDecoder().decode(await file.read(0, 1000));
}

/** Returns all distinct outcomes of crashes, sorted. */
async function outcomes(write: (disk: MemoryDisk) => Promise<void>, look: (disk: MemoryDisk) => Promise<string>) {
  const seen = new Set<string>();
  for (let seed = 0; seed < 200; seed += 1) {
    const disk = new MemoryDisk();
    await write(disk);
    seen.add(await look(disk.crash(new SeededRandom(seed))));
  }
  return [...seen].sort();
}

describe('a crash of the memory disk', () => {
  test('loses, keeps or tears unsynced appends, and keeps all earlier data', async () => {
    const write = async (disk: MemoryDisk) => {
      const file = await disk.open('log');
      await disk.syncFolder('');
      await file.append(bytes('ab'));
      await file.sync();
      await file.append(bytes('cd'));
    };
    expect(await outcomes(write, (disk) => contents(disk, 'log'))).toEqual(['ab', 'ab\0\0', 'abc', 'abc\0', 'abcd']);
  });

  test('keeps appends to a durable file', async () => {
    const write = async (disk: MemoryDisk): Promise<void> => {
      const file = await disk.open('log', { durable: true });
      await disk.syncFolder('');
      await file.append(bytes('abcd'));
    };
    expect(await outcomes(write, (disk) => contents(disk, 'log'))).toEqual(['abcd']);
  });

  test('may undo an unsynced truncation', async () => {
    const write = async (disk: MemoryDisk) => {
      const file = await disk.open('log');
      await disk.syncFolder('');
      await file.append(bytes('abcd'));
      await file.sync();
      await file.truncate(3);
      await file.truncate(1);
      await file.append(bytes('X'));
    };
    expect(await outcomes(write, (disk) => contents(disk, 'log'))).toEqual(['a', 'a\0', 'aX', 'abcd']);
  });

  test('may undo unsynced directory changes, latest first, and a rename atomically', async () => {
    const write = async (disk: MemoryDisk) => {
      for (const name of ['old', 'new']) {
        const file = await disk.open(name);
        await file.append(bytes(name));
        await file.sync();
      }
      await disk.syncFolder('');
      await disk.rename('new', 'old');
      await disk.open('later');
    };
    const look = async (disk: MemoryDisk) => `${(await disk.list('')).join()} ${await contents(disk, 'old')}`;
    expect(await outcomes(write, look)).toEqual(['later,old new', 'new,old old', 'old new']);
  });

  test('keeps all written data if only the process crashes', async () => {
    const disk = new MemoryDisk();
    await (await disk.open('log')).append(bytes('abc'));
    expect(await contents(disk.crash(), 'log')).toBe('abc');
  });

  test('disables the old disk: its files fail, its lock is released, and later operations have no effect', async () => {
    const disk = new MemoryDisk();
    await disk.lock();
    const file = await disk.open('log');
    const late = file.append(bytes('late'));
    const next = disk.crash();
    await expect(late).rejects.toMatchObject({ code: 'EIO' });
    await expect(file.append(bytes('x'))).rejects.toMatchObject({ code: 'EIO' });
    await expect(disk.open('log')).rejects.toMatchObject({ code: 'EIO' });
    await (await next.lock()).release();
    expect(await contents(next, 'log')).toBe('');
  });

  test('after any operations, the file begins with its last synced contents', async () => {
    const step = fc.oneof(
      fc.uint8Array({ minLength: 1, maxLength: 20 }).map((appended) => ({ appended })),
      fc.constant('sync' as const),
    );
    await fc.assert(
      fc.asyncProperty(fc.array(step, { maxLength: 20 }), fc.nat(), async (steps, seed) => {
        const disk = new MemoryDisk();
        const file = await disk.open('log');
        await disk.syncFolder('');
        let synced = 0;
        for (const each of steps) {
          if (each === 'sync') {
            await file.sync();
            synced = await file.size();
          } else await file.append(each.appended);
        }
        const written = await file.read(0, 1000);
        const found = await (await disk.crash(new SeededRandom(seed)).open('log')).read(0, 1000);
        expect(found.subarray(0, synced)).toEqual(written.subarray(0, synced));
        expect(found.length).toBeLessThanOrEqual(written.length);
      }),
      { seed: 1, numRuns: 100 },
    );
  });
});

describe('faults of the memory disk', () => {
  test('an operation fails as the hook specifies, and a failed append leaves half of its data', async () => {
    let full = false;
    const disk = new MemoryDisk({
      before: (step) => {
        if (full && step === 'append') throw Object.assign(new Error('no space left'), { code: 'ENOSPC' });
      },
    });
    const file = await disk.open('log');
    full = true;
    await expect(file.append(bytes('abcd'))).rejects.toMatchObject({ code: 'ENOSPC' });
    expect(await contents(disk, 'log')).toBe('ab');
  });

  test('rot flips one bit of one file', async () => {
    const disk = new MemoryDisk();
    expect(disk.rot(new SeededRandom(1))).toBeUndefined();
    const texts = { 'a/one': 'abcd', two: 'efgh' };
    await disk.makeFolder('a');
    for (const [path, text] of Object.entries(texts)) await (await disk.open(path)).append(bytes(text));
    const { path, offset } = disk.rot(new SeededRandom(1))!;
    const now = { 'a/one': await contents(disk, 'a/one'), two: await contents(disk, 'two') };
    const changed = Object.entries(texts).filter(([name, text]) => now[name as keyof typeof now] !== text);
    expect(changed.map(([name]) => name)).toEqual([path]);
    const [before, after] = [bytes(changed[0]![1]), await (await disk.open(path)).read(0, 4)];
    const bits = Array.from(before, (byte, at) => (byte ^ after[at]!).toString(2).replaceAll('0', '').length);
    expect(bits).toEqual(Array.from(before, (_, at) => (at === offset ? 1 : 0)));
  });

  test('a later sync does not repair a failed one', async () => {
    const found = new Set<string>();
    for (let seed = 0; seed < 50; seed += 1) {
      let broken = false;
      const disk = new MemoryDisk({
        before: (step) => {
          if (broken && step === 'sync') throw new Error('bad sector');
        },
      });
      const file = await disk.open('log');
      await disk.syncFolder('');
      await file.append(bytes('abcd'));
      broken = true;
      await expect(file.sync()).rejects.toThrow('bad sector');
      broken = false;
      await file.sync();
      found.add(await contents(disk.crash(new SeededRandom(seed)), 'log'));
    }
    expect(found).toContain('');
  });
});
