import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { systemClock } from '@tikv-client/runtime';
import { freePorts } from '@tikv-client/simulator';
import { expect, test } from 'vitest';
import { openTarget } from '../src/cli/execute/open-target.js';
import { demoOptionsSchema, runDemo } from '../src/index.js';
import type { DemoInput, DemoResult } from '../src/index.js';

/** Runs one workload as the CLI does on an external cluster. */
async function run(input: DemoInput): Promise<DemoResult> {
  return runDemo(demoOptionsSchema.parse(input), {
    clock: systemClock,
    openTarget,
    signal: new AbortController().signal,
    onProgress: () => undefined,
    onWorkload: () => undefined,
  });
}

test('an external TiKV cluster gets network faults on the path to it', { timeout: 60_000 }, async () => {
  const cluster = await createEmbeddedCluster({ stores: 2, apiVersion: 'v2' });
  try {
    const faults = ['reset-connections', 'lost-answers', 'slow-network'];
    const result = await run({
      pd: [...cluster.pdEndpoints],
      apiVersion: 2,
      mode: 'txn',
      workloads: ['set'],
      faults,
      durationMs: 1500,
      concurrency: 8,
    });
    expect(result.failure).toBeUndefined();
    expect(result.ok).toBe(true);
    const [workload] = result.workloads;
    expect(workload!.faults.map(({ error }) => error)).toEqual([undefined, undefined, undefined]);
    expect(workload!.operations).toBeGreaterThan(0);
    // Connections broke, and calls were retried on new ones.
    expect(workload!.attempts.retries).toBeGreaterThan(0);
  } finally {
    await cluster.close();
  }
});

test(
  'an etcd that the harness started is killed, and keeps its acknowledged writes',
  { timeout: 120_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'harness-etcd-'));
    const [client, peer] = (await freePorts(2)).map((port) => `127.0.0.1:${port}`);
    const isBuilt = process.env['TEST_BUILT_PACKAGES'] === '1';
    const program = isBuilt ? ['dist/cli/main.js'] : ['src/cli/main.ts', '--conditions=source', '--import', 'tsx'];
    const flags = {
      'data-dir': folder,
      'listen-client-urls': `http://${client}`,
      'advertise-client-urls': `http://${client}`,
      'listen-peer-urls': `http://${peer}`,
      'initial-advertise-peer-urls': `http://${peer}`,
      'initial-cluster': `default=http://${peer}`,
    };
    const words = Object.entries(flags).map(([flag, value]) => `--${flag}='${value}'`);
    const [main = '', ...how] = program;
    const file = fileURLToPath(new URL(`../../etcd-raft/${main}`, import.meta.url));
    const start = [`'${process.execPath}'`, ...how, `'${file}'`, ...words].join(' ');
    try {
      const result = await run({
        etcd: [client!],
        start,
        mode: 'txn',
        workloads: ['set'],
        faults: ['kill-server'],
        durationMs: 1500,
        concurrency: 8,
      });
      expect(result.failure).toBeUndefined();
      expect(result.ok).toBe(true);
      const [workload] = result.workloads;
      expect(workload!.faults).toEqual([
        { what: 'the server is killed', atMs: expect.any(Number), untilMs: expect.any(Number) },
      ]);
      expect(workload!.operations).toBeGreaterThan(0);
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  },
);
