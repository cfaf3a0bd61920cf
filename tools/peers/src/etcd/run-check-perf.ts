import { execFile } from 'node:child_process';
import { createGrpcListener } from '@tikv-client/transport';
import type { PeerResult, Verdict } from '../runner/peer-result.js';
import { summary } from '../runner/peer-result.js';
import { buildEtcd } from '../runner/toolchains.js';
import { compareCheckPerf, describeCheckPerf, readCheckPerf } from './check-perf-report.js';
import type { CheckPerfOutcome } from './check-perf-report.js';
import { EtcdServers } from './etcd-servers.js';
import type { EtcdProgram } from './etcd-servers.js';
import { engineNames, ourProgram } from './our-program.js';

/**
 * The loads of `etcdctl check perf`: 150, 1,000, 8,000 and 15,000 puts a second, from 50, 200, 500 and 1,000 clients.
 */
const loads = ['s', 'm', 'l', 'xl'];

/**
 * Runs `etcdctl check perf` on one member of etcd and then of `etcd-raft`, for a minute each. `PEERS_CASES=m` selects
 * one load, and `PEERS_CASES=m/memory` one load on one engine.
 */
export async function runCheckPerf(length: 'short' | 'long'): Promise<PeerResult> {
  const only = process.env['PEERS_CASES'];
  const chosen = loads
    .map((load) => ({ load, engines: engineNames.filter((engine) => `${load}/${engine}`.startsWith(only ?? load)) }))
    .filter(({ load, engines }) => engines.length > 0 && (load !== 'xl' || length === 'long' || only !== undefined));
  if (chosen.length === 0) throw new Error(`PEERS_CASES=${only} is not a load; loads: ${loads.join(', ')}`);
  const { etcd, etcdctl } = buildEtcd();
  const verdicts: Verdict[] = [];
  const notes: string[] = [];
  for (const { load, engines } of chosen) {
    const theirs = await checkPerf({ name: 'etcd', command: [etcd] }, etcdctl, load);
    for (const engine of engines) {
      const ours = await checkPerf(ourProgram(engine), etcdctl, load);
      const { verdict, note } = compareCheckPerf(`${load}/${engine}`, ours, theirs);
      verdicts.push(verdict);
      notes.push(note);
    }
    if (theirs.passed) continue;
    const toolLimit = describeCheckPerf(await checkPerfOfNothing(etcdctl, load));
    notes.push(`${load}: a server that stores nothing and responds immediately ${toolLimit}`);
  }
  return { ...summary({ name: '', about: '' }, '3.7.1', verdicts), notes };
}

async function checkPerf(program: EtcdProgram, etcdctl: string, load: string): Promise<CheckPerfOutcome> {
  const servers = await EtcdServers.start(program, 1);
  try {
    return await check(etcdctl, load, servers.endpoints);
  } finally {
    await servers.stop();
  }
}

/**
 * Runs the check against a no-op server, to find the tool's own limit on this machine. The tool paces its writes with
 * timers, and opens a connection for each client.
 */
async function checkPerfOfNothing(etcdctl: string, load: string): Promise<CheckPerfOutcome> {
  const paths = ['Range', 'Put', 'DeleteRange'].map((method) => `/etcdserverpb.KV/${method}`);
  const unary = Object.fromEntries(paths.map((path) => [path, () => new Uint8Array()]));
  const server = await createGrpcListener().listen({ unary }, { address: '127.0.0.1:0' });
  try {
    return await check(etcdctl, load, [server.address]);
  } finally {
    await server.close();
  }
}

function check(etcdctl: string, load: string, endpoints: readonly string[]): Promise<CheckPerfOutcome> {
  const args = ['check', 'perf', `--load=${load}`, '--endpoints', endpoints.join(',')];
  return new Promise((resolve) => {
    const child = execFile(etcdctl, args, (error, stdout, stderr) =>
      resolve(readCheckPerf(stdout || stderr || (error?.message ?? ''), child.exitCode ?? 1)),
    );
  });
}
