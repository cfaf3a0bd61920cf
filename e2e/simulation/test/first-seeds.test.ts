// @module-tag slow
import { describeSeed, runSeed } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { replayCommand } from '../replay.js';
import { scenarios } from '../scenarios.js';
import { blockTimeoutMs } from './run-block.js';

// `npm run soak` runs whole blocks of these scenarios, and checks that every fault occurs in them.
const firstSeeds = [
  ['raw', 4],
  ['txn', 3],
  ['serializable', 1],
  ['feed', 1],
  ['feed-v2', 1],
  ['etcd-balancer', 1],
  ['etcd-tikv', 1],
  ['etcd-tikv-restore', 1],
] as const;

for (const [name, count] of firstSeeds) {
  const options = { timeout: blockTimeoutMs, tags: name === 'raw' ? ['quick'] : [] };
  test(`the scenario ${name} holds its invariants in its first ${count} seeds`, options, async () => {
    for (let seed = 0; seed < count; seed += 1) {
      const result = await runSeed(seed, scenarios[name].make({}), { replay: replayCommand(name) });
      if (!result.ok) expect.fail(describeSeed(result));
      expect(result.operations).toBeGreaterThanOrEqual(300);
      expect(result.faults).toBeGreaterThanOrEqual(5);
    }
  });
}
