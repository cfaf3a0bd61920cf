import { expect, test } from 'vitest';
import { CallMap, CallSet } from './call-map.js';

test('entries keep their values and order while many others come and go', () => {
  const map = new CallMap<number, string>();
  for (let key = 0; key < 1_000; key += 1) {
    map.set(key, `v${key}`);
    if (key % 400 !== 0) map.delete(key);
  }
  expect([...map.keys()]).toEqual([0, 400, 800]);
  expect([...map.values()]).toEqual(['v0', 'v400', 'v800']);
  expect([map.get(400), map.delete(400), map.delete(400), map.has(400)]).toEqual(['v400', true, false, false]);
  map.clear();
  expect(map.size).toBe(0);
});

test('an iteration visits the items that are added during it, and skips the deleted ones', () => {
  const set = new CallSet<number>();
  const visited: number[] = [];
  set.add(0);
  for (const item of set) {
    visited.push(item);
    // A nested iteration ends before the outer one.
    for (const other of set) set.delete(other);
    if (item < 1_000) for (const step of [2, 3]) set.add(item + step);
  }
  expect(visited).toEqual(Array.from({ length: 501 }, (_, index) => 2 * index));
});
