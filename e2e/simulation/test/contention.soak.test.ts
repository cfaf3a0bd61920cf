import { describeSeed, runSeed } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import { contentionSetups } from '../tikv-txn/contention-scenario.js';
import { Totals } from '../totals.js';
import { blockTimeoutMs, missedFaults } from './run-block.js';

test('contending transactions make progress in every setup', { timeout: blockTimeoutMs }, async () => {
  const totals = new Totals();
  const scenario = scenarios.contention.make({ totals });
  const failures: string[] = [];
  for (const seed of contentionSetups.keys()) {
    const result = await runSeed(seed, scenario, { replay: replayCommand('contention') });
    if (!result.ok) failures.push(describeSeed(result));
  }
  expect([...failures, ...missedFaults(totals, scenarios.contention)]).toEqual([]);
});
