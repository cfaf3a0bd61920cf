// Writes the fixtures with a release's packages: `tsx write-fixtures.ts BUILT_CHECKOUT OUTPUT_FOLDER`.
// docs/internals/compatibility.md has the full procedure.
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type * as Embedded from '@tikv-client/embedded-tikv';
import type * as EtcdClient from '@tikv-client/etcd-client';
import type * as EtcdTikv from '@tikv-client/etcd-tikv';
import type * as Runtime from '@tikv-client/runtime';
import type * as Tikv from 'tikv-client';
import { passwords } from '../../packages/etcd-raft/test/stored/fixture-settings.js';
import { writeHead, writeTail } from '../../packages/etcd-raft/test/stored/history.js';
import { JsonClient } from '../../packages/etcd-raft/test/stored/json-client.js';
import { storeContents } from './store-contents.js';
import { elementTypes, tupleRows } from './tuple-rows.js';

const [checkout = '', output = ''] = process.argv.slice(2).map((path) => resolve(path));
if (output === '') throw new Error('usage: write-fixtures.ts CHECKOUT OUTPUT');
const { createEmbeddedCluster } = await released<typeof Embedded>('embedded-tikv');
const { createEtcdClient } = await released<typeof EtcdClient>('etcd-client');
const { createEtcdFrontEnd } = await released<typeof EtcdTikv>('etcd-tikv');
const { systemClock } = await released<typeof Runtime>('runtime');
const { createTikvClient, json, tuple } = await released<typeof Tikv>('tikv-client');

// The timestamps lie in 2020, so that they are in the past for every test.
const offsetMs = systemClock.now() - Date.UTC(2020, 0);
const clock = { ...systemClock, now: () => systemClock.now() - offsetMs };
const cluster = await createEmbeddedCluster({ stores: 1, cdcResolvedTsIntervalMs: 20 }, { clock });
const client = await createTikvClient({ pd: cluster.pdEndpoints }, { clock });
mkdirSync(output);
try {
  await writeTuples();
  await writeFeed();
  await writeStore();
} finally {
  await client.close();
  await cluster.close();
}

async function writeTuples(): Promise<void> {
  await client.runTransaction(async (txn) => {
    const orders = txn.prefix('order/', { key: tuple(...elementTypes), value: json() });
    for (const { key, value } of tupleRows) orders.put(key, value);
  });
  await dump('tuples.dump', 'order/');
}

/** Records four commits, the position that a consumer saved after two of them, and what it received on resuming. */
async function writeFeed(): Promise<void> {
  const range = { prefix: 'jobs/' };
  const commits: object[] = [];
  const commit = async (key: string, value: string) => {
    const txn = await client.begin();
    txn.put(key, value);
    commits.push({ key, value, startTs: txn.startTs, commitTs: (await txn.commit()).commitTs });
  };
  const feed = await client.txn.watch(range);
  await commit('jobs/1', 'queued');
  await commit('jobs/2', 'queued');
  const { position: saved } = await readChanges(feed, 2);
  await commit('jobs/1', 'done');
  await commit('jobs/3', 'queued');
  const { changes: resumed } = await readChanges(await client.txn.watch(range, { after: saved }), 2);
  writeJson('feed.json', { clusterId: cluster.clusterId, commits, saved, resumed });
}

async function readChanges(feed: Tikv.ChangeFeed, count: number) {
  const changes: string[] = [];
  for await (const batch of feed) {
    changes.push(
      ...batch.changes.map(({ key, value = [] }) => `${Buffer.from(key).toString()}=${Buffer.from(value).toString()}`),
    );
    if (changes.length >= count) return { changes, position: batch.position };
  }
  throw new Error('the feed closed');
}

async function writeStore(): Promise<void> {
  const frontEnd = await createEtcdFrontEnd(
    { tikv: { pd: cluster.pdEndpoints }, services: { bcryptCost: 4 } },
    { clock },
  );
  try {
    await frontEnd.ready(new AbortController().signal);
    const [endpoint = ''] = frontEnd.endpoints;
    await writeHead(new JsonClient(endpoint));
    await writeTail(new JsonClient(endpoint));
    writeJson('etcd-store.json', await storeContents(endpoint));
    await saveSnapshot(endpoint);
  } finally {
    await frontEnd.close();
  }
  await dump('etcd-store.dump', 'etcd/default/');
}

async function saveSnapshot(endpoint: string): Promise<void> {
  const etcd = createEtcdClient({ endpoints: endpoint, user: 'root', password: passwords.root });
  try {
    await writeFile(join(output, 'etcd-store.db'), etcd.maintenance.snapshot());
  } finally {
    etcd.close();
  }
}

async function dump(file: string, prefix: string): Promise<void> {
  const program = join(checkout, 'packages/tikv-cli/dist/cli/main.js');
  const args = [program, 'dump', file, `--prefix=${prefix}`, `--url=${cluster.pdEndpoints.join()}`];
  await promisify(execFile)(process.execPath, args, { cwd: output });
}

function writeJson(file: string, data: object): void {
  const text = JSON.stringify(data, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value), 1);
  writeFileSync(join(output, file), `${text}\n`);
}

async function released<Module>(name: string): Promise<Module> {
  return (await import(pathToFileURL(join(checkout, 'packages', name, 'dist/index.js')).href)) as Module;
}
