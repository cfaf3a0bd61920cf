// @module-tag slow
import { describeSeed, runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { proceduresScenario } from '../procedures/procedures-scenario.js';
import { replayCommand } from '../replay.js';
import { Totals } from '../totals.js';
import type { Counter } from '../totals.js';
import { blockTimeoutMs } from './run-block.js';

/** The counters of the procedures that succeed in every seed. The soak test also requires the rarer outcomes. */
const successes: readonly Counter[] = [
  'dumps',
  'restoresToSource',
  'restoresToStandby',
  'scans',
  'gcRounds',
  'promisedReads',
  'copiesChecked',
  'resumedConsumers',
];

describe('seeded simulation of dumps, restores, collectors and consumers', { timeout: blockTimeoutMs }, () => {
  test('each procedure does all that it reports, or fails', async () => {
    const totals = new Totals();
    const scenario = proceduresScenario({ totals, tikvVersion: '8.5' });
    const result = await runSeed(0, scenario, { replay: replayCommand('procedures', undefined, '8.5') });
    if (!result.ok) expect.fail(describeSeed(result));
    expect(successes.filter((counter) => totals.get(counter) === 0)).toEqual([]);
  });
});
