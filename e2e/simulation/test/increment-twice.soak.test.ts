import { runSeed } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { scenarios } from '../scenarios.js';
import { blockTimeoutMs, testedSeeds } from './run-block.js';

test('the counter of the raw scenario finds an increment that counts twice', { timeout: blockTimeoutMs }, async () => {
  const scenario = scenarios.raw.make({ bug: 'committed-writes-rejected' });
  let isFound = false;
  for (let seed = 0; seed < testedSeeds && !isFound; seed += 1) {
    const { error } = await runSeed(seed, scenario);
    isFound = error instanceof Error && error.message.includes('violated: every increment counts once');
  }
  expect(isFound).toBe(true);
});
