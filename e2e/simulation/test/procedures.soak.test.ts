// @module-tag release
import { tikvVersions } from '@tikv-client/embedded-tikv';
import { describeSeed, runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { proceduresScenario } from '../procedures/procedures-scenario.js';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import { Totals } from '../totals.js';
import { blockTimeoutMs, missedFaults } from './run-block.js';

const firstSeed = 1;
const seedsPerVersion = 2;

describe('more seeds of dumps, restores, collectors and consumers', { timeout: blockTimeoutMs }, () => {
  test('all invariants hold on each version, every outcome occurs, and a seed replays event by event', async () => {
    const totals = new Totals();
    const hashes: string[] = [];
    for (let at = 0; at < seedsPerVersion * tikvVersions.length; at += 1) {
      const tikvVersion = tikvVersions[at % tikvVersions.length];
      const replay = replayCommand('procedures', undefined, tikvVersion);
      const result = await runSeed(firstSeed + at, proceduresScenario({ totals, tikvVersion }), { replay });
      totals.countSeed(result);
      if (!result.ok) expect.fail(describeSeed(result));
      hashes.push(result.hash);
    }
    console.log(`simulation of procedures:\n${totals.toString()}`);
    expect(missedFaults(totals, scenarios.procedures)).toEqual([]);
    const again = await runSeed(firstSeed, proceduresScenario({ tikvVersion: tikvVersions[0] }));
    expect(again.hash).toBe(hashes[0]);
  });
});
