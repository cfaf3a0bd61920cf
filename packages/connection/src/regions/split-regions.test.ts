import type { RegionOperations } from '@tikv-client/pd-client';
import { SimulatedClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { scatterRegions } from './split-regions.js';

test('regions that PD does not know yet are retried, and those that it keeps rejecting are skipped', async () => {
  const clock = new SimulatedClock();
  const asked: (readonly bigint[])[] = [];
  const watched: bigint[] = [];
  const operations = {
    scatter: async (ids: readonly bigint[]) => {
      asked.push(ids);
      return ids.filter((id) => id === 9n || (id === 2n && asked.length < 3));
    },
    operator: async (id: bigint) => void watched.push(id),
  } as unknown as RegionOperations;
  const limits = { deadline: 60_000, signal: undefined };
  await clock.runUntil(scatterRegions({ operations }, clock, [1n, 2n, 9n], limits));
  expect(asked).toEqual([[1n, 2n, 9n], [2n, 9n], [2n, 9n], [9n], [9n]]);
  expect(watched).toEqual([1n, 2n]);
  expect(clock.monotonic()).toBe(1500);
});
