import { describe, expect, test } from 'vitest';
import { validationBugs } from '../tikv-txn/validation-bugs.js';
import { findBug } from './find-bug.js';
import { blockTimeoutMs, runBlock } from './run-block.js';

describe('seeded simulation of serializable transactions', { timeout: blockTimeoutMs }, () => {
  test('every history is serializable', async () => {
    expect(await runBlock(0, 'serializable')).toEqual([]);
  });

  test.each(Object.keys(validationBugs))('%s is found within the tested seeds', async (bug) => {
    expect(await findBug('serializable', bug)).toMatch(/^violated: /);
  });

  test.each([
    [/replay in commit order/, 0],
    [/write skew/, 15],
  ])('snapshot isolation fails with %s', async (finding, seed) => {
    expect(await findBug('serializable', 'snapshot-isolation', seed, finding)).toMatch(/^violated: /);
  });
});
