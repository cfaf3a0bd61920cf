import { describe, expect, test } from 'vitest';
import { findBug } from './find-bug.js';
import { blockTimeoutMs } from './run-block.js';

describe('seeded simulation of etcd on TiKV', { timeout: blockTimeoutMs }, () => {
  test.each([
    ['missing-fence', 3],
    ['published-before-commit', 0],
    ['skipped-log-row', 0],
  ])('%s is found', async (bug, seed) => {
    expect(await findBug('etcd-tikv', bug, seed)).toMatch(/violated|gives up|never tells/);
  });
});
