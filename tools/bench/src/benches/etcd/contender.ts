import type { Contender } from '../../measure/rounds.js';
import { say } from '../../measure/tables.js';
import type { Measurement } from '../../measure/window.js';
import type { Cluster } from './clusters.js';
import { puts } from './loads.js';
import type { ToolLoad, Width } from './loads.js';
import { megabytes } from './report.js';
import { runTool } from './tool.js';

/** The operations of the warm-up. Every member applies every put, and V8 optimizes that path after about 15,000. */
const warmOperations = Number(process.env['BENCH_WARM_OPERATIONS'] ?? 30_000);
/** The first operations of the warm-up are measured separately, as the cost on a newly started server. */
const coldOperations = 4_000;
/** The warm-up always uses many clients, because it would take minutes with a single client. */
const warmingWidth: Width = { clients: 64, connections: 8 };
/**
 * With fewer operations, p99 and CPU time (which has 10 ms resolution) are unreliable. Reaching this number can extend
 * a run with one call in flight on a slow disk.
 */
const minOperations = 1_000;
/**
 * The warm-up for each new number of clients. V8 optimizes the code again when the load changes between one caller and
 * many.
 */
const warmOperationsOfWidth = 4_000;
/** The number of keys that are stored for range requests to read. */
const keysToRead = 1_000;

/** Stores the keys that a read needs, runs the load until the servers are warm, and prints its initial cost. */
export async function warmUp(tool: string, cluster: Cluster, load: ToolLoad): Promise<void> {
  const run = (total: number, what: ToolLoad): Promise<Measurement> =>
    runTool(tool, cluster, warmingWidth, total, what);
  if (!load.writes) await run(keysToRead, { request: puts, writes: true });
  const { operations, serverCpuMicros } = await run(coldOperations, load);
  const { serverBytes } = await run(Math.max(1, warmOperations - coldOperations), load);
  const first = `${Math.round(serverCpuMicros / operations)} µs of server CPU for each of the first ${operations}`;
  say(`${cluster.name}: ${first}, ${megabytes(serverBytes)} MB resident after ${warmOperations}`);
}

/**
 * Measures a cluster with etcd's benchmark tool. The tool takes a request count, not a duration, so each run's count is
 * estimated from the previous run, starting with a warm-up.
 */
export function contender(tool: string, cluster: Cluster, width: Width, seconds: number, load: ToolLoad): Contender {
  let last: Measurement | undefined;
  return {
    name: cluster.name,
    async measure() {
      last ??= await runTool(tool, cluster, width, warmOperationsOfWidth, load);
      const requests = last.operations / (load.watchersPerKey ?? 1);
      const total = Math.max(minOperations, Math.ceil((requests / last.seconds) * seconds));
      last = await runTool(tool, cluster, width, total, load);
      return last;
    },
  };
}
