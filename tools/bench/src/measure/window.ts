import { cpuMicrosOf } from './proc.js';

/** What one measured client process prints. Micros are of CPU time, user and system. */
export interface Measurement {
  readonly operations: number;
  readonly seconds: number;
  readonly cpuMicros: number;
  /** CPU time of the server in the same seconds; 0 where it cannot be known. */
  readonly serverCpuMicros: number;
  /** CPU time of an `etcd-tikv` sequencer behind the server, and of its TiKV cluster. Undefined if there is none. */
  readonly sequencerCpuMicros?: number | undefined;
  readonly tikvCpuMicros?: number | undefined;
  /** Latency in microseconds; 0: not measured. */
  readonly p50: number;
  readonly p99: number;
  /** Requests per frame, or puts per write of the log, where the contender packs. */
  readonly packed?: number | undefined;
  /** Resident memory of the servers at the end, added up; undefined: not read. */
  readonly serverBytes?: number | undefined;
}

const leastWarmUpMs = 1500;
const longestWarmUpMs = 15_000;
/** Operations on many keys need fewer. */
const warmOperations = Number(process.env['BENCH_WARM_OPERATIONS'] ?? 20_000);

/**
 * Waits until code and connections are warm, by time and by operations: on a busy machine seconds alone may be too few
 * operations for the compiler.
 */
export async function warmUp(done: () => number): Promise<void> {
  const begin = performance.now();
  for (;;) {
    await pause(50);
    const elapsed = performance.now() - begin;
    if (elapsed > longestWarmUpMs || (elapsed > leastWarmUpMs && done() > warmOperations)) return;
  }
}

/** Lets `seconds` go by and returns what this process and the server used in them. */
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
