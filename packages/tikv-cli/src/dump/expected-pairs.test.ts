import { expect, test } from 'vitest';
import type { DumpPair } from './dump-format.js';
import { ExpectedPairs } from './expected-pairs.js';

const pair = (key: string, value = 'v'): DumpPair => ({ key: Buffer.from(key), value: Buffer.from(value) });
const many = (value: string): DumpPair[] => Array.from({ length: 1000 }, (_, n) => pair(`k${n}`, value));

function countMissing(dump: readonly DumpPair[], stored: readonly DumpPair[], maxFingerprints?: number): number {
  const expected = new ExpectedPairs(maxFingerprints);
  for (const one of dump) expected.expect(one);
  for (const one of stored) expected.found(one);
  return expected.countMissing(100n);
}

test.each([
  ['the same pairs', [pair('a'), pair('b')], 0],
  ['another key as well', [pair('a'), pair('aa'), pair('b')], 0],
  ['another key instead', [pair('a'), pair('aa')], 1],
  ['another value', [pair('a', 'w'), pair('b')], 1],
  ['the same bytes, divided differently', [pair('av', ''), pair('b')], 1],
])('a range with %s', (_name, stored, missing) => {
  expect(countMissing([pair('a'), pair('b')], stored)).toBe(missing);
});

test('only a pair that has expired may be missing', () => {
  const missing = [100n, 101n].map((expiresAtSeconds) => countMissing([{ ...pair('a'), expiresAtSeconds }], []));
  expect(missing).toEqual([0, 1]);
});

test('above its limit, it compares a sample and counts the other pairs', () => {
  expect([countMissing(many('v'), many('v'), 50), countMissing(many('v'), many('v').slice(7), 50)]).toEqual([0, 7]);
  const sampled = countMissing(many('v'), many('w'), 50);
  expect([sampled > 15, sampled <= 50]).toEqual([true, true]);
});
