import { cpuMicrosOf } from './proc.js';

/** The output of one measured client process. Fields that end in `Micros` are user plus system CPU time. */
export interface Measurement {
  readonly operations: number;
  readonly seconds: number;
  readonly cpuMicros: number;
  /** The server's CPU time in the same interval. 0 if it is unavailable. */
  readonly serverCpuMicros: number;
  /** CPU time of an `etcd-tikv` sequencer behind the server, and of its TiKV cluster. Undefined if there is none. */
  readonly sequencerCpuMicros?: number | undefined;
  readonly tikvCpuMicros?: number | undefined;
  /** Latency in microseconds; 0: not measured. */
  readonly p50: number;
  readonly p99: number;
  /** Requests per frame, or puts per WAL write, if the measured implementation batches. */
  readonly packed?: number | undefined;
  /** The total resident memory of the servers at the end. Undefined if it was not read. */
  readonly serverBytes?: number | undefined;
}

const minWarmUpMs = 1500;
const longestWarmUpMs = 15_000;
/** The number of warm-up operations. Operations on many keys need fewer. */
const warmOperations = Number(process.env['BENCH_WARM_OPERATIONS'] ?? 20_000);

/**
 * Waits until code and connections are warm, for at most `longestWarmUpMs`. It requires both a duration and a number of
 * operations, because a busy machine may complete too few operations for the JIT compiler in that time.
 */
export async function warmUp(done: () => number): Promise<void> {
  const begin = performance.now();
  for (;;) {
    await pause(50);
    const elapsed = performance.now() - begin;
    if (elapsed > longestWarmUpMs || (elapsed > minWarmUpMs && done() > warmOperations)) return;
  }
}

/** Waits for `seconds`, and returns the resources that this process and the server used in that time. */
export async function measured(
  seconds: number,
): Promise<Pick<Measurement, 'seconds' | 'cpuMicros' | 'serverCpuMicros'>> {
  const cpu = process.cpuUsage();
  const server = serverCpuMicros();
  const begin = performance.now();
  await pause(seconds * 1000);
  const elapsed = (performance.now() - begin) / 1000;
  const used = process.cpuUsage(cpu);
  return { seconds: elapsed, cpuMicros: used.user + used.system, serverCpuMicros: serverCpuMicros() - server };
}

function serverCpuMicros(): number {
  return cpuMicrosOf(process.env['BENCH_SERVER_PID']);
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, ms);
  });
}
