import { describe, expect, test } from 'vitest';
import { scenarios } from '../scenarios.js';
import { findBug } from './find-bug.js';
import { blockTimeoutMs } from './run-block.js';

describe('seeded bugs', () => {
  test.each(scenarios.raw.bugs)('%s is found within the tested seeds', { timeout: blockTimeoutMs }, async (bug) => {
    expect(await findBug('raw', bug)).toContain('not linearizable');
  });
});
