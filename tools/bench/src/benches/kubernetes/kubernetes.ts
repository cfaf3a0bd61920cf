import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ourProgram } from '../../../../peers/src/etcd/our-program.js';
import { hasGo } from '../../measure/go-build.js';
import { kubernetesOperations } from '../../measure/kubernetes-plan.js';
import type { KubernetesFigures, KubernetesOperation, KubernetesPlan } from '../../measure/kubernetes-plan.js';
import { medianTables } from '../../measure/median-tables.js';
import { runClient, script } from '../../measure/processes.js';
import { serverNames } from '../../measure/settings.js';
import type { ServerName, Settings } from '../../measure/settings.js';
import { writeStallProbe } from '../../measure/stalls.js';
import { printRows, say } from '../../measure/tables.js';
import type { TextTable } from '../../measure/tables.js';
import { startFrontEnds } from '../etcd-tikv/front-ends.js';
import { programs, startMembers } from '../etcd/clusters.js';
import type { Cluster } from '../etcd/clusters.js';
import { tableOf } from './report.js';

type Load = Pick<KubernetesPlan, 'size' | 'seconds' | 'operations'>;

/** Compares `etcd-raft` and `etcd-tikv` with etcd, under the load of a large Kubernetes cluster. */
export const kubernetes = {
  operations: kubernetesOperations,
  async run({ sizes = [10, 100], servers = serverNames, seconds, rounds, ...settings }: Settings): Promise<void> {
    const operations = kubernetesOperations.filter((operation) => settings.operations?.has(operation) !== false);
    const available = servers.filter((server) => server !== 'etcd' || hasGo());
    if (available.length < servers.length) say('kubernetes: etcd is left out, because Go is not installed');
    for (const size of sizes) {
      const load = { size, seconds, operations };
      const tables: TextTable[][] = [];
      for (let round = 0; round < rounds; round += 1) tables.push(await runRound(available, load));
      for (const { head, rows } of medianTables(tables)) printRows(head, rows);
    }
  },
};

async function runRound(servers: readonly ServerName[], load: Load): Promise<TextTable[]> {
  const results: Awaited<ReturnType<typeof measure>>[] = [];
  for (const server of servers) results.push(await measure(server, load));
  return load.operations.map((operation) => {
    const measured = results.map(({ name, rows }) => ({ name, figures: rows[operation] }));
    return tableOf(operation, load, measured);
  });
}

/**
 * Runs the load's operations on a new cluster. Only one cluster runs at a time, because a filled cluster takes
 * gigabytes.
 */
async function measure(server: ServerName, load: Load) {
  const begin = performance.now();
  const folder = mkdtempSync(join(tmpdir(), 'bench-kubernetes-'));
  let cluster: Cluster | undefined;
  try {
    const probe = server === 'etcd' || process.platform !== 'linux' ? undefined : writeStallProbe(folder);
    cluster = await start(server, probe === undefined ? [] : [probe.flag]);
    const { name, endpoints, pids, tikvPid } = cluster;
    const plan: KubernetesPlan = { ...load, endpoints, pids, tikvPid, stallFile: probe?.file };
    const rows = await runClient<Partial<Record<KubernetesOperation, KubernetesFigures>>>(
      { pid: pids[0] },
      script('kubernetes-load', JSON.stringify(plan)),
    );
    say(`${name} at size ${load.size} took ${Math.round((performance.now() - begin) / 1000)} s`);
    return { name, rows };
  } finally {
    await cluster?.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}

function start(server: ServerName, nodeFlags: readonly string[]): Promise<Cluster> {
  if (server === 'tikv') return startFrontEnds('sequencer', nodeFlags);
  if (server === 'etcd') return startMembers(programs([])[0]!, 3);
  const [node, ...args] = ourProgram(server).command;
  return startMembers({ name: `etcd-raft, ${server}`, command: [node, ...nodeFlags, ...args] }, 3);
}
