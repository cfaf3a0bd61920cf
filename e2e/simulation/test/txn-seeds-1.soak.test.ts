// @module-tag release
import { describe, expect, test } from 'vitest';
import { blockTimeoutMs, runBlock } from './run-block.js';

describe('seeded simulation of transactions', () => {
  test(
    'seeds of block 1: atomic, isolated, outcomes reported correctly, deadlines kept, no lock left',
    async () => {
      expect(await runBlock(1, 'txn')).toEqual([]);
    },
    blockTimeoutMs,
  );
});
