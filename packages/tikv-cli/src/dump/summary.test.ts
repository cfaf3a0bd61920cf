import { expect, test } from 'vitest';
import type { Formats } from '../format/formats.js';
import { startOfDump } from './dump-format.js';
import type { DumpHeader, DumpPosition } from './dump-format.js';
import { describeContents, describeSource, summaryOf } from './summary.js';

const formats = {
  keyText: (key: Uint8Array) => String(key),
  keyJson: (name: string, key: Uint8Array) => ({ [name]: String(key) }),
} as Formats;

function positionOf(data: DumpHeader['data'], start = '', end = ''): DumpPosition {
  const range = { start: Buffer.from(start), end: Buffer.from(end) };
  const header: DumpHeader = { data, apiVersion: 'v1', clusterId: 7n, keyspace: null, timestamp: 0n, ...range };
  return { ...startOfDump, header, keys: 2, bytes: 4 };
}

test('only a transactional dump is described as a snapshot', () => {
  expect(describeContents(positionOf('txn'))).toMatch(/^2 keys \(4 bytes\) as of 0 /);
  expect(describeContents(positionOf('raw'))).toMatch(/^2 raw keys \(4 bytes; not a snapshot\) read since 0 /);
});

test.each([
  ['', '', 'all keys', []],
  ['a', '', 'keys from a', ['start']],
  ['', 'b', 'keys before b', ['end']],
  ['a', 'b', 'keys from a and before b', ['start', 'end']],
])('the range from "%s" to "%s" is described without its open bounds', (start, end, text, fields) => {
  const position = positionOf('txn', start, end);
  expect(describeSource(position, formats)).toBe(`Source: cluster 7, ${text}`);
  expect(['start', 'end'].filter((field) => field in summaryOf(position, formats))).toEqual(fields);
});
