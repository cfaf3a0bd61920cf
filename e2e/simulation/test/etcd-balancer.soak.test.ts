import { describeSeed, runSeed } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { balancerScenario } from '../etcd/balancer-scenario.js';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import { Totals } from '../totals.js';
import { blockTimeoutMs, missedFaults } from './run-block.js';

test('etcd clients behind a load balancer survive every fault', { timeout: blockTimeoutMs }, async () => {
  const totals = new Totals();
  for (let seed = 1; seed <= 8; seed += 1) {
    const result = await runSeed(seed, balancerScenario({ totals }), { replay: replayCommand('etcd-balancer') });
    totals.countSeed(result);
    if (!result.ok) expect.fail(describeSeed(result));
  }
  expect(missedFaults(totals, scenarios['etcd-balancer'])).toEqual([]);
});
