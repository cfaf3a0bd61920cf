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

test('a directory is locked by one process, and keeps its identity for the next', async () => {
  const disk = new MemoryDisk();
  const first = await openDataDirectory(disk);
  expect(first.identity).toBeUndefined();
  await expect(openDataDirectory(disk)).rejects.toMatchObject({ name: 'StorageError', code: 'in-use' });
  await first.commit(identity);
  await first.release();
  expect((await openDataDirectory(disk)).identity).toEqual(identity);
});

test('an interrupted bootstrap is discarded', async () => {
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
])('%s is rejected as %s', async (text, code, message) => {
  const disk = new MemoryDisk();
  await write(disk, 'member.json', text);
  await expect(openDataDirectory(disk)).rejects.toMatchObject({
    code,
    message: expect.stringContaining(message) as string,
  });
  // The lock was released.
  await expect(openDataDirectory(disk)).rejects.toMatchObject({ code });
});

test('after any bit flip, a directory is rejected or has the same identity', async () => {
  let rejected = 0;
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
      rejected += 1;
    }
  }
  expect(rejected).toBeGreaterThan(150);
});

test("etcd's data directory is rejected and left unchanged", async () => {
  const disk = new MemoryDisk();
  await disk.makeFolder('member/wal');
  await expect(openDataDirectory(disk)).rejects.toMatchObject({ code: 'foreign' });
  expect(await disk.list('')).toContain('member');
});
