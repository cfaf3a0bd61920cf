import type { Change } from '@tikv-client/etcd-server/internal/state';
import { expect, test } from 'vitest';
import { put, revisionsOf } from '../../test/memory-rows.js';
import { LogPages } from './log-pages.js';
import type { ReadChanges } from './log-pages.js';

/** Returns a cached reader of a log, and the ranges that it has loaded. */
function cached(log: readonly Change[]): {
  readonly read: (from: number, to: number, limit?: number) => Promise<number[]>;
  readonly loads: string[];
} {
  const pages = new LogPages();
  const loads: string[] = [];
  const readLog: ReadChanges = async (from, to, take) => {
    loads.push(`${from}-${to}`);
    log.filter(({ main }) => from <= main && main <= to).every(take);
  };
  return { loads, read: (from, to, limit) => revisionsOf((take) => pages.read(from, to, take, readLog), limit) };
}

const logOf = (length: number, size = 1): Change[] => Array.from({ length }, (_, at) => put('k', at + 1, 0, size));

test('only the revisions between cached pages are loaded', async () => {
  const { loads, read } = cached(logOf(9));
  expect(await read(4, 5)).toEqual([4, 5]);
  expect(await read(8, 8)).toEqual([8]);
  expect(await read(2, 9)).toEqual([2, 3, 4, 5, 6, 7, 8, 9]);
  expect(await read(3, 6)).toEqual([3, 4, 5, 6]);
  expect(await read(2, 9, 3)).toEqual([2, 3, 4]);
  expect(loads).toEqual(['4-5', '8-8', '2-3', '6-7', '9-9']);
});

test('a page ends with the revision that fills it', async () => {
  const { loads, read } = cached([put('a', 2, 0, 2 ** 21), put('b', 2, 1), put('a', 3), put('a', 4)]);
  expect(await read(2, 4)).toEqual([2, 2, 3, 4]);
  expect(loads).toEqual(['2-4', '3-4']);
});

test.each([
  ['16 MiB', 7, 2 ** 21],
  ['1,024 pages', 1024, 1],
])('above %s, the least recently used page is evicted', async (_, capacity, size) => {
  const { loads, read } = cached(logOf(capacity + 1, size));
  for (let main = 1; main <= capacity; main += 1) await read(main, main);
  loads.length = 0;
  for (const main of [1, 1, capacity + 1, 1, 3, 2]) await read(main, main);
  expect(loads).toEqual([`${capacity + 1}-${capacity + 1}`, '2-2']);
});

test('a revision that is larger than the cache evicts nothing', async () => {
  const { loads, read } = cached([put('a', 2), put('a', 3, 0, 2 ** 24)]);
  for (const main of [2, 3, 2, 3]) expect(await read(main, main)).toEqual([main]);
  expect(loads).toEqual(['2-2', '3-3', '3-3']);
});
