import { expect, test } from 'vitest';
import { memoryRows } from '../../test/memory-rows.js';
import type { MemoryRows } from '../../test/memory-rows.js';
import { Layout } from '../format/layout.js';
import { KeyView } from './key-view.js';
import type { Overlay, Span } from './key-view.js';
import { RangeCounts } from './range-counts.js';
import { scanRows } from './scan-rows.js';
import type { Row, ScanOptions } from './scan-rows.js';

const layout = new Layout('default', 4096);
const [stored, changed] = [Uint8Array.of(1), Uint8Array.of(2)];
const nextTurn = (): Promise<void> => Promise.resolve();

const rowsOf = (names: Iterable<string>, value = stored): MemoryRows =>
  memoryRows(Array.from(names, (name) => [layout.keys.keyOf(name), value]));
const numbered = (length: number): string[] => Array.from({ length }, (_, at) => String(at).padStart(5, '0'));
const within = (names: readonly string[], { start, end }: Span): string[] =>
  names.filter((name) => start <= name && (end === undefined || name < end));

/** Every range between these bounds, including empty and reversed ones. */
const spansOf = (bounds: readonly string[]): Span[] =>
  bounds.flatMap((start) => [...bounds, undefined].map((end) => ({ start, end })));

async function collect(pages: AsyncIterable<Row[]>): Promise<Row[]> {
  const rows: Row[] = [];
  for await (const page of pages) rows.push(...page);
  return rows;
}

test('a view is its snapshot with the overlay applied, for every range, direction and limit', async () => {
  const overlay: Overlay = new Map([
    ['g', changed],
    ['b', undefined],
    ['a', changed],
    ['d', changed],
    ['c', undefined],
  ]);
  const view = new KeyView(rowsOf('bcdef').reader, layout, overlay);
  const all = 'abcdefg'.split('');
  const values = [changed, undefined, undefined, changed, stored, stored, changed];
  expect([await view.getMany(all), await Promise.all(all.map((key) => view.get(key)))]).toEqual([values, values]);
  for (const span of spansOf(all)) {
    const rows = within('adefg'.split(''), span).map((name) => ({ name, value: values[all.indexOf(name)] }));
    for (const reverse of [false, true]) {
      for (const limit of [1, 2, undefined]) {
        const found = await collect(view.scan(span, { reverse, limit }));
        const expected = reverse ? rows.toReversed() : rows;
        expect(found).toEqual(expected.slice(0, Math.max(found.length, limit ?? Infinity)));
      }
    }
  }
});

test.each<[string, count: number, valueBytes: number, ScanOptions, limits: number[]]>([
  ['small rows', 5000, 1, {}, [32, 512, 4096, 4096]],
  ['a reverse scan', 600, 1, { reverse: true }, [32, 512, 4096]],
  ['a limit', 100, 1, { limit: 40 }, [32, 8]],
  ["clients' values", 200, 1, { hasLargeRows: true }, [32, 100, 100]],
  ['keys only', 1100, 1, { hasLargeRows: true, keyOnly: true }, [1024, 4096]],
  ['rows of 1 MiB', 5, 2 ** 20, { firstPageRows: 1 }, [1, 2, 2, 2]],
])('the pages for %s are bounded, and have each row once', async (_, count, valueBytes, options, limits) => {
  const names = numbered(count);
  const { reader, scans } = rowsOf(names, new Uint8Array(valueBytes));
  const rows = await collect(scanRows(reader, layout.keys, options));
  expect(rows.map(({ name }) => name)).toEqual(options.reverse ? names.toReversed() : names.slice(0, options.limit));
  expect(scans.map(({ limit }) => limit)).toEqual(limits);
});

test('a count is exact, whichever range was counted before it', async () => {
  const names = 'abcd'.split('');
  const [view, older] = [new KeyView(rowsOf(names).reader, layout), new KeyView(rowsOf('').reader, layout)];
  for (const first of spansOf(names)) {
    for (const second of spansOf(names)) {
      const counts = new RangeCounts();
      await counts.count(view, 3, first, nextTurn);
      await counts.count(older, 2, second, nextTurn);
      expect(await counts.count(view, 3, second, nextTurn)).toBe(within(names, second).length);
    }
  }
});

test.each<[string, (page: number) => Span]>([
  ['ascending', (page) => ({ start: `000${page}0`, end: undefined })],
  ['descending', (page) => ({ start: '', end: page === 0 ? undefined : `000${10 - page}0` })],
])('%s pages are counted with one scan of the range', async (_, spanOf) => {
  const { reader, scans } = rowsOf(numbered(100));
  const [view, counts] = [new KeyView(reader, layout), new RangeCounts()];
  for (let page = 0; page < 9; page += 1) {
    const read = { keys: 10, rest: spanOf(page + 1) };
    expect(await counts.count(view, 2, spanOf(page), nextTurn, read)).toBe(100 - 10 * page);
    await counts.count(view, 2, { start: 'other', end: 'range' }, nextTurn);
  }
  expect(scans.reduce((sum, { rows }) => sum + rows, 0)).toBe(100);
});

test('a long count yields to the event loop', async () => {
  let turns = 0;
  const view = new KeyView(rowsOf(numbered(20_000)).reader, layout);
  const count = await new RangeCounts().count(view, 2, { start: '', end: undefined }, async () => void (turns += 1));
  expect([count, turns]).toEqual([20_000, 1]);
});
