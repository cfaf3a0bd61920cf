import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import { Command, endpointOf } from './command.js';

interface Metric {
  readonly type: string;
  /** The label names, sorted. Empty if the metric has no samples yet. */
  readonly labels: readonly string[];
}

/** Parses Prometheus's text format. */
function metricsIn(text: string): ReadonlyMap<string, Metric> {
  const labels = new Map<string, readonly string[]>();
  for (const [, name = '', written = ''] of text.matchAll(/^(\w+?)(?:_bucket|_sum|_count)?(?:\{(.*)\})? \S+$/gm)) {
    const names = [...written.matchAll(/(\w+)="/g)].map(([, label]) => label!);
    labels.set(name, names.filter((label) => label !== 'le').toSorted());
  }
  const types = [...text.matchAll(/^# TYPE (\w+) (\w+)$/gm)];
  return new Map(types.map(([, name = '', type = '']) => [name, { type, labels: labels.get(name) ?? [] }]));
}

/** The metrics that the manual lists as missing. `*` is a wildcard. */
async function documentedAsMissing(): Promise<(name: string) => boolean> {
  const page = await readFile(new URL('../../../../docs/etcd-server/monitoring.md', import.meta.url), 'utf8');
  const [, section = ''] = /\n## Missing metrics\n(.*?)\n## /s.exec(page) ?? [];
  const rows = section.split('\n').filter((line) => line.startsWith('| `'));
  const patterns = rows.flatMap((row) => [...row.split('|')[1]!.matchAll(/`([\w*]+)`/g)].map(([, name]) => name!));
  expect(patterns.length).toBeGreaterThan(10);
  const known = new RegExp(`^(?:${patterns.map((pattern) => pattern.replaceAll('*', '.*')).join('|')})$`);
  return (name) => known.test(name);
}

test('every metric of etcd 3.7.1 is exported with its type and labels, or is documented as missing', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  const server = new Command(
    runServer,
    `--data-dir=${join(folder, 'data')}`,
    '--listen-client-urls=http://127.0.0.1:0',
    '--advertise-client-urls=http://127.0.0.1:0',
    '--listen-peer-urls=http://127.0.0.1:0',
    '--metrics=extensive',
  );
  const endpoint = await endpointOf(server);
  const page = async (path: string): Promise<string> => (await fetch(`http://${endpoint}${path}`)).text();
  await page('/health');
  await page('/readyz');
  await fetch(`http://${endpoint}/v3/kv/put`, { method: 'POST', body: '{"key":"YQ=="}' });
  const ours = metricsIn(await page('/metrics'));
  const isMissing = await documentedAsMissing();
  const recorded = await readFile(new URL('etcd-metrics.txt', import.meta.url), 'utf8');
  const wrong: string[] = [];
  for (const line of recorded.trimEnd().split('\n')) {
    const [, type = '', name = '', labels = ''] = /^(\w+) (\w+)(?:\{(.*)\})?$/.exec(line) ?? [];
    const found = ours.get(name);
    if ((found === undefined) !== isMissing(name)) wrong.push(`${name}: ${found === undefined ? 'missing' : 'there'}`);
    if (found === undefined) continue;
    if (found.type !== type) wrong.push(`${name}: ${found.type}, not ${type}`);
    if (found.labels.length > 0 && found.labels.join() !== labels) wrong.push(`${name}: {${found.labels.join()}}`);
  }
  server.stop();
  await server.exitCode;
  await rm(folder, { recursive: true });
  expect(wrong).toEqual([]);
  expect(ours.get('etcd_server_healthchecks_total')?.labels).toEqual(['name', 'status', 'type']);
  for (const name of ['limit', 'budget', 'needed']) {
    expect(ours.get(`etcd_server_memory_${name}_bytes`)?.labels).toEqual(['memory']);
  }
  expect(ours.get('etcd_disk_available_bytes')?.labels).toEqual(['dir']);
  expect(ours.get('etcd_server_id')?.labels).toEqual(['server_id']);
});
