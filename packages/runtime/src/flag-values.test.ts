import { expect, test } from 'vitest';
import { formatDuration, parseBoolean, parseDuration } from './flag-values.js';

test('a duration can have fractions and several units', () => {
  expect(['0', '1m30s', '1.5h', '1d1ms', '500us'].map(parseDuration)).toEqual([0, 90_000, 5_400_000, 86_400_001, 0.5]);
});

test.each(['', '+', '5', 's', '.s', '-1s', '1h5', '1h 5m', ' 1s', '1S', '1w'])('%j is not a duration', (text) => {
  expect(parseDuration(text)).toBeUndefined();
});

test('a duration is formatted with every unit that it needs', () => {
  expect([0, 250, 5_400_000, 90_061_000].map(formatDuration)).toEqual(['0s', '250ms', '1h30m', '1d1h1m1s']);
});

test.each([
  [['1', 't', 'True'], true],
  [['0', 'F', 'false'], false],
  [['', 'yes', '10'], undefined],
])('the booleans %j are %s', (texts, value) => {
  expect(texts.map(parseBoolean)).toEqual([value, value, value]);
});
