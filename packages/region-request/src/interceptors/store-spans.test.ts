import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { storeSpan } from './store-spans.js';
import type { StoreSpan } from './store-spans.js';

const ms = (count: number): bigint => BigInt(count) * 1_000_000n;

/** The name, start and end of each span, outer ones first. */
function shown(span: StoreSpan | undefined): string[] {
  if (span === undefined) return [];
  const { name, startMs, endMs, parallel, parts } = span;
  return [`${name.replace('tikv.', '')} ${startMs}-${endMs}${parallel ? ' beside' : ''}`, ...parts.flatMap(shown)];
}

const time = { totalRpcWallTimeNs: ms(1000) };
const busy = {
  ...time,
  waitWallTimeNs: ms(100),
  processWallTimeNs: ms(500),
  processSuspendWallTimeNs: ms(50),
};
const scan = { getSnapshotNanos: ms(80), rocksdbBlockReadNanos: ms(200) };
const write = {
  storeBatchWaitNanos: ms(10),
  proposeSendWaitNanos: ms(10),
  persistLogNanos: ms(100),
  raftDbWriteLeaderWaitNanos: ms(20),
  raftDbSyncLogNanos: ms(30),
  raftDbWriteMemtableNanos: ms(30),
  commitLogNanos: ms(200),
  applyBatchWaitNanos: ms(20),
  applyLogNanos: ms(300),
  applyMutexLockNanos: ms(10),
  applyWriteLeaderWaitNanos: ms(10),
  applyWriteWalNanos: ms(80),
  applyWriteMemtableNanos: ms(50),
};
const reads = ['RPC 0-1000', 'Wait 0-100', 'GetSnapshot 0-80', 'Process 100-600'];

describe('client-go: internal/client/client_test.go > TestTraceExecDetails: the phases of a request are laid out in sequence', () => {
  test.each<[string, Parameters<typeof kvrpcpb.ExecDetailsV2.fromPartial>[0], string[]]>([
    ['nothing told', {}, []],
    ['no time told', { timeDetailV2: {} }, []],
    ['the whole alone', { timeDetailV2: time }, ['RPC 0-1000']],
    ['a read', { timeDetailV2: busy, scanDetailV2: scan }, [...reads, 'RocksDBBlockRead 100-300', 'Suspend 600-650']],
    [
      'a write, whose reading is no part of its own',
      { timeDetailV2: busy, scanDetailV2: scan, writeDetail: {} },
      [...reads, 'Suspend 600-650'],
    ],
    [
      'a write that went through the log',
      { timeDetailV2: time, scanDetailV2: { getSnapshotNanos: ms(80) }, writeDetail: write },
      [
        'RPC 0-1000',
        'Wait 0-80',
        'GetSnapshot 0-80',
        'AsyncWrite 80-620',
        'StoreBatchWait 80-90',
        'ProposeSendWait 90-100',
        'PersistLog 100-200 beside',
        'RaftDBWriteWait 100-120',
        'RaftDBWriteWAL 120-150',
        'RaftDBWriteMemtable 150-180',
        'CommitLog 100-300',
        'ApplyBatchWait 300-320',
        'ApplyLog 320-620',
        'ApplyMutexLock 320-330',
        'ApplyWriteLeaderWait 330-340',
        'ApplyWriteWAL 340-420',
        'ApplyWriteMemtable 420-470',
      ],
    ],
  ])('%s', (_, details, wanted) => {
    expect(shown(storeSpan(kvrpcpb.ExecDetailsV2.fromPartial(details)))).toEqual(wanted);
  });

  test('no details at all', () => {
    expect(storeSpan(undefined)).toBeUndefined();
  });
});
