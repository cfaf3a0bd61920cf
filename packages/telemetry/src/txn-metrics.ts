import type { Meter } from '@opentelemetry/api';
import { ReadConflictError, WriteConflictError } from '@tikv-client/errors';
import { metricPrefix } from '@tikv-client/region-request';
import type { Clock } from '@tikv-client/runtime';
import type { CommitResult, ObserveWork } from '@tikv-client/txnkv';
import { callSeconds, writtenBytes, writtenKeys } from './instruments.js';

/** client-go's label values for the calls of transactions and snapshots. */
const callTypes = {
  get: 'get',
  batchGet: 'batch_get',
  lockKeys: 'lock_keys',
  commit: 'commit',
  rollback: 'rollback',
} as const;

/** Measures transactions, by client-go's names and labels. */
export function txnMetrics(meter: Meter, clock: Pick<Clock, 'monotonic'>): ObserveWork {
  const histogram = (name: string, options: object, description: string) =>
    meter.createHistogram(metricPrefix + name, { ...options, description });
  const counter = (name: string, description: string) => meter.createCounter(metricPrefix + name, { description });
  const calls = histogram('txn_cmd_duration_seconds', callSeconds, 'Duration of transaction and snapshot calls');
  const keysWritten = histogram('txn_write_kv_num', writtenKeys, 'Keys per committed transaction');
  const bytesWritten = histogram(
    'txn_write_size_bytes',
    writtenBytes,
    'Bytes of keys and values per committed transaction',
  );
  const commits = {
    '2pc': counter('commit_txn_counter', 'Two-phase commits, and all failed commits'),
    async: counter('async_commit_txn_counter', 'Async commits'),
    '1pc': counter('one_pc_txn_counter', 'One-phase commits'),
  };
  const conflicts = counter('txn_write_conflict_counter', 'Write conflicts');
  const readConflicts = counter('txn_read_conflict_counter', 'Serializable commits that failed their validation');
  const flushSeconds = histogram('pipelined_flush_duration', callSeconds, 'Duration of pipelined flushes');
  const flushKeys = histogram('pipelined_flush_len', writtenKeys, 'Keys per pipelined flush');
  const flushBytes = histogram('pipelined_flush_size', writtenBytes, 'Bytes of keys and values per pipelined flush');
  const resolutions = counter('lock_resolver_actions_total', 'Lock resolver actions');
  return async (about, work) => {
    const start = clock.monotonic();
    const seconds = (): number => (clock.monotonic() - start) / 1000;
    if (about.name === 'resolveLocks') {
      resolutions.add(1, { type: about.access === 'read' ? 'resolve' : 'resolve_for_write' });
      return work();
    }
    if (about.name === 'flush') {
      flushKeys.record(about.keys);
      flushBytes.record(about.bytes);
      return work().finally(() => flushSeconds.record(seconds()));
    }
    try {
      const result = await work();
      if (about.name === 'commit') {
        const { mode } = result as CommitResult;
        if (mode !== undefined) {
          commits[mode].add(1, { type: 'ok' });
          keysWritten.record(about.keys);
          bytesWritten.record(about.bytes);
        }
      }
      return result;
    } catch (error) {
      if (about.name === 'commit') commits['2pc'].add(1, { type: 'err' });
      if (error instanceof WriteConflictError) conflicts.add(1);
      if (error instanceof ReadConflictError) readConflicts.add(1, { type: error.reason });
      throw error;
    } finally {
      calls.record(seconds(), { type: callTypes[about.name] });
    }
  };
}
