import type { kvrpcpb } from '@tikv-client/kvproto';

/** One phase of a store's work for a request. Times are in milliseconds since the request began. */
export interface StoreSpan {
  readonly name: string;
  readonly startMs: number;
  readonly endMs: number;
  /** Whether it overlaps the next phase. */
  readonly parallel: boolean;
  readonly parts: readonly StoreSpan[];
}

/** A phase as a store reports it: a duration and subphases. */
interface ReportedPhase {
  readonly name: string;
  /** 0 means the total of its subphases. */
  readonly nanos: bigint;
  readonly parts?: readonly ReportedPhase[];
  readonly parallel?: boolean;
}

/**
 * Converts a store's timing details to spans with client-go's names. Stores report only durations, so the phases are
 * laid out in sequence. Phases of zero length are omitted.
 */
export function storeSpan(details: kvrpcpb.ExecDetailsV2 | undefined): StoreSpan | undefined {
  const { timeDetailV2: time, scanDetailV2: scan, writeDetail: write } = details ?? {};
  if (time === undefined || time.totalRpcWallTimeNs === 0n) return undefined;
  const reading = { name: 'tikv.RocksDBBlockRead', nanos: scan?.rocksdbBlockReadNanos ?? 0n };
  return placed(
    {
      name: 'tikv.RPC',
      nanos: time.totalRpcWallTimeNs,
      parts: [
        {
          name: 'tikv.Wait',
          nanos: time.waitWallTimeNs,
          parts: [{ name: 'tikv.GetSnapshot', nanos: scan?.getSnapshotNanos ?? 0n }],
        },
        { name: 'tikv.Process', nanos: time.processWallTimeNs, parts: write === undefined ? [reading] : [] },
        { name: 'tikv.Suspend', nanos: time.processSuspendWallTimeNs },
        ...(write === undefined ? [] : [writing(write)]),
      ],
    },
    0,
  );
}

function writing(write: kvrpcpb.WriteDetail): ReportedPhase {
  return {
    name: 'tikv.AsyncWrite',
    nanos: 0n,
    parts: [
      { name: 'tikv.StoreBatchWait', nanos: write.storeBatchWaitNanos },
      { name: 'tikv.ProposeSendWait', nanos: write.proposeSendWaitNanos },
      {
        name: 'tikv.PersistLog',
        nanos: write.persistLogNanos,
        // The followers may form a quorum before the leader has persisted the entry.
        parallel: true,
        parts: [
          { name: 'tikv.RaftDBWriteWait', nanos: write.raftDbWriteLeaderWaitNanos },
          { name: 'tikv.RaftDBWriteWAL', nanos: write.raftDbSyncLogNanos },
          { name: 'tikv.RaftDBWriteMemtable', nanos: write.raftDbWriteMemtableNanos },
        ],
      },
      { name: 'tikv.CommitLog', nanos: write.commitLogNanos },
      { name: 'tikv.ApplyBatchWait', nanos: write.applyBatchWaitNanos },
      {
        name: 'tikv.ApplyLog',
        nanos: write.applyLogNanos,
        parts: [
          { name: 'tikv.ApplyMutexLock', nanos: write.applyMutexLockNanos },
          { name: 'tikv.ApplyWriteLeaderWait', nanos: write.applyWriteLeaderWaitNanos },
          { name: 'tikv.ApplyWriteWAL', nanos: write.applyWriteWalNanos },
          { name: 'tikv.ApplyWriteMemtable', nanos: write.applyWriteMemtableNanos },
        ],
      },
    ],
  };
}

function placed({ name, nanos, parts = [], parallel = false }: ReportedPhase, startMs: number): StoreSpan {
  const found: StoreSpan[] = [];
  let at = startMs;
  for (const part of parts) {
    const span = placed(part, at);
    if (span.endMs === span.startMs) continue;
    found.push(span);
    if (!span.parallel) at = span.endMs;
  }
  return { name, startMs, endMs: nanos === 0n ? at : startMs + Number(nanos) / 1e6, parallel, parts: found };
}
