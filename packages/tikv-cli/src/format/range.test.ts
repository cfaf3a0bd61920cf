import { expect, test } from 'vitest';
import { Formats } from './formats.js';
import { parseRange } from './range.js';

const formats = new Formats({});

test.each([
  [{}, undefined],
  [{ all: true }, '-'],
  [{ prefix: 'a' }, 'a-b'],
  [{ start: 'a' }, 'a-'],
  [{ end: 'b' }, '-b'],
  [{ start: 'a', end: 'b' }, 'a-b'],
])('the flags %j select the range %s', (flags, expected) => {
  const range = parseRange(flags, formats);
  expect(range && [range.start, range.end].map((key) => Buffer.from(key).toString()).join('-')).toBe(expected);
});

test.each(['a', 'b'])('a range from b to %s is an error', (end) => {
  expect(() => parseRange({ start: 'b', end }, formats)).toThrow('--end must sort after --start');
});
