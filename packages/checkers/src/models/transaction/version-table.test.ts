import { describe, expect, test } from 'vitest';
import { VersionTable } from './version-table.js';

/** Each test builds its own table, because mutation testing does not cover code that runs while the file loads. */
function tableOfFour(): VersionTable {
  const table = new VersionTable(
    new Map([
      ['a', '0'],
      ['c', '0'],
    ]),
  );
  for (const at of [8n, 2n, 5n]) table.add('a', at, `a${at}`);
  table.add('b', 5n, 'b5');
  table.addOpen('b', 'maybe');
  table.addOpen('d', 'maybe');
  table.settle();
  return table;
}

describe('version table', () => {
  test.each<readonly [key: string, at: bigint, upTo: string | null, before: string | null]>([
    ['a', 1n, '0', '0'],
    ['a', 2n, 'a2', '0'],
    ['a', 3n, 'a2', 'a2'],
    ['a', 5n, 'a5', 'a2'],
    ['a', 7n, 'a5', 'a5'],
    ['a', 8n, 'a8', 'a5'],
    ['a', 9n, 'a8', 'a8'],
    ['b', 4n, null, null],
    ['b', 5n, 'b5', null],
    ['c', 9n, '0', '0'],
    ['d', 9n, null, null],
  ])('%s at %i', (key, at, upTo, before) => {
    const table = tableOfFour();
    expect([table.at(key, at, false), table.at(key, at, true)]).toEqual([upTo, before]);
  });

  test('a write with an unknown commit time may explain a value', () => {
    const table = tableOfFour();
    expect([table.mayBe('b', 'maybe'), table.mayBe('b', 'b5'), table.mayBe('a', 'maybe')]).toEqual([
      true,
      false,
      false,
    ]);
  });

  test.each<readonly [start: string, end: string, last: string | undefined, keys: string]>([
    ['', '', undefined, 'abcd'],
    ['a', 'c', undefined, 'ab'],
    ['b', '', undefined, 'bcd'],
    ['aa', 'd', undefined, 'bc'],
    ['a', 'd', 'b', 'ab'],
    ['e', '', undefined, ''],
  ])('keys from %j to %j, cut off after the key %j', (start, end, last, keys) => {
    expect([...tableOfFour().keysBetween(start, end, last)].join('')).toBe(keys);
  });
});
