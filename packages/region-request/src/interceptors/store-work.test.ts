import { kvrpcpb } from '@tikv-client/kvproto';
import { describe, expect, test } from 'vitest';
import { meanOf, mergeWork, workOf } from './store-work.js';
import type { PoolWork } from './store-work.js';

const details = (task: Parameters<typeof kvrpcpb.PoolTaskDetails.fromPartial>[0]) =>
  workOf(kvrpcpb.ExecDetailsV2.fromPartial({ readPoolTaskDetails: task }));

const first = details({
  pollCount: 5n,
  dispatchCount: 3n,
  totalWallNanos: 10n,
  totalQueueWaitNanos: 6n,
  maxQueueWaitNanos: 3n,
  minQueueWaitNanos: 1n,
  fairQueueEnabled: true,
  totalFairQueueWaitedTaskSlices: 9n,
  maxFairQueueWaitedTaskSlices: 5n,
  minFairQueueWaitedTaskSlices: 1n,
});
const second = details({
  pollCount: 2n,
  dispatchCount: 1n,
  totalQueueWaitNanos: 2n,
  maxQueueWaitNanos: 2n,
  minQueueWaitNanos: 2n,
  totalFairQueueWaitedTaskSlices: 100n,
  maxFairQueueWaitedTaskSlices: 100n,
  minFairQueueWaitedTaskSlices: 100n,
});

describe('client-go: util/execdetails_test.go', () => {
  test('TestPoolTaskDetailsMergeFromPBAndMerge: totals are added, the maximum and minimum are kept, and neither input changes', () => {
    const before = structuredClone(first);
    const merged = mergeWork(first, second).pool;
    expect(merged).toMatchObject({
      polls: { total: 7n, most: 5n, least: 2n, samples: 2n },
      dispatches: { total: 4n, most: 3n, least: 1n, samples: 2n },
      wallNanos: { total: 10n, most: 10n, least: 10n, samples: 1n },
      queueWaitNanos: { total: 8n, most: 3n, least: 1n, samples: 4n },
      turnsWaited: { total: 9n, most: 5n, least: 1n, samples: 3n },
    } satisfies Partial<PoolWork>);
    expect(first).toEqual(before);
  });

  test.each([
    ['before', details({ pollCount: 1n, dispatchCount: 1n }), first],
    ['behind', first, details({ pollCount: 1n, dispatchCount: 1n })],
  ])('TestPoolTaskDetailsMergeMinimumPresence: an unmeasured value, %s, does not become the minimum', (_, a, b) => {
    expect(mergeWork(a, b).pool?.queueWaitNanos).toEqual({ total: 6n, most: 3n, least: 1n, samples: 3n });
  });

  test('TestPoolTaskDetailsStringUsesAverageTimes, TestPoolTaskDetailsStringFormatsFractionalCountAverages: means are computed, and may be fractional', () => {
    const { pool } = mergeWork(first, second);
    if (pool === undefined) throw new Error('no pool');
    expect([meanOf(pool.queueWaitNanos), meanOf(pool.turnsWaited), meanOf(pool.polls)]).toEqual([2, 3, 3.5]);
  });

  test('TestPoolTaskDetailsStringOmitsZeroTimes, TestPoolTaskDetailsStringOmitsAverageWithNoSamples: there is no mean without samples', () => {
    const pool = details({ pollCount: 2n, dispatchCount: 2n }).pool;
    if (pool === undefined) throw new Error('no pool');
    for (const name of ['wallNanos', 'queueWaitNanos', 'wakeWaitNanos', 'pollCpuNanos', 'turnsWaited'] as const) {
      expect(meanOf(pool[name])).toBeUndefined();
    }
  });

  test('TestPoolTaskDetailsStringKeepsZeroFairQueueWait: a fair queue without waits reports zero', () => {
    const pool = details({ pollCount: 2n, dispatchCount: 2n, fairQueueEnabled: true }).pool;
    expect(pool?.turnsWaited).toEqual({ total: 0n, most: 0n, least: 0n, samples: 2n });
  });

  test('TestPoolTaskDetailsEmptyAndClone: responses without pool details change nothing', () => {
    expect(workOf(kvrpcpb.ExecDetailsV2.fromPartial({})).pool).toBeUndefined();
    expect(mergeWork(first, {})).toEqual(first);
    expect(mergeWork({}, first)).toEqual(first);
  });
});
