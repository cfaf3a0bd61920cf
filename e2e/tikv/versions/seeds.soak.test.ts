import { tikvVersions } from '@tikv-client/embedded-tikv';
import { describeSeed, runSeed } from '@tikv-client/simulator';
import { describe, expect, test } from 'vitest';
import { replayCommand } from '../../simulation/replay.js';
import { scenarios } from '../../simulation/scenarios.js';
import { Totals } from '../../simulation/totals.js';
import { blockTimeoutMs, isSoak, testedSeeds } from '../../simulation/test/run-block.js';

/** The other simulation tests cover the TiKV version `main`, and those of `procedures` cover every version. */
const released = tikvVersions.filter((version) => version !== 'main');

const soakSeeds = 2;
const seedCount = isSoak ? soakSeeds : 1;
const soakOnly = [
  { name: 'serializable', count: 1, work: 'reads' },
  { name: 'feed', count: 1, work: 'feedChanges' },
  { name: 'feed-v2', count: 1, work: 'feedChanges' },
  { name: 'etcd-tikv', count: 1, work: 'changes' },
  { name: 'etcd-tikv-restore', count: 1, work: 'oldReads' },
] as const;

describe.each(released)('simulation on TiKV %s', (tikvVersion) => {
  test.each([
    { name: 'txn', count: seedCount, work: 'committed' },
    { name: 'raw', count: seedCount, work: 'attempts' },
    ...(isSoak ? soakOnly : []),
  ] as const)(
    '$count seeds of $name hold their invariants',
    async ({ name, count, work }) => {
      const totals = new Totals();
      const scenario = scenarios[name].make({ tikvVersion, totals });
      const replay = replayCommand(name, undefined, tikvVersion);
      // Seeds that no other test runs.
      const from = testedSeeds + released.indexOf(tikvVersion) * soakSeeds;
      const failures: string[] = [];
      for (let seed = from; seed < from + count; seed += 1) {
        const result = await runSeed(seed, scenario, { replay });
        if (!result.ok) failures.push(describeSeed(result));
      }
      expect(failures).toEqual([]);
      expect(totals.get(work)).toBeGreaterThan(0);
    },
    blockTimeoutMs,
  );
});
