// The built commands and both clients, as a user runs them. The name keeps this file out of `npm test`, whose tests
// cover the same on Linux in more depth. It needs no signal but a kill, and no shell.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { freePorts, ServerProcess } from '@tikv-client/simulator';
import { createTikvClient } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';

const patiently = { timeout: 90_000, interval: 200 };
const readyLine = /ready to serve client requests|^\{"pd":/;
const keyCount = 60;

function programOf(name: string): string {
  return join(import.meta.dirname, '../../packages', name, 'dist/cli/main.js');
}

/** Runs a command to its end. Rejects with its output if it fails. */
async function run(name: string, ...args: string[]): Promise<string> {
  return (await promisify(execFile)(process.execPath, [programOf(name), ...args])).stdout;
}

/** Starts a server, which is killed after the test. */
function start(name: string, ...args: string[]): ServerProcess {
  const server = new ServerProcess({ command: [process.execPath, programOf(name), ...args], readyLine });
  onTestFinished(() => server.kill());
  return server;
}

/** Its name has a space and a character outside ASCII, as many home directories on Windows do. */
function newFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'platform é-'));
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 5 }));
  return folder;
}

/** Starts `embedded-tikv`, and returns the address of its PD. */
async function startTikv(): Promise<string> {
  const { pd } = JSON.parse(await start('embedded-tikv').untilReady()) as { pd: [string] };
  return pd[0];
}

/** The addresses of an etcd server, the flags that set them, and a client. */
async function newEndpoint() {
  const [endpoint = '', peer = ''] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const etcd = createEtcdClient({ endpoints: [endpoint] });
  onTestFinished(() => etcd.close());
  const listen = [
    `--listen-client-urls=${endpoint}`,
    `--advertise-client-urls=${endpoint}`,
    `--listen-peer-urls=${peer}`,
  ];
  return { endpoint, peer, etcd, flags: [...listen, `--initial-advertise-peer-urls=${peer}`] };
}

async function writeKeys(etcd: EtcdClient, prefix: string): Promise<void> {
  for (let key = 0; key < keyCount; key += 1) await etcd.put(`${prefix}/${key}`, `line\r\n${key}\n`);
}

/** Waits until a server is ready, and checks the keys of `writeKeys`. */
async function expectKeys(server: ServerProcess, etcd: EtcdClient, prefix: string): Promise<void> {
  await server.untilReady();
  for (let key = 0; key < keyCount; key += 1)
    expect((await etcd.get(`${prefix}/${key}`))?.text).toBe(`line\r\n${key}\n`);
}

describe.each(['memory', 'rocksdb'])('etcd-raft on the engine %s', (engine) => {
  const storage = [`--engine=${engine}`, '--snapshot-count=25', '--snapshot-catchup-entries=5'];

  test('keeps its keys across kills, locks its directory, and restores a backup in place', async () => {
    const folder = newFolder();
    const { endpoint, peer, etcd, flags } = await newEndpoint();
    const folders = [`--data-dir=${join(folder, 'new', 'data')}`, `--wal-dir=${join(folder, 'wal')}`];
    const server = start('etcd-raft', ...flags, ...folders, ...storage);
    await server.untilReady();
    await expect(run('etcd-raft', ...(await newEndpoint()).flags, ...folders, ...storage)).rejects.toThrow(
      'another process uses the data directory',
    );
    for (const prefix of ['a', 'b']) {
      await writeKeys(etcd, prefix);
      await server.kill();
      server.start();
      await expectKeys(server, etcd, prefix);
    }

    const backup = join(folder, 'backup.db');
    // The second backup replaces the first.
    for (const _ of [1, 2]) await run('etcd-raft', 'snapshot', 'save', backup, '--endpoints', endpoint);
    await etcd.put('later', 'lost');
    await server.kill();
    const cluster = [`--initial-advertise-peer-urls=${peer}`, `--initial-cluster=default=${peer}`];
    const restored = await run('etcd-raft', 'snapshot', 'restore', backup, '--replace', ...folders, ...cluster);
    expect(restored).toContain('Kept the old data');
    server.start();
    await expectKeys(server, etcd, 'a');
    expect(await etcd.get('later')).toBeUndefined();
  });

  test('catches up from the snapshot of a leader in a cluster of three', async () => {
    const folder = newFolder();
    const members = [await newEndpoint(), await newEndpoint(), await newEndpoint()];
    const cluster = `--initial-cluster=${members.map(({ peer }, at) => `m${at}=${peer}`).join()}`;
    const servers = members.map(({ flags }, at) =>
      start('etcd-raft', `--name=m${at}`, `--data-dir=${join(folder, `m${at}`)}`, cluster, ...flags, ...storage),
    );
    for (const server of servers) await server.untilReady();
    const [{ etcd }, late] = [members[0]!, servers[2]!];
    await late.kill();
    // The killed member may have been the leader.
    await expect.poll(() => etcd.put('elected', ''), patiently).toBeDefined();
    await writeKeys(etcd, 'a');
    late.start();
    await expectKeys(late, members[2]!.etcd, 'a');
    const [metrics] = (await once(get(`${members[2]!.endpoint}/metrics`), 'response')) as [IncomingMessage];
    expect(await text(metrics)).toMatch(/^etcd_network_snapshot_receive_success\S* [1-9]/m);
    await late.kill();
    late.start();
    await expectKeys(late, members[2]!.etcd, 'a');
  });
});

test('etcd-tikv keeps its keys across a kill, and restores a backup as another store', async () => {
  const folder = newFolder();
  const pd = `--pd=${await startTikv()}`;
  const { endpoint, etcd, flags } = await newEndpoint();
  const server = start('etcd-tikv', pd, ...flags);
  await server.untilReady();
  await writeKeys(etcd, 'a');
  await server.kill();
  server.start();
  await expectKeys(server, etcd, 'a');

  // More than 8 MiB, so that the backup and the restore sort in a temporary file.
  for (let key = 0; key < 10; key += 1) await etcd.put(`large/${key}`, Buffer.alloc(1_000_000, key));
  const scratchFolders = () => readdirSync(tmpdir()).filter((name) => name.startsWith('etcd-tikv-'));
  const before = scratchFolders();
  const backup = join(folder, 'backup.db');
  await run('etcd-raft', 'snapshot', 'save', backup, '--endpoints', endpoint);
  await run('etcd-tikv', 'snapshot', 'restore', backup, pd, '--store=copy');
  expect(before).toEqual(expect.arrayContaining(scratchFolders()));
  const copy = await newEndpoint();
  await expectKeys(start('etcd-tikv', pd, '--store=copy', ...copy.flags), copy.etcd, 'a');
});

test('tikv dump and tikv restore copy what the TiKV client has written to another cluster', async () => {
  const [source, target] = [await startTikv(), await startTikv()];
  const client = await createTikvClient({ pd: [source] });
  onTestFinished(() => client.close());
  const value = 'line\r\nend of file \x1a\n';
  await client.runTransaction(async (txn) => txn.put('user/1', value));
  const dump = join(newFolder(), 'users.dump');
  await run('tikv-cli', 'dump', dump, '--url', source);
  await run('tikv-cli', 'restore', dump, '--url', target);
  expect(await run('tikv-cli', 'get', 'user/1', '--binary', '--url', target)).toBe(value);
});

test('the demo holds its invariants, and writes its log and reports', async () => {
  const folder = newFolder();
  const files = [`--report=${join(folder, 'report.html')}`, `--log-file=${join(folder, 'demo.log')}`];
  expect(await run('test-harness', 'demo', ...files)).toContain('OK: all invariants held');
  expect(readdirSync(folder).sort()).toEqual(['demo.1.log', 'report.html']);
});
