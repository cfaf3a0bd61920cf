import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { DemoResult } from '@tikv-client/test-harness';
import type { Verdict } from '../../runner/peer-result.js';
import { peersFolder } from '../../runner/toolchains.js';
import type { RealCluster } from './real-cluster.js';

const harness = join(peersFolder, '../../packages/test-harness/dist/cli/main.js');

/**
 * TiKV elects a new leader in 10 to 20 s. The workload's duration and the timeout of its calls must be longer than
 * that.
 */
const limits = ['--duration=40s', '--timeout=60s', '--concurrency=8'];

/** A progress line of a workload that has completed at least one operation. */
const working = /\s[1-9]\d* ops .*\sfailed \d+/;

/**
 * Runs one workload of the demo on a cluster of three stores under API v2. The store that leads all regions is killed
 * once the workload makes progress, and restarted after the demo exits.
 */
export async function runDemoWithKilledStore(
  cluster: RealCluster,
  { mode, workload }: { readonly mode: 'raw' | 'txn'; readonly workload: string },
): Promise<{ readonly verdicts: readonly Verdict[]; readonly note: string }> {
  const [victim] = cluster.storeIds as [number];
  await cluster.transferAllLeaders(victim);
  const folder = mkdtempSync(join(tmpdir(), 'peers-real-demo-'));
  const json = join(folder, 'result.json');
  const target = [`--pd=${cluster.pd.join()}`, '--api-version=2', `--mode=${mode}`, `--workloads=${workload}`];
  const outputs = [`--json=${json}`, `--report=${join(folder, 'report.html')}`];
  const demo = spawn(process.execPath, [harness, 'demo', ...target, ...limits, ...outputs], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  let killed: Promise<void> | undefined;
  createInterface({ input: demo.stdout }).on('line', (line) => {
    if (working.test(line)) killed ??= cluster.killStore(victim);
  });
  try {
    const [exitCode] = (await once(demo, 'close')) as [number | null];
    await killed;
    await cluster.heal();
    if (!existsSync(json)) throw new Error(`the demo exited with ${exitCode} and wrote no result`);
    const { workloads, failure, cleanupFailure } = JSON.parse(readFileSync(json, 'utf8')) as DemoResult;
    const check = (name: string, holds: boolean, detail: string): Verdict => {
      const id = `${mode} ${workload}: ${name}`;
      return holds ? { id, outcome: 'passed' } : { id, outcome: 'failed', detail };
    };
    const invariants = workloads.flatMap((row) => row.invariants);
    const figures = workloads.map(
      ({ operations, failedCalls, stall }) =>
        `${operations} calls, ${failedCalls} failed, longest stall ${(stall.ms / 1000).toFixed(1)} s`,
    );
    return {
      verdicts: [
        check('a store is killed under load', killed !== undefined, 'the workload made no progress'),
        check('the demo succeeds', exitCode === 0, failure ?? `exit code ${exitCode}`),
        check('the demo removes its keys', cleanupFailure === undefined, cleanupFailure ?? ''),
        ...invariants.map(({ name, result, detail }) => check(name, result === 'held', `${result}: ${detail}`)),
      ],
      note: `${mode} ${workload}: ${figures.join('; ')}`,
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
