import { describe, expect, test } from 'vitest';
import { scenarios } from '../scenarios.js';
import { findBug } from './find-bug.js';
import { blockTimeoutMs, runBlock } from './run-block.js';

describe('seeded simulation of change feeds', { timeout: blockTimeoutMs }, () => {
  test('every copy is exact, every write arrives once and in order, and collected history is an error', async () => {
    expect(await runBlock(0, 'feed')).toEqual([]);
  });

  test('in a keyspace, a raw and a transactional feed keep exact copies', async () => {
    expect(await runBlock(0, 'feed-v2')).toEqual([]);
  });

  test.each(scenarios.feed.bugs)('%s is found within the tested seeds', async (bug) => {
    expect(await findBug('feed', bug)).toMatch(/^violated: /);
  });
});
