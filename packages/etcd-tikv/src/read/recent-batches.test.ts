import { expect, test } from 'vitest';
import { put, revisionsOf } from '../../test/memory-rows.js';
import { RecentBatches } from './recent-batches.js';
import type { BatchChanges } from './recent-batches.js';

/** A batch with two changes in each revision. */
function batchOf(revisions: readonly number[], previousBytes = 1): BatchChanges {
  const changes = revisions.flatMap((main) => [put('a', main, 0), put('b', main, 1)]);
  const previous = changes.map((_, at) => new Uint8Array(previousBytes).fill(at));
  return { baseTs: 0n, baseRevision: revisions[0]! - 1, changes, previous };
}

test('exactly the cached revisions are found, with their changes and previous records', async () => {
  const recent = new RecentBatches();
  const batches = [batchOf([3, 4]), batchOf([5]), batchOf([6, 7])];
  for (const batch of batches) recent.add(batch);
  expect([2, 3, 4, 5, 6, 7, 8].map((main) => recent.find(main)?.baseRevision ?? 0)).toEqual([0, 2, 2, 4, 5, 5, 0]);
  for (const { changes, previous } of batches) expect(changes.map((one) => recent.previousOf(one))).toEqual(previous);
  expect(recent.previousOf(put('a', 8))).toBeUndefined();
  expect(await revisionsOf((take) => recent.read(4, 6, take))).toEqual([4, 4, 5, 5, 6, 6]);
  expect(await revisionsOf((take) => recent.read(4, 7, take), 3)).toEqual([4, 4, 5]);
  expect([2, 3, 7].map((from) => recent.read(from, from, () => true))).toEqual([false, true, true]);
  recent.clear();
  expect(recent.find(7)).toBeUndefined();
});

test('the latest 8 MiB are kept, including previous records', () => {
  const recent = new RecentBatches();
  const revisions = Array.from({ length: 20 }, (_, at) => at + 2);
  for (const main of revisions) {
    recent.add(batchOf([main], 2 ** 20));
    const cached = revisions.filter((other) => recent.find(other) !== undefined);
    expect(cached).toEqual(revisions.filter((other) => main - 3 < other && other <= main));
  }
});
