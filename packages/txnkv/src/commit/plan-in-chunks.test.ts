import { expect, test } from 'vitest';
import { applyFlagOps } from '../state/membuffer/key-flags.js';
import { tombstone } from '../state/membuffer/mem-buffer.js';
import type { MemEntry } from '../state/membuffer/mem-buffer.js';
import { planMutations } from './mutation-plan.js';
import type { PlanOptions } from './mutation-plan.js';
import { entriesPerChunk, planInChunks } from './plan-in-chunks.js';

const keyOf = (at: number): Uint8Array => Buffer.from(String(at).padStart(6, '0'));

/** No entry of the first chunk, nor the next few, can be the primary. */
const entries = Array.from({ length: 2 * entriesPerChunk + 10 }, (_, at): MemEntry => {
  const key = keyOf(at);
  if (at % 3 === 0) return { key, value: undefined, flags: applyFlagOps(0, ['setAssertExist']) };
  if (at < entriesPerChunk + 5) return { key, value: tombstone, flags: applyFlagOps(0, ['setPresumeNotExists']) };
  return { key, value: key, flags: applyFlagOps(0, at % 2 === 0 ? ['setLocked'] : []) };
});

test.each<[string, PlanOptions]>([
  ['optimistic', { pessimistic: false }],
  ['pessimistic', { pessimistic: true, primary: keyOf(2 * entriesPerChunk + 4) }],
])('the plan of a large %s transaction is the same when built in chunks', async (_name, options) => {
  let turns = 0;
  const nextTurn = (go: () => void): void => {
    turns += 1;
    go();
  };
  const plan = await planInChunks(entries, options, { nextTurn });
  expect(plan).toEqual(planMutations(entries, options));
  expect(plan.primary).toBeGreaterThan(0);
  expect(turns).toBe(3);
});
