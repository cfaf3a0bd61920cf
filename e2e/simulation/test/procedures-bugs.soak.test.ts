import { describe, expect, test } from 'vitest';
import { findBug } from './find-bug.js';
import { blockTimeoutMs } from './run-block.js';

describe('seeded bugs of dumps, restores and scans', { timeout: blockTimeoutMs }, () => {
  test.each([
    ['dropped-hold', 0, /GC hold protects is readable[^]*the \w+ dump .* protects \d+, but the safe point/],
    ['skipped-restore-block', 0, /a successful restore equals its source/],
    ['scan-outlives-snapshot', 2, /a read is complete or fails[^]*tikv scan/],
  ])('%s is found', async (bug, seed, violation) => {
    expect(await findBug('procedures', bug, seed)).toMatch(violation);
  });
});
