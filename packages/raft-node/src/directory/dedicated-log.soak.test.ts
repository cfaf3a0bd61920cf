import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { describe, expect, test } from 'vitest';
import { bootstrapMember } from '../startup/bootstrap-member.js';
import { openDataDirectory } from './data-directory.js';
import type { DataDirectory } from './data-directory.js';
import { openLog as openRaftLog } from '../../test/open-log.js';

const identity = { clusterId: 2n ** 63n, memberId: 5n, introducedBy: [] };
const members = [{ id: 5n, name: 'one', peerUrls: ['http://a:1'], clientUrls: [], isLearner: false }];

interface Disks {
  readonly data: MemoryDisk;
  readonly log: MemoryDisk;
}

const depsOf = (disk: MemoryDisk) => ({ disk, random: new SeededRandom(1), logger: silentLogger });

async function begin(disks: Disks, whose = identity): Promise<void> {
  const directory = await openDataDirectory(disks.data, disks.log);
  await bootstrapMember({ kind: 'bootstrap', identity: whose, members }, directory, depsOf(disks.data));
  await directory.release();
}

function openLog(directory: DataDirectory, disk: MemoryDisk) {
  return openRaftLog({ ...depsOf(disk), disk: directory.logDisk });
}

/** Moves the files of a log to another disk, as `mv` does. */
async function moveLog(from: MemoryDisk, to: MemoryDisk): Promise<void> {
  await to.makeFolder('log');
  for (const name of await from.list('log')) {
    const [source, target] = await Promise.all([from.open(`log/${name}`), to.open(`log/${name}`)]);
    await target.append(await source.read(0, await source.size()));
  }
  await from.remove('log');
}

describe('a log on a separate disk', () => {
  test('after a power failure at any step, a member bootstraps again or has all acknowledged writes', async () => {
    const seen = { fresh: 0, begun: 0, confirmed: 0 };
    for (let diesAt = 1; diesAt <= 80; diesAt += 1) {
      for (let seed = 0; seed < 10; seed += 1) {
        let step = 0;
        const before = (): void => {
          if (++step > diesAt) throw Object.assign(new Error('no power'), { code: 'EIO' });
        };
        const disks = { data: new MemoryDisk({ before }), log: new MemoryDisk({ before }) };
        let confirmed = 0n;
        try {
          await begin(disks);
          const directory = await openDataDirectory(disks.data, disks.log);
          const { log } = await openLog(directory, disks.data);
          for (let index = 2n; index < 5n; index += 1n) {
            await log.append([{ entries: [{ type: 0, term: 1n, index, data: Uint8Array.of(1) }] }]);
            confirmed = index;
          }
        } catch {
          expect(step).toBeGreaterThan(diesAt);
        }
        step = -Infinity;
        const random = new SeededRandom(seed);
        const after = { data: disks.data.crash(random), log: disks.log.crash(random) };
        const directory = await openDataDirectory(after.data, after.log);
        if (directory.identity === undefined) {
          expect(confirmed).toBe(0n);
          await directory.release();
          await begin(after);
          seen.fresh += 1;
          continue;
        }
        const { recovered } = await openLog(directory, after.data);
        expect(recovered.entries.length).toBeGreaterThanOrEqual(Math.max(Number(confirmed), members.length));
        seen[confirmed > 0n ? 'confirmed' : 'begun'] += 1;
      }
    }
    expect(Math.min(...Object.values(seen))).toBeGreaterThan(10);
  });

  test('its folder name is synced before the data directory is committed, so it needs no ordering by the file system', async () => {
    const steps: string[] = [];
    const diskOf = (disk: string) =>
      new MemoryDisk({ before: (step, path) => void steps.push(`${disk}: ${step} ${path}`.trimEnd()) });
    await begin({ data: diskOf('data'), log: diskOf('log') });
    const decisive = ['log: syncFolder', 'data: rename member.json.unfinished', 'log: remove log/beginning'];
    expect(steps.filter((step) => decisive.includes(step))).toEqual(decisive);
  });

  test('a member does not start if its log is missing or belongs to another member', async () => {
    const [one, two] = [0, 1].map(() => ({ data: new MemoryDisk(), log: new MemoryDisk() })) as [Disks, Disks];
    await begin(one);
    await begin(two, { ...identity, memberId: 6n });
    const missing = await openDataDirectory(one.data, new MemoryDisk());
    await expect(openLog(missing, one.data)).rejects.toThrow('there is no log/');
    await missing.release();
    const without = await openDataDirectory(one.data);
    await expect(openLog(without, one.data)).rejects.toThrow('there is no log/');
    await without.release();
    await expect(openDataDirectory(one.data, two.log)).rejects.toThrow('the log of another member');
    // A rejected start holds no lock and loses no data.
    const directory = await openDataDirectory(one.data, one.log);
    expect((await openLog(directory, one.data)).recovered.entries).toHaveLength(1);
  });

  test.for([
    ['member', { ...identity, memberId: 6n }],
    ['cluster', { ...identity, clusterId: 6n }],
  ] as const)('the data directory of another %s is rejected and left unchanged', async ([, whose]) => {
    const [data, other] = [new MemoryDisk(), new MemoryDisk()];
    await begin({ data, log: new MemoryDisk() });
    const directory = await openDataDirectory(other);
    await bootstrapMember({ kind: 'bootstrap', identity: whose, members }, directory, depsOf(other));
    await directory.release();
    await expect(openDataDirectory(data, other)).rejects.toThrow('the log of another member');
    expect(await other.list('log')).not.toContain('member.json');
  });

  test('it survives a missing data directory, and is locked by one process', async () => {
    const disks = { data: new MemoryDisk(), log: new MemoryDisk() };
    await begin(disks);
    await expect(openDataDirectory(new MemoryDisk(), disks.log)).rejects.toMatchObject({ code: 'foreign' });
    const directory = await openDataDirectory(disks.data, disks.log);
    await expect(openDataDirectory(new MemoryDisk(), disks.log)).rejects.toMatchObject({ code: 'in-use' });
    expect((await openLog(directory, disks.data)).recovered.entries).toHaveLength(1);
  });

  test('it can be moved from the data directory to the separate disk, and back', async () => {
    const disks = { data: new MemoryDisk(), log: new MemoryDisk() };
    const first = await openDataDirectory(disks.data);
    await bootstrapMember({ kind: 'bootstrap', identity, members }, first, depsOf(disks.data));
    await first.release();
    await expect(openDataDirectory(disks.data, disks.log)).rejects.toThrow('move log/ from there');
    await moveLog(disks.data, disks.log);
    const moved = await openDataDirectory(disks.data, disks.log);
    expect((await openLog(moved, disks.data)).recovered.entries).toHaveLength(1);
    await moved.release();
    await moveLog(disks.log, disks.data);
    const back = await openDataDirectory(disks.data);
    expect((await openLog(back, disks.data)).recovered.entries).toHaveLength(1);
  });

  test("etcd's WAL directory is rejected and left unchanged", async () => {
    const log = new MemoryDisk();
    await log.open('0000000000000000-0000000000000000.wal');
    await expect(openDataDirectory(new MemoryDisk(), log)).rejects.toMatchObject({ code: 'foreign' });
    expect(await log.list('')).toHaveLength(1);
  });
});
