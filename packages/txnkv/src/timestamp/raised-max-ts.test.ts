import { commands } from '@tikv-client/kvproto';
import { expect, test } from 'vitest';
import { raisedMaxTs } from './raised-max-ts.js';

const unbounded = 2n ** 64n - 1n;

function raised(name: keyof typeof commands, fields: object): bigint {
  return raisedMaxTs(name, commands[name].request.fromPartial(fields));
}

test.each([
  ['KvGet', 'version'],
  ['KvBatchGet', 'version'],
  ['KvScan', 'version'],
  ['KvBufferBatchGet', 'version'],
  ['KvPessimisticLock', 'forUpdateTs'],
  ['KvPrewrite', 'startVersion'],
  ['KvPrewrite', 'forUpdateTs'],
  ['KvFlush', 'startTs'],
  ['KvCheckTxnStatus', 'lockTs'],
  ['KvCheckTxnStatus', 'callerStartTs'],
  ['KvCheckTxnStatus', 'currentTs'],
  ['KvCheckSecondaryLocks', 'startVersion'],
  ['KvCleanup', 'startVersion'],
  ['KvScanLock', 'maxVersion'],
] as const)('%s raises max_ts to its %s, unless that is 2^64 - 1', (name, field) => {
  expect(raised(name, { [field]: 7n })).toBe(7n);
  expect(raised(name, { [field]: unbounded })).toBe(0n);
});

test('2^64 - 1 in one field does not hide another', () => {
  expect(raised('KvCheckTxnStatus', { lockTs: 3n, callerStartTs: 7n, currentTs: unbounded })).toBe(7n);
  expect(raised('KvCheckTxnStatus', { lockTs: 9n, callerStartTs: unbounded, currentTs: 5n })).toBe(9n);
});

test('stale reads and commit timestamps raise nothing', () => {
  expect(raised('KvGet', { version: 7n, context: { staleRead: true } })).toBe(0n);
  expect(raised('KvPrewrite', { startVersion: 1n, minCommitTs: 7n, maxCommitTs: 9n })).toBe(1n);
  expect(raised('KvCommit', { startVersion: 1n, commitVersion: 7n })).toBe(0n);
});
