import { engineNames } from '../../../../peers/src/etcd/our-program.js';
import { hasGo } from '../../measure/go-build.js';
import { inRotation } from '../../measure/rounds.js';
import type { ServerName, Settings } from '../../measure/settings.js';
import { say } from '../../measure/tables.js';
import { programs, startMembers } from './clusters.js';
import type { Cluster } from './clusters.js';
import { contender, warmUp } from './contender.js';
import { probes, runProbe } from './footprint/run-probes.js';
import { compareWithEtcd } from './goals.js';
import { loads, widths } from './loads.js';
import type { Load, Width } from './loads.js';
import { printCompared, summarize } from './report.js';
import type { Compared } from './report.js';
import { buildTool } from './tool.js';

/**
 * Compares each engine of `etcd-raft` with etcd on one core: throughput under etcd's benchmark tool, then the memory
 * and CPU needed to hold data, and how costs grow with the data.
 */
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
      tool ??= buildTool();
      compared.push(...(await compare(tool, load, widths(inFlights, connections), settings)));
    }
    if (compared.length > 1) summarize(compared);
    const isProbed = (server: ServerName): boolean => settings.servers?.includes(server) !== false;
    const probed = programs(engineNames.filter(isProbed)).slice(isProbed('etcd') ? 0 : 1);
    for (const probe of probes.filter(isChosen)) await runProbe(probe, probed, settings);
  },
};

/** Each load gets new servers, because data from earlier loads would inflate their memory. */
async function compare(
  tool: string,
  load: Load,
  chosen: readonly Width[],
  { seconds, rounds }: Pick<Settings, 'seconds' | 'rounds'>,
): Promise<Compared[]> {
  const clusters: Cluster[] = [];
  const compared: Compared[] = [];
  try {
    for (const program of programs()) clusters.push(await startMembers(program, load.members));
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
    for (const cluster of clusters) await cluster.stop();
  }
}
