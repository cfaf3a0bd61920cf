import { expect, test } from 'vitest';
import { durationMs, readValue } from './flag-values.js';

test.each([
  ['1_000', '1000'],
  ['0b101', '5'],
  ['0o17', '15'],
  ['0X_ff', '255'],
  ['007', '7'],
  ['18446744073709551615', String(Number.MAX_SAFE_INTEGER)],
])('the integer %s is %s', (written, value) => {
  expect(readValue(written, 'integer')).toEqual({ value });
});

test.each([
  ['18446744073709551616', 'integer', 'value out of range'],
  ['9223372036854775808', 'signed integer', 'value out of range'],
  ['+1', 'integer', 'parse error'],
  ['1__0', 'integer', 'parse error'],
  ['1_', 'integer', 'parse error'],
  ['', 'integer', 'parse error'],
  ['5', 'duration', 'parse error'],
  ['-+5s', 'duration', 'parse error'],
  ['yes', 'boolean', 'parse error'],
] as const)('%j is not a valid %s', (written, kind, problem) => {
  expect(readValue(written, kind)).toEqual({ problem });
});

test.each([
  ['0100', 'integer', '100', 'octal'],
  ['tRUE', 'boolean', 'tRUE', 'etcd rejects'],
  ['-5s', 'duration', '0', 'negative'],
] as const)('%s as %s is %s, with a remark', (written, kind, value, remark) => {
  expect(readValue(written, kind)).toEqual({ value, remark: expect.stringContaining(remark) });
});

test('the smallest signed integer stays negative', () => {
  expect(readValue('-9223372036854775808', 'signed integer')).toEqual({ value: String(-Number.MAX_SAFE_INTEGER) });
});

test('durations have all the forms that Go reads', () => {
  expect(['.5s', '2.s', '+1m', '+0', '3000\u03bcs', '3000\u00b5s'].map(durationMs)).toEqual([
    500, 2000, 60_000, 0, 3, 3,
  ]);
});

test('the scheme of a URL may be in upper case', () => {
  expect(readValue('HTTP://A:1, Unix://B', 'urls')).toEqual({ value: 'http://A:1, unix://B' });
});
