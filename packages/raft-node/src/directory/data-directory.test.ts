import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { Ledger } from '../../test/ledger.js';
import { openLog } from '../../test/open-log.js';
import { bootstrapMember } from '../startup/bootstrap-member.js';
import { openDataDirectory } from './data-directory.js';

const identity = { clusterId: 2n ** 63n, memberId: 5n, introducedBy: [], origin: { digest: '0a', founders: [5n] } };
const members = [{ id: 5n, name: 'one', peerUrls: ['http://a:1'], clientUrls: [], isLearner: false }];
const depsOf = (disk: MemoryDisk) => ({ disk, random: new SeededRandom(1), logger: silentLogger });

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

async function begin(disk: MemoryDisk, kind: 'bootstrap' | 'join' | 'restore'): Promise<void> {
  const directory = await openDataDirectory(disk);
  const { chunks } = new Ledger().snapshot();
  if (directory.identity === undefined)
    await bootstrapMember({ kind, identity, members, chunks }, directory, depsOf(disk));
  await directory.release();
}

test.for(['bootstrap', 'join', 'restore'] as const)('a %s recovers from power failures at any step', async (kind) => {
  for (let diesAt = 1, isDone = false; !isDone; diesAt += 1) {
    for (let seed = 0; seed < 4; seed += 1) {
      let step = 0;
      let disk = new MemoryDisk({
        before() {
          if (++step > diesAt) throw new Error('no power');
        },
      });
      // The second failure can interrupt the cleanup after the first.
      for (const head of [0, seed * 4]) {
        step = head;
        await begin(disk, kind).catch(() => expect(step).toBeGreaterThan(diesAt));
        if (head === 0 && seed > 0) isDone = step <= diesAt;
        disk = disk.crash(new SeededRandom(seed + diesAt));
      }
      step = -Infinity;
      await begin(disk, kind);
      expect((await openLog(depsOf(disk))).recovered.hardState.commit).toBe(kind === 'join' ? 0n : 1n);
      expect(await disk.list('snapshots')).toHaveLength(kind === 'restore' ? 1 : 0);
    }
  }
});

test('a log with a single vote is kept if the identity file is missing', async () => {
  const disk = new MemoryDisk();
  await begin(disk, 'bootstrap');
  const { log } = await openLog(depsOf(disk));
  await log.append([{ entries: [], hardState: { term: 2n, vote: 5n, commit: 1n } }]);
  await disk.remove('member.json');
  await expect(openDataDirectory(disk)).rejects.toThrow('member.json is missing, but log/ holds');
  expect(await disk.list('log')).toHaveLength(1);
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
