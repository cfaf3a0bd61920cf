import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { hasGo } from '../../measure/go-build.js';
import { inRotation } from '../../measure/rounds.js';
import type { Result } from '../../measure/rounds.js';
import type { Settings } from '../../measure/settings.js';
import { say } from '../../measure/tables.js';
import { programs, startMembers } from '../etcd/clusters.js';
import type { Cluster } from '../etcd/clusters.js';
import { contender, warmUp } from '../etcd/contender.js';
import { nameOf, putAll } from '../etcd/footprint/probe.js';
import { widths } from '../etcd/loads.js';
import { buildTool } from '../etcd/tool.js';
import { compareDelayedPuts } from './delayed-put.js';
import { startFrontEnds } from './front-ends.js';
import type { Role } from './front-ends.js';
import { hotKey, putLoad, readLoads, writeLoads } from './loads.js';
import type { FrontEndLoad } from './loads.js';
import { listContender, listSizes, pageKeys } from './paged-list.js';
import { printResults, putTarget } from './report.js';

const listOperation = 'paged-list';
const delayedOperation = 'delayed-put';

/** Compares an `etcd-tikv` front end on an embedded TiKV cluster with one member each of etcd and `etcd-raft`. */
export const etcdTikv = {
  operations: [...[...writeLoads, ...readLoads].map(({ operation }) => operation), listOperation, delayedOperation],
  async run(settings: Settings): Promise<void> {
    const isChosen = (operation: string): boolean => settings.operations?.has(operation) !== false;
    if (isChosen(delayedOperation)) await compareDelayedPuts(settings);
    if (!hasGo()) {
      say('etcd-tikv: the comparisons with etcd are skipped, Go is not installed');
      return;
    }
    for (const group of [writeLoads, readLoads]) {
      const chosen = group.filter(({ operation }) => isChosen(operation));
      if (chosen.length === 0) continue;
      const tool = buildTool();
      const roles: Role[] = chosen.includes(putLoad) ? ['sequencer', 'follower'] : ['sequencer'];
      await withClusters(roles, async (clusters) => {
        await prepare(tool, clusters, group[0]!);
        for (const load of chosen) await compareLoad(tool, load, clusters, settings);
      });
    }
    if (isChosen(listOperation)) await withClusters(['sequencer'], (clusters) => compareLists(clusters, settings));
  },
};

/** Starts new servers for each implementation under comparison, with etcd first, and stops them after `use`. */
async function withClusters(roles: readonly Role[], use: (all: readonly Cluster[]) => Promise<void>): Promise<void> {
  const clusters: Cluster[] = [];
  try {
    for (const program of programs(['rocksdb'])) clusters.push(await startMembers(program, 1));
    for (const role of roles) clusters.push(await startFrontEnds(role));
    await use(clusters);
  } finally {
    for (const cluster of clusters) await cluster.stop();
  }
}

function connect({ endpoints }: Cluster): EtcdClient {
  return createEtcdClient({ endpoints, timeoutMs: 120_000 });
}

async function prepare(tool: string, clusters: readonly Cluster[], warmingLoad: FrontEndLoad): Promise<void> {
  say(`\nwarming up with ${warmingLoad.title}`);
  for (const cluster of clusters) {
    const client = connect(cluster);
    await putAll(client, [hotKey]).finally(() => client.close());
    await warmUp(tool, cluster, warmingLoad);
  }
}

async function compareLoad(
  tool: string,
  load: FrontEndLoad,
  clusters: readonly Cluster[],
  { inFlights, connections = [8], rounds, seconds }: Settings,
): Promise<void> {
  const compared = clusters.filter(({ sequencerPid }) => load === putLoad || sequencerPid === undefined);
  for (const width of widths(load === putLoad ? inFlights : [Math.max(...inFlights)], connections)) {
    const contenders = compared.map((cluster) => contender(tool, cluster, width, seconds, load));
    const results = await inRotation(contenders, rounds);
    const target = (result: Result): string => putTarget(width.clients, result, results[0]!);
    // For watch events, the benchmark tool reports its own processing time as the latency, so hide those figures.
    const shown = load.watchersPerKey === undefined ? results : results.map((one) => ({ ...one, p50: 0, p99: 0 }));
    const title = `${load.title}\ncallers: ${width.clients}, connections: ${width.connections}`;
    printResults(title, shown, load === putLoad ? target : undefined);
  }
}

async function compareLists(clusters: readonly Cluster[], { rounds, seconds }: Settings): Promise<void> {
  const clients = clusters.map(connect);
  try {
    let stored = 0;
    for (const size of listSizes) {
      const added = Array.from({ length: size - stored }, (_, index) => nameOf(stored + index));
      for (const client of clients) await putAll(client, added);
      stored = size;
      const contenders = clusters.map((cluster, at) => listContender(cluster, clients[at]!, size, seconds));
      // One more round at the first size warms the servers up.
      if (size === listSizes[0]) await inRotation(contenders, 1);
      const title = `list of ${size.toLocaleString('en-US')} keys, ${pageKeys} per page\nops: keys, latency: per page`;
      printResults(title, await inRotation(contenders, rounds));
    }
  } finally {
    for (const client of clients) client.close();
  }
}
