import { describe, expect, test } from 'vitest';
import { blockTimeoutMs, runBlock } from './run-block.js';

describe('seeded simulation of transactions', () => {
  test(
    'seeds of block 0: atomic, isolated, outcomes reported correctly, deadlines kept, no lock left',
    async () => {
      expect(await runBlock(0, 'txn')).toEqual([]);
    },
    blockTimeoutMs,
  );
});
