import type { Contender } from '../../measure/rounds.js';
import { say } from '../../measure/tables.js';
import type { Measurement } from '../../measure/window.js';
import type { Cluster } from './clusters.js';
import { puts } from './loads.js';
import type { ToolLoad, Width } from './loads.js';
import { megabytes } from './report.js';
import { runTool } from './tool.js';

/** Every member carries out every put, and V8 has optimized what that takes after some 15,000 of them. */
const warmOperations = Number(process.env['BENCH_WARM_OPERATIONS'] ?? 30_000);
/** Of these, the first are measured by themselves: what a server costs that has just been started. */
const coldOperations = 4_000;
/** The warm-up always uses many clients, because one would take minutes. */
const warmingWidth: Width = { clients: 64, connections: 8 };
/** Of fewer, CPU time in steps of 10 ms and the slowest hundredth say little: one call in flight on a slow disk takes longer. */
const leastOperations = 1_000;
/** V8 optimizes the code again when the load changes between one caller and many. */
const warmOperationsOfWidth = 4_000;
/** What ranges look among. */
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

/** The tool takes a number of requests and no time: a run that warms the servers up, and then each one, says how many fit into the next. */
export function contender(tool: string, cluster: Cluster, width: Width, seconds: number, load: ToolLoad): Contender {
  let last: Measurement | undefined;
  return {
    name: cluster.name,
    async measure() {
      last ??= await runTool(tool, cluster, width, warmOperationsOfWidth, load);
      const requests = last.operations / (load.watchersPerKey ?? 1);
      const total = Math.max(leastOperations, Math.ceil((requests / last.seconds) * seconds));
      last = await runTool(tool, cluster, width, total, load);
      return last;
    },
  };
}
