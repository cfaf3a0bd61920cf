import { performance } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { MemoryLimits } from '../server/memory-budget.js';
import { memoryLimitsOf, nodeOptionsOfProcess } from './memory-limits.js';

/** Node does not guarantee that a V8 flag works when it is set after the start. Add a version only after measuring it. */
const measuredNodeVersions = new Set([20, 22, 24]);
/** V8's options for the collector. The limits of the old generation are not among them. */
const gcOption =
  /^"?--(no-?)?(heap-growing|minor-(gc|ms|mc)|(max|min)-semi-space|initial-(heap|old)|optimize-for-size)|^"?--.*scaveng/;

/** The growth of the heap after which a full collection should start, and the most that this may be of a limit. */
const headroom = { bytes: 64 * 1024 * 1024, maxShare: 1 / 16 };
/** The maximum is V8's own. A heap that would get less than the minimum is large enough to be left to V8. */
const growthPercent = { min: 30, max: 300 };
/** From this event-loop utilization on, V8 chooses the growth itself. */
const busyUtilization = 0.6;
/** A changed flag invalidates the compile cache, which a start uses. */
const startDelayMs = 5_000;
const intervalMs = 1_000;

/** The process whose collector is tuned. */
export interface GcHost {
  readonly nodeVersion: string;
  /** The words of `NODE_OPTIONS`, followed by Node's own arguments. */
  readonly nodeOptions: readonly string[];
  readonly limits: MemoryLimits;
  readonly usedHeapBytes: () => number;
  /** Returns the event loop's utilization since the previous call, from 0 to 1. */
  readonly utilization: () => number;
  readonly setFlag: (flag: string) => void;
}

/**
 * Adapts V8's collector to a small heap with many buffers, for the life of the process. Under a light load V8 lets such
 * a heap grow by only 8 MiB, and counts new buffers against that, so a server runs a full collection every few seconds.
 * Only a command may call this, never a library.
 */
export function tuneGc(
  clock: Pick<Clock, 'setTimer'>,
  logger: Pick<Logger, 'info'>,
  host: GcHost = thisProcess(),
): void {
  clock.setTimer(startDelayMs, () => start(clock, logger, host)).unref();
}

function start(clock: Pick<Clock, 'setTimer'>, logger: Pick<Logger, 'info'>, host: GcHost): void {
  const reason = reasonToSkip(host);
  if (reason !== undefined) {
    logger.info('not tuning the garbage collector', { reason });
    return;
  }
  const { heapLimitBytes, memoryLimitBytes } = host.limits;
  const bytes = Math.min(headroom.bytes, headroom.maxShare * Math.min(heapLimitBytes, memoryLimitBytes));
  logger.info('tuning the garbage collector', { 'headroom-bytes': Math.round(bytes) });
  let current = 0;
  const adapt = (): void => {
    const isBusy = host.utilization() >= busyUtilization;
    const percent = Math.min(growthPercent.max, Math.round((100 * bytes) / host.usedHeapBytes()));
    // 0 is V8's default.
    const wanted = isBusy || percent < growthPercent.min ? 0 : percent;
    if (wanted !== current) host.setFlag(`--heap-growing-percent=${wanted}`);
    current = wanted;
    clock.setTimer(intervalMs, adapt).unref();
  };
  adapt();
}

function reasonToSkip({ nodeVersion, nodeOptions }: GcHost): string | undefined {
  if (!measuredNodeVersions.has(Number.parseInt(nodeVersion, 10))) return `it was not measured on Node ${nodeVersion}`;
  const given = nodeOptions.find((word) => gcOption.test(word.replaceAll('_', '-')));
  return given === undefined ? undefined : `Node was started with ${given}`;
}

function thisProcess(): GcHost {
  let last = performance.eventLoopUtilization();
  return {
    nodeVersion: process.versions.node,
    nodeOptions: nodeOptionsOfProcess(),
    limits: memoryLimitsOf(),
    usedHeapBytes: () => getHeapStatistics().used_heap_size,
    utilization() {
      const before = last;
      last = performance.eventLoopUtilization();
      return performance.eventLoopUtilization(last, before).utilization;
    },
    setFlag: setFlagsFromString,
  };
}
