import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { hasGo } from '../../measure/go-build.js';
import { moderateRate } from '../../measure/kubernetes-plan.js';
import type { KubernetesPlan } from '../../measure/kubernetes-plan.js';
import { medianTables } from '../../measure/median-tables.js';
import { runClient, script } from '../../measure/processes.js';
import { serverNames } from '../../measure/settings.js';
import type { ServerName, Settings } from '../../measure/settings.js';
import { writeStallProbe } from '../../measure/stalls.js';
import { printRows, say } from '../../measure/tables.js';
import type { TextTable } from '../../measure/tables.js';
import type { Cluster } from '../etcd/clusters.js';
import { measureIdle } from './idle.js';
import { stallTableOf, tableOf } from './report.js';
import type { ServerFigures } from './report.js';
import { startServer } from './start-server.js';

const saturatingLoads = ['mix', 'events', 'burst'] as const;

/** Loads that run one after another on one new cluster. */
interface Run extends Pick<KubernetesPlan, 'size' | 'seconds' | 'rate' | 'loads'> {
  readonly members: 1 | 3;
  readonly mutualTls: boolean;
  /** The probe costs CPU and cannot run in etcd, so a run with it reports only stalls. */
  readonly probesStalls: boolean;
}

/** Compares `etcd-raft` and `etcd-tikv` with etcd, under the load of a large Kubernetes cluster. */
export const kubernetes = {
  operations: ['idle', 'steady', 'steady-single', 'steady-tls', ...saturatingLoads, 'stalls'],
  async run(settings: Settings): Promise<void> {
    const { sizes = [10, 100], servers = serverNames, rate = moderateRate, seconds, rounds, operations } = settings;
    const isChosen = (operation: string): boolean => operations?.has(operation) !== false;
    const available = servers.filter((server) => server !== 'etcd' || hasGo());
    if (available.length < servers.length) say('kubernetes: etcd is left out, because Go is not installed');
    if (isChosen('idle')) await printMedians(rounds, async () => [await measureIdle(available, seconds)]);
    for (const size of sizes) {
      const plain = { size, seconds, rate, members: 3, mutualTls: false, probesStalls: false } as const;
      const runs: Run[] = [
        { ...plain, loads: isChosen('steady') ? ['steady'] : [] },
        { ...plain, loads: isChosen('steady-single') ? ['steady'] : [], members: 1 },
        { ...plain, loads: isChosen('steady-tls') ? ['steady'] : [], mutualTls: true },
        { ...plain, loads: saturatingLoads.filter(isChosen) },
        {
          ...plain,
          loads: isChosen('stalls') && process.platform === 'linux' ? saturatingLoads : [],
          probesStalls: true,
        },
      ];
      for (const run of runs.filter(({ loads }) => loads.length > 0)) {
        await printMedians(rounds, () => runRound(available, run));
      }
    }
  },
};

async function printMedians(rounds: number, measureRound: () => Promise<TextTable[]>): Promise<void> {
  const tables: TextTable[][] = [];
  for (let round = 0; round < rounds; round += 1) tables.push(await measureRound());
  for (const { head, rows } of medianTables(tables)) printRows(head, rows);
}

async function runRound(servers: readonly ServerName[], run: Run): Promise<TextTable[]> {
  const results: ServerFigures[] = [];
  for (const server of servers) {
    if ((server === 'etcd' && run.probesStalls) || (server === 'tikv' && (run.mutualTls || run.members === 1)))
      continue;
    results.push(await measure(server, run));
  }
  if (run.probesStalls) return [stallTableOf(run.loads, run.size, results)];
  return run.loads.map((load) => tableOf(load, run, results));
}

/** Runs the loads on a new cluster. Only one cluster runs at a time, because a filled cluster takes gigabytes. */
async function measure(server: ServerName, { members, mutualTls, probesStalls, ...run }: Run): Promise<ServerFigures> {
  const begin = performance.now();
  const folder = mkdtempSync(join(tmpdir(), 'bench-kubernetes-'));
  let cluster: Cluster | undefined;
  try {
    const probe = probesStalls ? writeStallProbe(folder) : undefined;
    cluster = await startServer(server, { members, nodeFlags: probe === undefined ? [] : [probe.flag], mutualTls });
    const { name, endpoints, certificates, pids, tikvPid } = cluster;
    const plan: KubernetesPlan = { ...run, endpoints, certificates, pids, tikvPid, stallFile: probe?.file };
    const figures = await runClient<ServerFigures['figures']>(
      { pid: pids[0] },
      script('kubernetes-load', JSON.stringify(plan)),
    );
    say(`${name} at size ${run.size} took ${Math.round((performance.now() - begin) / 1000)} s`);
    const { steady } = figures;
    if (steady) say(`  p99 of writes ${steady.writeMs[1].toFixed(1)} ms, of events ${steady.eventMs[1].toFixed(1)} ms`);
    return { name, figures };
  } finally {
    await cluster?.stop();
    rmSync(folder, { recursive: true, force: true });
  }
}
