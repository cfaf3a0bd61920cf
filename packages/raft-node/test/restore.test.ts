import { MemoryDisk, SeededRandom, silentLogger } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { restoreMember } from '../src/startup/restore-member.js';
import { LedgerCluster } from './ledger-cluster.js';
import { Ledger } from './ledger.js';

async function restore(disk: MemoryDisk): Promise<void> {
  const backup = new Ledger();
  backup.lines = ['saved'];
  const members = [{ name: 'm1', peerUrls: ['http://m1:2380'] }];
  const deps = { disk, random: new SeededRandom(1), logger: silentLogger };
  await restoreMember({ name: 'm1', members, state: 'new', token: '' }, backup.snapshot(), deps);
}

/** Starts a member, and returns the lines that it would serve. */
async function linesOn(disk: MemoryDisk): Promise<readonly string[]> {
  const cluster = new LedgerCluster(1);
  const member = cluster.members[0]!;
  member.disk = disk;
  await cluster.start();
  return member.ledger.lines;
}

test.each([
  ['a kill', () => undefined],
  ['a power failure', (seed: number) => new SeededRandom(seed)],
])('after %s at any step of a restore, a member has the data or does not start', async (_name, randomOf) => {
  let rejected = 0;
  for (let diesAt = 1, isDone = false; !isDone; diesAt += 1) {
    let step = 0;
    let hasBegun = false;
    const disk = new MemoryDisk({
      before(_step, path) {
        if (++step > diesAt) throw Object.assign(new Error('no power'), { code: 'EIO' });
        hasBegun ||= path.startsWith('snapshots/');
      },
    });
    await restore(disk).catch(() => expect(step).toBeGreaterThan(diesAt));
    isDone = step <= diesAt;
    if (!hasBegun) continue;
    step = -Infinity;
    const after = disk.crash(randomOf(diesAt));
    if (!(await after.list('')).includes('member.json')) {
      // A supervisor restarts the member, so the first attempt must not remove the evidence.
      for (let attempt = 0; attempt < 2; attempt++) await expect(linesOn(after)).rejects.toThrow('has not finished');
      rejected += 1;
      await restore(after);
    }
    expect(await linesOn(after)).toEqual(['saved']);
  }
  expect(rejected).toBeGreaterThan(5);
});
