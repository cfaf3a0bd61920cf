import { GCProfiler, getHeapStatistics, promiseHooks } from 'node:v8';

/** What a process can count about itself. A meter starts counting, and returns a function that stops it. */
export const meters = {
  /** Microseconds of CPU, in all threads. */
  cpu(): () => number {
    const before = process.cpuUsage();
    return () => {
      const { user, system } = process.cpuUsage(before);
      return user + system;
    };
  },
  /** Bytes allocated on V8's heap: its growth, plus what the collections in between freed. */
  bytes(): () => number {
    const profiler = new GCProfiler();
    profiler.start();
    const before = getHeapStatistics().used_heap_size;
    return () => {
      let bytes = getHeapStatistics().used_heap_size - before;
      for (const { beforeGC, afterGC } of profiler.stop().statistics) {
        bytes += beforeGC.heapStatistics.usedHeapSize - afterGC.heapStatistics.usedHeapSize;
      }
      return bytes;
    };
  },
  /** Promises created. The hook deoptimizes code, so use this meter last. */
  promises(): () => number {
    let count = 0;
    const stop = promiseHooks.onInit(() => (count += 1)) as () => void;
    return () => {
      stop();
      return count;
    };
  },
};

export type Meter = keyof typeof meters;
