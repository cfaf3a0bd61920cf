import { execFileSync } from 'node:child_process';
import { createTikvClient } from 'tikv-client';
import type { PeerResult } from '../../runner/peer-result.js';
import { Cluster } from '../cluster.js';

const transactions = 500_000;
const sampleInterval = 50_000;
const atOnce = 64;
const keys = 10_000;
/**
 * Old versions are collected after this time instead of three minutes, so that few accumulate even on a fast machine.
 */
const gcLifeTimeMs = 10_000;
/**
 * The heap limit of the cluster's process in MB. Exceeding it crashes the process. Without MVCC garbage collection,
 * each transaction would retain 1 KB.
 */
const heapLimitMb = 256;
/**
 * The maximum growth factor of the resident memory, from the first sample after a fifth of the run to the last sample.
 */
const maxGrowth = 1.3;

/**
 * Runs half a million transactions on one embedded cluster. Its memory must stop growing after the first hundred
 * thousand.
 */
export async function runSoak(): Promise<PeerResult> {
  const flags = ['--gc-life-time-ms', String(gcLifeTimeMs)];
  const cluster = await Cluster.start(flags, [process.execPath, `--max-old-space-size=${heapLimitMb}`]);
  const notes: string[] = [];
  const samples: number[] = [];
  let problem: string | undefined;
  try {
    await using client = await createTikvClient({ pd: [...cluster.pd] });
    const begin = performance.now();
    let begun = 0;
    let done = 0;
    const work = async (): Promise<void> => {
      while (begun < transactions) {
        const index = begun;
        begun += 1;
        await client.runTransaction(async (txn) => {
          txn.put(`soak/${index % keys}`, `value ${index}`);
          if (index % 4 === 0) txn.put(`soak/other/${index % keys}`, `value ${index}`);
        });
        done += 1;
        if (done % sampleInterval !== 0) continue;
        const megabytes = residentMb(cluster.pid);
        samples.push(megabytes);
        const seconds = ((performance.now() - begin) / 1000).toFixed(0);
        const note = `${done.toLocaleString('en')} transactions after ${seconds} s: ${megabytes.toFixed(0)} MB resident`;
        notes.push(note);
        process.stderr.write(`soak: ${note}\n`);
      }
    };
    await Promise.all(Array.from({ length: atOnce }, work));
    const warm = samples[1] ?? 0;
    const last = samples.at(-1) ?? Infinity;
    if (last > warm * maxGrowth) problem = `memory went from ${warm.toFixed(0)} to ${last.toFixed(0)} MB`;
  } catch (error) {
    problem = String(error);
  } finally {
    await cluster.stop();
  }
  return {
    name: 'soak',
    about: 'ours, half a million transactions on one cluster',
    version: '-',
    cases: 1,
    passed: problem === undefined ? 1 : 0,
    failed: problem === undefined ? [] : [{ id: 'memory', detail: problem }],
    skipped: new Map(),
    notes,
    seconds: 0,
  };
}

function residentMb(pid: number): number {
  return Number(execFileSync('ps', ['-o', 'rss=', '-p', String(pid)], { encoding: 'utf8' })) / 1024;
}
