import { describeSeed, runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { restoreScenario } from '../etcd-tikv/restore-scenario.js';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import { Totals } from '../totals.js';
import { findBug } from './find-bug.js';
import { blockTimeoutMs, missedFaults } from './run-block.js';

const seeds = [0, 1, 2];

describe('seeded simulation of restores of etcd on TiKV', { timeout: blockTimeoutMs }, () => {
  test('all invariants hold under every fault, and a seed replays event by event', async () => {
    const totals = new Totals();
    const hashes: string[] = [];
    for (const seed of seeds) {
      const result = await runSeed(seed, restoreScenario({ totals }), { replay: replayCommand('etcd-tikv-restore') });
      totals.countSeed(result);
      if (!result.ok) expect.fail(describeSeed(result));
      hashes.push(result.hash);
    }
    expect(missedFaults(totals, scenarios['etcd-tikv-restore'])).toEqual([]);
    expect((await runSeed(seeds[0]!, restoreScenario())).hash).toBe(hashes[0]);
  });

  test.each([
    ['unfenced-restore', 12, /restore (that )?succeeds|only a whole store/],
    ['unfinished-rows-kept', 1, /only a whole store/],
    ['partial-store-served', 0, /only a whole store|authentication (on|is not enabled)/],
  ])('%s is found', async (bug, seed, violation) => {
    expect(await findBug('etcd-tikv-restore', bug, seed)).toMatch(violation);
  });
});
