import { EtcdServers } from '../../../../peers/src/etcd/etcd-servers.js';
import type { EtcdProgram } from '../../../../peers/src/etcd/etcd-servers.js';
import { engineNames, ourProgram } from '../../../../peers/src/etcd/our-program.js';
import { buildEtcd } from '../../../../peers/src/runner/toolchains.js';
import { buildGoTool, hasGo } from '../../measure/go-build.js';
import { pinned } from '../../measure/processes.js';
import { inRotation } from '../../measure/rounds.js';
import type { Contender } from '../../measure/rounds.js';
import type { Settings } from '../../measure/settings.js';
import { say } from '../../measure/tables.js';
import type { Measurement } from '../../measure/window.js';
import { probes, runProbe } from './footprint/run-probes.js';
import { compareWithEtcd } from './goals.js';
import { loads, puts, widths } from './loads.js';
import type { Load, Width } from './loads.js';
import { megabytes, printCompared, summarize } from './report.js';
import type { Compared } from './report.js';
import { runTool } from './tool.js';
import type { Cluster } from './tool.js';

/** Every member carries out every put, and V8 has optimized what that takes after some 15,000 of them. */
const warmOperations = Number(process.env['BENCH_WARM_OPERATIONS'] ?? 30_000);
/** Of these, the first are measured by themselves: what a server costs that has just been started. */
const coldOperations = 4_000;
/** Warm servers are the same for every table, so many clients make them so: one alone would take minutes. */
const warmingWidth: Width = { clients: 64, connections: 8 };
/** Of fewer, CPU time in steps of 10 ms and the slowest hundredth say little: one call in flight on a slow disk takes longer. */
const leastOperations = 1_000;
/** V8 optimizes anew what a lone caller needs after many, and the other way round. */
const warmOperationsOfWidth = 4_000;
/** What ranges look among. */
const keysToRead = 1_000;

/** `etcd-raft` with each engine beside etcd, on one core: throughput under etcd's benchmark tool, then footprint and growth. */
export const etcd = {
  operations: [...loads, ...probes].map(({ operation }) => operation),
  async run({ operations, inFlights, connections = [8], ...settings }: Settings): Promise<void> {
    if (!hasGo()) {
      say('etcd: skipped, Go is not installed');
      return;
    }
    const isChosen = ({ operation }: { readonly operation: string }): boolean => operations?.has(operation) !== false;
    const compared: Compared[] = [];
    let tool: string | undefined;
    for (const load of loads.filter(isChosen)) {
      tool ??= buildGoTool('go-etcd', 'go.etcd.io/etcd/v3/tools/benchmark')!;
      compared.push(...(await compare(tool, load, widths(inFlights, connections), settings)));
    }
    if (compared.length > 1) summarize(compared);
    for (const probe of probes.filter(isChosen)) await runProbe(probe, programs(), settings);
  },
};

function programs(): readonly EtcdProgram[] {
  return [
    { name: 'etcd', command: [buildEtcd().etcd] },
    ...engineNames.map((engine) => ({ name: `etcd-raft, ${engine}`, command: ourProgram(engine).command })),
  ];
}

/** Each load has servers of its own: what others have left behind would weigh on its memory. */
async function compare(
  tool: string,
  load: Load,
  chosen: readonly Width[],
  { seconds, rounds }: Pick<Settings, 'seconds' | 'rounds'>,
): Promise<Compared[]> {
  const clusters: Cluster[] = [];
  const compared: Compared[] = [];
  try {
    for (const { name, command } of programs()) {
      const [program = name, ...args] = pinned(command, 1);
      const servers = await EtcdServers.start({ name, command: [program, ...args] }, load.members);
      clusters.push({ name, servers });
    }
    say(`\n${load.title}`);
    for (const cluster of clusters) await warmUp(tool, cluster, load);
    for (const width of chosen) {
      const contenders = clusters.map((cluster) => contender(tool, cluster, width, seconds, load));
      const results = await inRotation(contenders, rounds);
      const [theirs, ...ours] = results;
      const verdicts = engineNames.map((engine, at) => compareWithEtcd(engine, width, ours[at]!, theirs!));
      const table = { load, width, results, verdicts };
      printCompared(table);
      compared.push(table);
    }
    return compared;
  } finally {
    for (const { servers } of clusters) await servers.stop();
  }
}

async function warmUp(tool: string, cluster: Cluster, load: Load): Promise<void> {
  const run = (total: number, what: Pick<Load, 'request' | 'writes'>): Promise<Measurement> =>
    runTool(tool, cluster, warmingWidth, total, what);
  if (!load.writes) await run(keysToRead, { request: puts, writes: true });
  const { operations, serverCpuMicros } = await run(coldOperations, load);
  const { serverBytes } = await run(Math.max(1, warmOperations - coldOperations), load);
  const first = `${Math.round(serverCpuMicros / operations)} µs of server CPU for each of the first ${operations}`;
  say(`${cluster.name}: ${first}, ${megabytes(serverBytes)} MB resident after ${warmOperations}`);
}

/** The tool takes a number of requests and no time: a run that warms the servers up, and then each one, says how many fit into the next. */
function contender(tool: string, cluster: Cluster, width: Width, seconds: number, load: Load): Contender {
  let last: Measurement | undefined;
  return {
    name: cluster.name,
    async measure() {
      last ??= await runTool(tool, cluster, width, warmOperationsOfWidth, load);
      const total = Math.max(leastOperations, Math.ceil((last.operations / last.seconds) * seconds));
      last = await runTool(tool, cluster, width, total, load);
      return last;
    },
  };
}
