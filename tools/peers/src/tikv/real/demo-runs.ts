import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { DemoResult } from '@tikv-client/test-harness';
import { verdictOf } from '../../runner/peer-result.js';
import type { Verdict } from '../../runner/peer-result.js';
import { peersFolder } from '../../runner/toolchains.js';
import type { RealCluster } from './real-cluster.js';

const harness = join(peersFolder, '../../packages/test-harness/dist/cli/main.js');

/**
 * TiKV elects a new leader in 10 to 20 s. The workload's duration and the timeout of its calls must be longer than
 * that.
 */
const killedDuration = '40s';
const limits = ['--timeout=60s', '--concurrency=8'];

/** A progress line of a workload that has completed at least one operation. */
const working = /\s[1-9]\d* ops .*\sfailed \d+/;

/** The result of one run of the demo. */
export interface DemoRun {
  readonly verdicts: readonly Verdict[];
  readonly notes: readonly string[];
}

/**
 * Runs one workload of the demo on a cluster of three stores under API v2. The store that leads all regions is killed
 * once the workload makes progress, and restarted after the demo exits.
 */
export async function runDemoWithKilledStore(
  cluster: RealCluster,
  { mode, workload }: { readonly mode: 'raw' | 'txn'; readonly workload: string },
): Promise<DemoRun> {
  const [victim] = cluster.storeIds as [number];
  await cluster.transferAllLeaders(victim);
  const title = `kill during ${workload}`;
  let killed: Promise<void> | undefined;
  const flags = [`--mode=${mode}`, `--workloads=${workload}`, `--duration=${killedDuration}`];
  const { verdicts, notes } = await runDemo(cluster.pd, title, flags, (line) => {
    if (working.test(line)) killed ??= cluster.killStore(victim);
  });
  await killed;
  await cluster.heal();
  const problem = killed === undefined ? 'the workload made no progress' : undefined;
  return { verdicts: [verdictOf(`${title}: the kill happens under load`, problem), ...verdicts], notes };
}

/** Runs every workload of the demo, without faults, on a cluster under API v2. */
export function runDemoWithAllWorkloads(pd: readonly string[]): Promise<DemoRun> {
  return runDemo(pd, 'all workloads', ['--mode=both', '--workloads=all', '--duration=5s']);
}

async function runDemo(
  pd: readonly string[],
  title: string,
  flags: readonly string[],
  onLine: (line: string) => void = () => undefined,
): Promise<DemoRun> {
  const folder = mkdtempSync(join(tmpdir(), 'peers-real-demo-'));
  const json = join(folder, 'result.json');
  const target = [`--pd=${pd.join()}`, '--api-version=2'];
  const outputs = [`--json=${json}`, `--report=${join(folder, 'report.html')}`];
  const demo = spawn(process.execPath, [harness, 'demo', ...target, ...flags, ...limits, ...outputs], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  createInterface({ input: demo.stdout }).on('line', onLine);
  try {
    const [exitCode] = (await once(demo, 'close')) as [number | null];
    if (!existsSync(json)) throw new Error(`the demo exited with ${exitCode} and wrote no result`);
    const { workloads, failure, cleanupFailure } = JSON.parse(readFileSync(json, 'utf8')) as DemoResult;
    return {
      verdicts: [
        verdictOf(`${title}: the demo succeeds`, exitCode === 0 ? undefined : (failure ?? `exit code ${exitCode}`)),
        verdictOf(`${title}: the demo removes its keys`, cleanupFailure),
        ...workloads.flatMap((row) =>
          row.invariants.map(({ name, result, detail }) =>
            verdictOf(
              `${title}: ${row.mode} ${row.name}: ${name}`,
              result === 'held' ? undefined : `${result}: ${detail}`,
            ),
          ),
        ),
      ],
      notes: workloads.map(({ mode, name, operations, failedCalls, stall }) => {
        const figures = `${operations} calls, ${failedCalls} failed, longest stall ${(stall.ms / 1000).toFixed(1)} s`;
        return `${title}: ${mode} ${name}: ${figures}`;
      }),
    };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
