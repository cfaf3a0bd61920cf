import { expect, test } from 'vitest';
import { dueTimes } from './due-times.js';

test('requests keep their rate, and those of different kinds meet only by chance', () => {
  expect(dueTimes(0, 4, 1)).toEqual([0, 250, 500, 750]);
  const [writes, lists] = [dueTimes(1, 2, 1_000), dueTimes(3, 0.2, 1_000)];
  expect([writes.length, lists.length]).toEqual([2_000, 200]);
  const met = lists.filter((list) => writes.some((write) => Math.abs(write - list) < 25));
  expect(met.length / lists.length).toBeCloseTo(0.1, 1);
});
