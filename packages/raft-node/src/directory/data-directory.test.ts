import { MemoryDisk, SeededRandom } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { openDataDirectory } from './data-directory.js';

const identity = { clusterId: 2n ** 63n, memberId: 5n, introducedBy: [] };

async function write(disk: MemoryDisk, path: string, text: string): Promise<void> {
  const file = await disk.open(path);
  await file.append(Buffer.from(text));
  await file.sync();
  await file.close();
}

test('a directory is held by one, and tells the next whose data it has', async () => {
  const disk = new MemoryDisk();
  const first = await openDataDirectory(disk);
  expect(first.identity).toBeUndefined();
  await expect(openDataDirectory(disk)).rejects.toMatchObject({ name: 'StorageError', code: 'in-use' });
  await first.commit(identity);
  await first.release();
  expect((await openDataDirectory(disk)).identity).toEqual(identity);
});

test('what was begun and never finished is cleared away', async () => {
  const disk = new MemoryDisk();
  await disk.makeFolder('log');
  await write(disk, 'log/something', 'x');
  await openDataDirectory(disk);
  expect(await disk.list('')).not.toContain('log');
});

test.each([
  ['{"format":9}', 'newer-format', 'format 9 of a later version'],
  ['{"form', 'corrupt', 'member.json cannot be read'],
  ['{"format":1,"clusterId":"1","memberIe":"2","introducedBy":[],"brc":7}', 'corrupt', 'member.json cannot be read'],
])('%s is refused as %s', async (text, code, message) => {
  const disk = new MemoryDisk();
  await write(disk, 'member.json', text);
  await expect(openDataDirectory(disk)).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message) as string,
  });
  // And let go of.
  await expect(openDataDirectory(disk)).rejects.toMatchObject({ code });
});

test('whatever bit of it turns over, a directory is refused or tells the same as before', async () => {
  let refused = 0;
  for (let seed = 0; seed < 200; seed += 1) {
    const disk = new MemoryDisk();
    const directory = await openDataDirectory(disk);
    await directory.commit(identity);
    await directory.release();
    disk.rot(new SeededRandom(seed));
    try {
      expect((await openDataDirectory(disk)).identity).toEqual(identity);
    } catch (error) {
      expect(error).toMatchObject({ name: 'StorageError', code: 'corrupt' });
      refused += 1;
    }
  }
  expect(refused).toBeGreaterThan(150);
});

test("a directory of etcd's own is refused and left alone", async () => {
  const disk = new MemoryDisk();
  await disk.makeFolder('member/wal');
  await expect(openDataDirectory(disk)).rejects.toMatchObject({ code: 'foreign' });
  expect(await disk.list('')).toContain('member');
});
