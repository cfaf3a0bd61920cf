import { expect, test } from 'vitest';
import { RoundRobin } from './round-robin.js';

const numbered = (count: number): Map<number, number> => new Map(Array.from({ length: count }, (_, i) => [i, i]));

test('a small map is visited completely on each call', () => {
  const roundRobin = new RoundRobin(numbered(4), 4);
  expect([...roundRobin.next()]).toEqual([0, 1, 2, 3]);
  expect([...roundRobin.next()]).toEqual([0, 1, 2, 3]);
});

test('every value of a large map is visited, even while values are added and removed', () => {
  const all = numbered(7);
  const roundRobin = new RoundRobin(all, 3);
  expect([...roundRobin.next()]).toEqual([0, 1, 2]);
  all.delete(3);
  all.set(7, 7);
  expect([...roundRobin.next()]).toEqual([4, 5, 6]);
  expect([...roundRobin.next()]).toEqual([7, 0, 1]);
  all.clear();
  expect([...roundRobin.next()]).toEqual([]);
});
