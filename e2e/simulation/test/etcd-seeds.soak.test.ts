import { describeSeed, runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { BrokenHistory } from '../broken-history.js';
import { etcdBugNames } from '../etcd/etcd-bugs.js';
import type { EtcdBugName } from '../etcd/etcd-bugs.js';
import { etcdFaults, etcdScenario } from '../etcd/etcd-scenario.js';
import { replayCommand } from '../replay.js';
import { Totals } from '../totals.js';
import { blockTimeoutMs, isSoak } from './run-block.js';

const testedSeeds = isSoak ? 10 : 3;
const bugs: readonly EtcdBugName[] = isSoak ? etcdBugNames : ['answers-before-apply'];
/** The seed that first found each bug. It is tried first. */
const foundBy: Readonly<Record<EtcdBugName, number>> = {
  'answers-before-apply': 0,
  'reads-without-asking': 0,
  'writes-repeated-though-appended': 0,
  'snapshot-hidden-from-watches': 22,
  'deposed-leader-goes-on': 0,
};

describe('seeded simulation of an etcd cluster', { timeout: blockTimeoutMs }, () => {
  test('responses are consistent with revisions and time, watches are exact, histories are equal, and no lease expires early', async () => {
    const totals = new Totals();
    for (let seed = 0; seed < testedSeeds; seed += 1) {
      const result = await runSeed(seed, etcdScenario({ totals }), { replay: replayCommand('etcd') });
      totals.countSeed(result);
      if (!result.ok) expect.fail(describeSeed(result));
      expect(result.operations).toBeGreaterThanOrEqual(300);
      expect(result.faults).toBeGreaterThanOrEqual(5);
    }
    console.log(`simulation of etcd:\n${totals.toString()}`);
    // It takes all ten seeds for every fault to occur.
    if (!isSoak) return;
    expect(etcdFaults.filter((kind) => totals.faultsOf(kind) === 0)).toEqual([]);
    expect(totals.get('rotFound')).toBeGreaterThan(0);
  });

  test.each(bugs)('%s is found', async (bug) => {
    const others = Array.from({ length: 20 }, (_, seed) => seed);
    for (const seed of [foundBy[bug], ...others]) {
      const { error } = await runSeed(seed, etcdScenario({ bug }), { replay: replayCommand('etcd', bug) });
      if (error === undefined) continue;
      expect(error).toBeInstanceOf(BrokenHistory);
      return;
    }
    expect.fail('no seed finds it');
  });
});
