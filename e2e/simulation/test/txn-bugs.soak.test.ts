import { describe, expect, test } from 'vitest';
import { scenarios } from '../scenarios.js';
import { findBug } from './find-bug.js';
import { blockTimeoutMs } from './run-block.js';

/** The seed to try first for each bug. */
const usuallyFoundBy: Readonly<Record<string, number>> = {
  'min-commit-ts-ignored': 33,
  'replica-reads-unasked': 1,
  'stale-reads-unchecked': 40,
  'committed-writes-rejected': 6,
  'fair-lock-forgotten-on-retry': 4,
  'unanswered-commit-taken-for-done': 19,
  'rollback-without-keys': 4,
};

describe('seeded transaction bugs', () => {
  test.each(scenarios.txn.bugs)('%s is found within the tested seeds', { timeout: blockTimeoutMs }, async (bug) => {
    expect(await findBug('txn', bug, usuallyFoundBy[bug])).toMatch(/^(violated|unknown): /);
  });
});
