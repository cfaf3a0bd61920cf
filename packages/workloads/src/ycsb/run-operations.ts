import type { Clock } from '@tikv-client/runtime';
import type { Pair, RawTarget } from '../target/raw-target.js';
import type { RunStatistics } from '../measure/run-statistics.js';
import { runWorkers } from '../workload/run-workers.js';
import type { RunLimits } from '../workload/run-workers.js';
import type { Operation, OperationSource } from './operations.js';
import { recordKey, uniqueValue } from './operations.js';

export interface RunOperationsOptions extends RunLimits {
  readonly concurrency: number;
  readonly valueBytes: number;
  /** Stops the run early. Operations in flight are awaited. */
  readonly signal: AbortSignal;
}

/** Performs one operation. `value` generates a unique value. */
export type Perform = (operation: Operation, value: () => Uint8Array) => Promise<void>;

/** Runs operations with `concurrency` workers until a limit is reached. Failed calls are counted, not thrown. */
export async function runOperations(
  source: OperationSource,
  perform: Perform,
  options: RunOperationsOptions,
  {
    clock,
    statistics,
    nextStamp,
  }: { readonly clock: Clock; readonly statistics: RunStatistics; readonly nextStamp: () => number },
): Promise<void> {
  const { concurrency, valueBytes } = options;
  await runWorkers(Array.from({ length: concurrency }), options, { clock, statistics }, () => {
    const operation = source.next();
    return {
      kind: operation.kind,
      work: () => perform(operation, () => uniqueValue(nextStamp(), valueBytes)),
      ended: () => {
        if (operation.kind === 'insert') source.settle(operation.record);
      },
    };
  });
}

/** Writes `records` records, in batches. */
export async function loadRecords(
  write: (pairs: readonly Pair[]) => Promise<void>,
  {
    records,
    valueBytes,
    signal,
    batch = 512,
  }: {
    readonly records: number;
    readonly valueBytes: number;
    readonly signal: AbortSignal;
    /** The number of records in one write. */
    readonly batch?: number | undefined;
  },
  nextStamp: () => number,
): Promise<void> {
  for (let from = 0; from < records; from += batch) {
    signal.throwIfAborted();
    const count = Math.min(batch, records - from);
    await write(
      Array.from({ length: count }, (_, i) => ({
        key: recordKey(from + i),
        value: uniqueValue(nextStamp(), valueBytes),
      })),
    );
  }
}

/** Runs operations on raw keys. `onConflict` is called when a compare-and-swap loses a race. */
export function performRaw(
  target: Pick<RawTarget, 'get' | 'put' | 'scan' | 'compareAndSwap'>,
  onConflict: () => void,
): Perform {
  return async (operation, value) => {
    const key = recordKey(operation.record);
    switch (operation.kind) {
      case 'read':
        await target.get(key);
        return;
      case 'update':
      case 'insert':
        await target.put(key, value());
        return;
      case 'scan':
        await target.scan(key, new Uint8Array(0), operation.scanLength);
        return;
      case 'readModifyWrite': {
        const found = await target.get(key);
        if (!(await target.compareAndSwap(key, found, value())).swapped) onConflict();
      }
    }
  };
}
