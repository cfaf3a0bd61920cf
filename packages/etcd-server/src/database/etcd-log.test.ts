import { expect, test } from 'vitest';
import { entryRecord, stateRecord } from '../../test/etcd-log-records.js';
import { endOfLog } from './etcd-log.js';

const log = Buffer.concat([stateRecord(4n), entryRecord(5n), entryRecord(6n), stateRecord(5n)]);

test('endOfLog returns the newest entry and the commit index', () => {
  expect(endOfLog(log)).toEqual({ committed: 5n, newest: 6n });
  expect(endOfLog(Buffer.alloc(0))).toEqual({ committed: 0n, newest: 0n });
});

test('preallocated space and a torn record are ignored', () => {
  expect(endOfLog(Buffer.concat([log, Buffer.alloc(1_000)]))).toEqual({ committed: 5n, newest: 6n });
  expect(endOfLog(Buffer.concat([log, entryRecord(7n).subarray(0, 20)]))).toEqual({ committed: 5n, newest: 6n });
});

test('an entry that overwrites later ones becomes the newest', () => {
  expect(endOfLog(Buffer.concat([log, entryRecord(6n), entryRecord(7n), entryRecord(6n)])).newest).toBe(6n);
});
