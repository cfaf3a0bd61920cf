import type { kvrpcpb } from '@tikv-client/kvproto';

/** Totals of the work that stores report in `kvrpcpb.ExecDetailsV2`. A field is absent if no store reported it. */
export interface StoreWork {
  readonly scan?: Partial<kvrpcpb.ScanDetailV2> | undefined;
  readonly time?: Partial<kvrpcpb.TimeDetailV2> | undefined;
  readonly write?: Partial<kvrpcpb.WriteDetail> | undefined;
  /** Scheduling statistics of reads in the stores' thread pools. */
  readonly pool?: PoolWork | undefined;
}

/** Summary of one quantity over thread-pool tasks. */
export interface PoolMeasure {
  readonly total: bigint;
  readonly most: bigint;
  readonly least: bigint;
  /** Number of samples. */
  readonly samples: bigint;
}

/**
 * Statistics of tasks in the stores' thread pools. Each request is a task that is polled until it is done. Times are in
 * nanoseconds.
 */
export interface PoolWork {
  /** Polls per task. */
  readonly polls: PoolMeasure;
  /** How often each task was queued. */
  readonly dispatches: PoolMeasure;
  readonly wallNanos: PoolMeasure;
  readonly queueWaitNanos: PoolMeasure;
  readonly wakeWaitNanos: PoolMeasure;
  readonly pollCpuNanos: PoolMeasure;
  readonly pollWallNanos: PoolMeasure;
  /**
   * The number of other tasks' time slices that a task waited for. There are no samples unless the stores use fair
   * queueing.
   */
  readonly turnsWaited: PoolMeasure;
}

export function workOf(details: kvrpcpb.ExecDetailsV2 | undefined): StoreWork {
  if (details === undefined) return {};
  const { scanDetailV2, timeDetailV2, writeDetail, readPoolTaskDetails } = details;
  return {
    ...(scanDetailV2 === undefined ? {} : { scan: scanDetailV2 }),
    ...(timeDetailV2 === undefined ? {} : { time: timeDetailV2 }),
    ...(writeDetail === undefined ? {} : { write: writeDetail }),
    ...(readPoolTaskDetails === undefined ? {} : { pool: poolWorkOf(readPoolTaskDetails) }),
  };
}

/** Sums two totals without changing them. */
export function mergeWork(a: StoreWork, b: StoreWork): StoreWork {
  const merged: Record<string, object> = {};
  for (const part of ['scan', 'time', 'write'] as const) {
    const sum = add(a[part], b[part]);
    if (sum !== undefined) merged[part] = sum;
  }
  const pool = a.pool === undefined || b.pool === undefined ? (a.pool ?? b.pool) : mergePools(a.pool, b.pool);
  return pool === undefined ? merged : { ...merged, pool };
}

/** The mean of a measure, or `undefined` if it has no samples. */
export function meanOf({ total, samples }: PoolMeasure): number | undefined {
  return samples === 0n ? undefined : Number(total) / Number(samples);
}

function add(a: object | undefined, b: object | undefined): object | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  const sum: Record<string, unknown> = { ...a };
  for (const [name, value] of Object.entries(b)) {
    const before = sum[name];
    sum[name] = typeof value === 'bigint' && typeof before === 'bigint' ? before + value : value;
  }
  return sum;
}

function poolWorkOf(task: kvrpcpb.PoolTaskDetails): PoolWork {
  const { pollCount, dispatchCount } = task;
  const once = (value: bigint): PoolMeasure => measure(value, value, value, 1n);
  const turns = task.fairQueueEnabled ? dispatchCount : 0n;
  return {
    polls: once(pollCount),
    dispatches: once(dispatchCount),
    wallNanos: task.totalWallNanos === 0n ? measure(0n, 0n, 0n, 0n) : once(task.totalWallNanos),
    queueWaitNanos: timed(task.totalQueueWaitNanos, task.maxQueueWaitNanos, task.minQueueWaitNanos, dispatchCount),
    wakeWaitNanos: timed(task.totalWakeWaitNanos, task.maxWakeWaitNanos, task.minWakeWaitNanos, dispatchCount),
    pollCpuNanos: timed(task.pollCpuNanos, task.maxPollCpuNanos, task.minPollCpuNanos, pollCount),
    pollWallNanos: timed(task.pollWallNanos, task.maxPollWallNanos, task.minPollWallNanos, pollCount),
    turnsWaited: measure(
      task.totalFairQueueWaitedTaskSlices,
      task.maxFairQueueWaitedTaskSlices,
      task.minFairQueueWaitedTaskSlices,
      turns,
    ),
  };
}

/** Stores report an unmeasured time as 0, so that does not count as a sample. */
function timed(total: bigint, most: bigint, least: bigint, samples: bigint): PoolMeasure {
  return measure(total, most, least, most === 0n ? 0n : samples);
}

function measure(total: bigint, most: bigint, least: bigint, samples: bigint): PoolMeasure {
  return samples === 0n ? { total: 0n, most: 0n, least: 0n, samples } : { total, most, least, samples };
}

function mergePools(a: PoolWork, b: PoolWork): PoolWork {
  const merged: Record<string, PoolMeasure> = {};
  for (const name of Object.keys(a) as (keyof PoolWork)[]) merged[name] = mergeMeasures(a[name], b[name]);
  return merged as unknown as PoolWork;
}

function mergeMeasures(a: PoolMeasure, b: PoolMeasure): PoolMeasure {
  if (a.samples === 0n || b.samples === 0n) return a.samples === 0n ? b : a;
  return {
    total: a.total + b.total,
    most: a.most > b.most ? a.most : b.most,
    least: a.least < b.least ? a.least : b.least,
    samples: a.samples + b.samples,
  };
}
