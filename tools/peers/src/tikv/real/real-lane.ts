import { spawnSync } from 'node:child_process';
import { join, resolve } from 'node:path';
import { summary } from '../../runner/peer-result.js';
import type { PeerResult, Verdict } from '../../runner/peer-result.js';
import { runVitest } from '../../runner/vitest.js';
import { loadCaseLists, selected } from '../case-lists.js';
import { peers } from '../peers.js';
import type { ApiVersion } from '../peers.js';
import { runPeer } from '../raw/run-raw-peer.js';
import { runTxnPeer } from '../txn/run-txn-peer.js';
import { ControlServer } from './control-server.js';
import { runDemoWithAllWorkloads, runDemoWithKilledStore } from './demo-runs.js';
import { RealCluster } from './real-cluster.js';

const clients = ['ours', 'ours-v2', 'ours-txn', 'ours-txn-v2'];

const demoWorkloads = [
  { mode: 'raw', workload: 'registers' },
  { mode: 'txn', workload: 'bank' },
  { mode: 'txn', workload: 'append' },
  { mode: 'txn', workload: 'feed' },
  { mode: 'txn', workload: 'bookings' },
  { mode: 'txn', workload: 'serializable-append' },
] as const;

/** The result of a job, before it is summed up. */
export interface Outcome {
  readonly verdicts: readonly Verdict[];
  readonly notes?: readonly string[];
}

/** Runs the shared case lists with our client, under each API version. */
export function runRealCases(): Promise<PeerResult> {
  return withBinaries(async (binaries) => {
    const { raw, txn } = loadCaseLists();
    const start = (api: ApiVersion): Promise<RealCluster> => RealCluster.start(binaries, api, 3);
    const verdicts: Verdict[] = [];
    for (const peer of peers.filter(({ name }) => clients.includes(name))) {
      const result = await (peer.list === 'raw'
        ? runPeer(peer, selected(raw.cases), start)
        : runTxnPeer(peer, selected(txn.cases), start));
      verdicts.push(...result.verdicts.map((verdict) => ({ ...verdict, id: `${peer.name} ${verdict.id}` })));
    }
    return { verdicts };
  });
}

/** Runs the tests in `e2e/tikv/real-cluster`. */
export function runRealScenarios(): Promise<PeerResult> {
  return withBinaries(async (binaries) => ({ verdicts: await runTests(binaries, 'e2e/tikv/real-cluster') }));
}

export function runRealDemo(): Promise<PeerResult> {
  return withBinaries(async (binaries) => {
    const cluster = await RealCluster.start(binaries, 'v2', 3);
    try {
      const runs = [await runDemoWithAllWorkloads(cluster.pd)];
      for (const workload of demoWorkloads) runs.push(await runDemoWithKilledStore(cluster, workload));
      const verdicts = [...runs.flatMap((run) => run.verdicts), cluster.finalVerdict()];
      return { verdicts, notes: runs.flatMap(({ notes }) => notes) };
    } finally {
      await cluster.stop();
    }
  });
}

/** Runs the tests of a folder on real clusters. `PEERS_CASES` selects files by the start of their names. */
export async function runTests(binaries: string, folder: string): Promise<Verdict[]> {
  const control = await ControlServer.start(binaries);
  try {
    const files = `${folder}/${process.env['PEERS_CASES'] ?? ''}`;
    // Vitest does not pass `--maxWorkers` or `--hookTimeout` to the projects of its configuration.
    const args = [files, '--no-file-parallelism', '--testTimeout=300000'];
    return await runVitest(args, { TIKV_CONTROL_URL: control.url });
  } finally {
    await control.close();
  }
}

/** Without `TIKV_BIN` the job is skipped, even under `PEERS_REQUIRED=1`: no package manager provides these servers. */
export async function withBinaries(run: (binaries: string) => Promise<Outcome>): Promise<PeerResult> {
  const lane = { name: 'real-tikv', about: 'real TiKV and PD' };
  const folder = process.env['TIKV_BIN'] ?? '';
  if (folder === '') {
    const reason = 'TIKV_BIN does not name a folder with pd-server and tikv-server';
    return summary(lane, '-', [{ id: lane.name, outcome: 'skipped', reason }]);
  }
  const binaries = resolve(process.env['INIT_CWD'] ?? '.', folder);
  const version = `TiKV ${versionOf(join(binaries, 'tikv-server'))}\nPD ${versionOf(join(binaries, 'pd-server'))}`;
  const { verdicts, notes = [] } = await run(binaries);
  return { ...summary(lane, version, verdicts), notes };
}

function versionOf(program: string): string {
  const { error, stdout } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (error !== undefined) throw new Error(`cannot run ${program}, check TIKV_BIN: ${error.message}`);
  return /Release Version:\s*(\S+)/.exec(stdout)?.[1] ?? 'unknown';
}
