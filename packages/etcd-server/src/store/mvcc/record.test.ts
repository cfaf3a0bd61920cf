import { expect, test } from 'vitest';
import { encodeRecord, readRecordFields, readRecordHead } from './record.js';

test('a truncated record is rejected', () => {
  const record = encodeRecord({
    key: Buffer.from('k'),
    created: 300,
    modified: 300,
    version: 1,
    value: new Uint8Array(),
    lease: 300n,
  });
  expect(readRecordFields(record)).toMatchObject({ created: 300, modified: 300, version: 1, lease: 300n });
  expect(() => readRecordFields(record.subarray(0, -1))).toThrow('a record is truncated');
  expect(() => readRecordHead(new Uint8Array())).toThrow('a record is truncated');
});
