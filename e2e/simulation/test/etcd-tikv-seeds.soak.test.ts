import { describeSeed, runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { etcdTikvScenario } from '../etcd-tikv/etcd-tikv-scenario.js';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import { Totals } from '../totals.js';
import { findBug } from './find-bug.js';
import { blockTimeoutMs, missedFaults } from './run-block.js';

/** The test runs seeds from this one on until every fault has struck, which takes two or three. */
const firstSeed = 3;
const mostSeeds = 15;

describe('seeded simulation of etcd on TiKV', { timeout: blockTimeoutMs }, () => {
  test('all invariants hold under every fault, and a seed replays event by event', async () => {
    const totals = new Totals();
    const hashes: string[] = [];
    const missed = (): readonly string[] => missedFaults(totals, scenarios['etcd-tikv']);
    for (let seed = firstSeed; seed < firstSeed + mostSeeds && missed().length > 0; seed += 1) {
      const result = await runSeed(seed, etcdTikvScenario({ totals }), { replay: replayCommand('etcd-tikv') });
      totals.countSeed(result);
      if (!result.ok) expect.fail(describeSeed(result));
      hashes.push(result.hash);
    }
    console.log(`simulation of etcd-tikv:\n${totals.toString()}`);
    expect(missed()).toEqual([]);
    expect((await runSeed(firstSeed, etcdTikvScenario())).hash).toBe(hashes[0]);
  });

  test.each([
    ['missing-fence', 3],
    ['published-before-commit', 0],
    ['skipped-log-row', 0],
    ['guessed-commit-timestamp', 0],
    ['unconfirmed-empty-batch', 0],
    ['unread-challenge', 0],
  ])('%s is found', async (bug, seed) => {
    expect(await findBug('etcd-tikv', bug, seed)).toMatch(/violated|gives up|never tells|takes no write/);
  });
});
