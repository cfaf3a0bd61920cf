import { clusterMethods, etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { freePorts } from '@tikv-client/simulator';
import { callMethod, createGrpcTransport, StatusCode } from '@tikv-client/transport';
import type { ChannelOptions, Status } from '@tikv-client/transport';
import { once } from 'node:events';
import { mkdir, mkdtemp, open, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import manifest from '../../package.json';
import { runServer } from '../../src/cli/run-server.js';
import { runSnapshot } from '../../src/cli/run-snapshot.js';

import { Command, endpointOf } from './command.js';
import { makeCertificates } from '../certificates.js';
import { needEngine } from '../../../etcd-server/test/engines.js';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
});
afterEach(() => rm(folder, { recursive: true }));

const start = (name: string, ...more: string[]): Command =>
  new Command(
    runServer,
    `--name=${name}`,
    '--data-dir',
    join(folder, name),
    '--listen-client-urls=http://127.0.0.1:0',
    '--advertise-client-urls=http://127.0.0.1:0',
    '--listen-peer-urls',
    'http://127.0.0.1:0',
    ...more,
  );

async function put(endpoint: string, key: Uint8Array, value: Uint8Array): Promise<void> {
  const channel = createGrpcTransport().open(endpoint);
  await callMethod(channel, kvMethods.Put, etcdserverpb.PutRequest.fromPartial({ key, value }), { deadline: Infinity });
  channel.close();
}

test('a log file that cannot be written does not stop the server', async () => {
  const logs = join(folder, 'logs');
  await mkdir(logs);
  const server = start('one', `--log-outputs=${join(logs, 'one')},default`);
  await server.line('ready to serve client requests');
  await rm(logs, { recursive: true });
  server.stop();
  expect(await server.exitCode).toBe(0);
  expect(server.lines.at(-1)).toContain('stopped the etcd server');
});

test('processes share a port with --socket-reuse-port, or warn that Node does not support it', async () => {
  const first = start('one', '--socket-reuse-port');
  const endpoint = await endpointOf(first);
  const second = start('two', '--socket-reuse-port', `--listen-client-urls=http://${endpoint}`);
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (major > 23 || (major === 23 && minor >= 1)) expect(await endpointOf(second)).toBe(endpoint);
  else {
    expect(await second.exitCode).toBe(1);
    expect(second.lines[0]).toContain(`--socket-reuse-port has no effect with Node ${process.versions.node}`);
  }
  for (const server of [first, second]) server.stop();
  expect(await first.exitCode).toBe(0);
});

test.each([
  [[], 1],
  [['--tune-gc=false'], 0],
])('with the flags %j, the garbage collector is tuned %i times', async (flags, times) => {
  const tuneGc = vi.fn<() => void>();
  const urls = ['listen-client', 'advertise-client', 'listen-peer'].map((kind) => `--${kind}-urls=http://127.0.0.1:0`);
  const server = new Command((io) => runServer({ ...io, tuneGc }), `--data-dir=${folder}`, ...urls, ...flags);
  server.stop();
  expect(await server.exitCode).toBe(0);
  expect(tuneGc).toHaveBeenCalledTimes(times);
});

test('empty log flags get their defaults, as in etcd', async () => {
  const server = start('one', '--log-level=', '--log-format=');
  server.stop();
  expect(await server.exitCode).toBe(0);
});

test('a full log file is rotated', async () => {
  const logs = join(folder, 'logs');
  await mkdir(logs);
  await writeFile(join(logs, 'etcd.log'), ' '.repeat(1024 * 1024));
  const rotation = ['--enable-log-rotation', '--log-rotation-config-json={"maxsize":1}'];
  const server = start('one', `--log-outputs=${join(logs, 'etcd.log')},stderr`, ...rotation);
  await server.line('ready to serve client requests');
  server.stop();
  expect(await server.exitCode).toBe(0);
  expect(await readdir(logs)).toHaveLength(2);
  expect(await readFile(join(logs, 'etcd.log'), 'utf8')).toMatch(/^\{.*starting an etcd server/);
});

test('a Host outside --host-whitelist is rejected on the client port and the key-value port', async () => {
  const [port] = await freePorts(1);
  const server = start('one', '--host-whitelist=member.example', `--listen-kv-urls=http://127.0.0.1:${port}`);
  await server.line('ready to serve client requests');
  for (const endpoint of [await endpointOf(server), `127.0.0.1:${port}`]) {
    const { status } = await fetch(`http://${endpoint}/key`);
    expect([endpoint, status]).toEqual([endpoint, 421]);
  }
  server.stop();
  expect(await server.exitCode).toBe(0);
});

test('a server reports readiness, serves health checks, stops on a signal, and logs only JSON', async () => {
  const [httpPort] = await freePorts(1);
  const server = start('one', '--cors=*', `--listen-client-http-urls=http://127.0.0.1:${httpPort}`);
  await server.line('ready to serve client requests');
  await server.line('notified the service manager');
  const endpoint = await endpointOf(server);
  const get = async (path: string): Promise<[number, unknown]> => {
    const response = await fetch(`http://${endpoint}${path}`);
    return [response.status, await response.text()];
  };
  expect(await get('/health')).toEqual([200, '{"health":"true","reason":""}']);
  expect(await get('/readyz?exclude=non_learner')).toEqual([200, 'ok\n']);
  expect(await get('/version')).toEqual([200, expect.stringContaining('"etcdserver":"3.')]);
  expect(await get('/livez/nothing')).toEqual([404, expect.anything()]);
  const gateway = await fetch(`http://127.0.0.1:${httpPort}/v3/kv/range`, { method: 'POST', body: '{"key":"YQ=="}' });
  expect(await gateway.json()).toHaveProperty('header.revision');

  // A second server must not open the same data directory.
  const second = start('one');
  expect(await second.exitCode).toBe(1);
  expect(second.lines.at(-1)).toContain('another process uses the data directory');

  const file = join(folder, 'snapshot.db');
  const save = new Command(runSnapshot, 'snapshot', 'save', file, '--endpoints', endpoint);
  expect([await save.exitCode, save.lines]).toEqual([0, []]);
  server.stop();
  expect(await server.exitCode).toBe(0);
  for (const line of server.lines) {
    expect(JSON.parse(line)).toMatchObject({
      level: expect.any(String),
      ts: expect.any(String),
      msg: expect.any(String),
      caller: expect.any(String),
    });
  }

  const status = new Command(runSnapshot, 'snapshot', 'status', file, '--write-out=json');
  expect(await status.exitCode).toBe(0);
  expect(JSON.parse(status.out)).toMatchObject({ revision: 0, totalKey: 0, version: '3.6.0' });
  const drawn = new Command(runSnapshot, 'snapshot', 'status', file, '-w', 'table');
  expect(await drawn.exitCode).toBe(0);
  const lines = drawn.out.trimEnd().split('\n');
  expect(lines[1]).toMatch(/^│ +HASH +│ REVISION │ TOTAL KEYS │ TOTAL SIZE │ VERSION │$/);
  expect(lines[3]).toMatch(/^│ +[0-9a-f]+ │ {8}0 │ {10}0 │ +\d+ kB │ {3}3\.6\.0 │$/);
  expect(new Set(lines.map((line) => line.length))).toEqual(new Set([lines[0]!.length]));
  const restore = new Command(
    runSnapshot,
    'snapshot',
    'restore',
    file,
    '--name=two',
    '--data-dir',
    join(folder, 'two'),
  );
  expect([await restore.exitCode, restore.lines]).toEqual([0, []]);
  const restored = start('two');
  await restored.line('ready to serve client requests');
  restored.stop();
  expect(await restored.exitCode).toBe(0);
});

test('keys in RocksDB survive a restart, require that engine, and are included in a saved snapshot', async (context) => {
  needEngine('rocksdb', context);
  const first = start('one', '--engine=rocksdb', '--snapshot-count=5');
  const endpoint = await endpointOf(first);
  for (let key = 0; key < 12; key += 1) await put(endpoint, Uint8Array.of(key), new Uint8Array(100));
  await first.line('truncated the log');
  first.stop();
  expect(await first.exitCode).toBe(0);
  // The state is stored only in the engine, so each snapshot file has just a few hundred bytes of metadata.
  for (const name of await readdir(join(folder, 'one', 'snapshots'))) {
    expect((await stat(join(folder, 'one', 'snapshots', name))).size).toBeLessThan(1_000);
  }

  const inMemory = start('one');
  expect(await inMemory.exitCode).toBe(1);
  expect(inMemory.lines.at(-1)).toContain('the keys of this member are in RocksDB');

  const again = start('one', '--engine=rocksdb');
  const endpoints = await endpointOf(again);
  const second = start('one', '--engine=rocksdb');
  expect(await second.exitCode).toBe(1);
  expect(second.lines.at(-1)).toContain('another process uses the data directory');
  const file = join(folder, 'snapshot.db');
  const save = new Command(runSnapshot, 'snapshot', 'save', file, '--endpoints', endpoints);
  expect([await save.exitCode, save.lines]).toEqual([0, []]);
  again.stop();
  await again.exitCode;
  const status = new Command(runSnapshot, 'snapshot', 'status', file, '--write-out=json');
  await status.exitCode;
  expect(JSON.parse(status.out)).toMatchObject({ revision: 13, totalKey: 12 });
});

test('a member can switch from the memory engine to RocksDB with its keys', async (context) => {
  needEngine('rocksdb', context);
  const first = start('one', '--snapshot-count=5');
  const endpoint = await endpointOf(first);
  for (let key = 0; key < 12; key += 1) await put(endpoint, Uint8Array.of(key), new Uint8Array(100));
  await first.line('truncated the log');
  first.stop();
  expect(await first.exitCode).toBe(0);
  for (const round of [1, 2]) {
    const onDisk = start('one', '--engine=rocksdb');
    const channel = createGrpcTransport().open(await endpointOf(onDisk));
    const all = etcdserverpb.RangeRequest.fromPartial({ key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) });
    const { count } = await callMethod(channel, kvMethods.Range, all, { deadline: Infinity });
    expect([round, count]).toEqual([round, 12n]);
    channel.close();
    onDisk.stop();
    expect(await onDisk.exitCode).toBe(0);
  }
});

test('a snapshot is restored above all revisions that clients have seen (etcd-io/etcd#16028)', async () => {
  const server = start('one');
  const endpoint = await endpointOf(server);
  await put(endpoint, Buffer.from('a'), Buffer.from('1'));
  const file = join(folder, 'snapshot.db');
  expect(await new Command(runSnapshot, 'snapshot', 'save', file, '--endpoints', endpoint).exitCode).toBe(0);
  server.stop();
  await server.exitCode;
  const flags = ['--name=two', `--data-dir=${join(folder, 'two')}`, '--bump-revision=1000', '--mark-compacted'];
  const restore = new Command(runSnapshot, 'snapshot', 'restore', file, ...flags);
  expect([await restore.exitCode, restore.lines]).toEqual([0, []]);

  const restored = start('two');
  const channel = createGrpcTransport().open(await endpointOf(restored));
  const read = (revision: bigint) => {
    const deadline = systemClock.monotonic() + 10_000;
    const request = etcdserverpb.RangeRequest.fromPartial({ key: Buffer.from('a'), revision });
    return callMethod(channel, kvMethods.Range, request, { deadline });
  };
  expect(await read(0n)).toMatchObject({ header: { revision: 1002n }, kvs: [{ modRevision: 2n }] });
  // A client that resumes from a skipped revision gets a compaction error, which makes it reload its cache.
  await expect(read(500n)).rejects.toThrow('required revision has been compacted');
  channel.close();
  restored.stop();
  expect(await restored.exitCode).toBe(0);
});

test('a member restarts with other addresses, and ignores the bootstrap flags (etcd-io/etcd#1430)', async () => {
  const first = start('one');
  await put(await endpointOf(first), Buffer.from('a'), Buffer.from('1'));
  first.stop();
  await first.exitCode;
  const moved = [
    '--advertise-client-urls=http://10.0.0.2:2379',
    '--initial-advertise-peer-urls=http://10.0.0.2:2380',
    '--initial-cluster=one=http://10.0.0.1:2380,two=http://10.0.0.9:2380',
  ];
  const second = start('one', ...moved);
  const channel = createGrpcTransport().open(await endpointOf(second));
  const { members } = await callMethod(
    channel,
    clusterMethods.MemberList,
    { linearizable: false },
    { deadline: Infinity },
  );
  expect(members).toMatchObject([{ name: 'one', clientURLs: ['http://10.0.0.2:2379'] }]);
  channel.close();
  second.stop();
  await second.exitCode;

  const begins = start('new', ...moved.slice(0, 2), '--initial-cluster=new=http://10.0.0.1:2380');
  expect(await begins.exitCode).toBe(1);
  expect(begins.lines.at(-1)).toContain('missing from --initial-advertise-peer-urls');
});

test('the WAL uses a dedicated directory, also after `snapshot restore`, and a member does not start without it', async () => {
  const walDir = `--wal-dir=${join(folder, 'disk', 'wal')}`;
  const first = start('one', walDir);
  const endpoint = await endpointOf(first);
  await put(endpoint, Buffer.from('a'), Buffer.from('1'));
  const file = join(folder, 'snapshot.db');
  expect(await new Command(runSnapshot, 'snapshot', 'save', file, '--endpoints', endpoint).exitCode).toBe(0);
  first.stop();
  await first.exitCode;
  expect(await readdir(join(folder, 'one'))).not.toContain('log');
  expect(await readdir(join(folder, 'disk', 'wal'))).toEqual(['log']);

  const without = start('one');
  expect(await without.exitCode).toBe(1);
  expect(without.lines.at(-1)).toContain('there is no log/');
  const restoreTo = (to: string): Command =>
    new Command(runSnapshot, 'snapshot', 'restore', file, '--data-dir', join(folder, 'two'), `--wal-dir=${to}`);
  const taken = restoreTo(join(folder, 'disk', 'wal'));
  expect(await taken.exitCode).toBe(1);
  expect(taken.lines.at(-1)).toContain('is a disk missing?');

  const other = join(folder, 'disk', 'other');
  expect(await restoreTo(other).exitCode).toBe(0);
  for (const [name, flags] of [
    ['one', [walDir]],
    ['one', [walDir, '--force-new-cluster']],
    ['two', [`--wal-dir=${other}`]],
  ] as const) {
    const server = start(name, ...flags);
    const channel = createGrpcTransport().open(await endpointOf(server));
    const request = etcdserverpb.RangeRequest.fromPartial({ key: Buffer.from('a') });
    const { kvs } = await callMethod(channel, kvMethods.Range, request, { deadline: Infinity });
    expect(kvs.map(({ value }) => Buffer.from(value).toString())).toEqual(['1']);
    channel.close();
    server.stop();
    expect(await server.exitCode).toBe(0);
  }
});

test('`snapshot save` fails with a clear error on a full disk', async () => {
  const server = start('one');
  const endpoint = await endpointOf(server);
  // More data than one message carries.
  for (let key = 0; key < 16; key += 1) await put(endpoint, Uint8Array.of(key), new Uint8Array(1_000_000));
  const file = join(folder, 'snapshot.db');
  const earlier = await open(file, 'w');
  await earlier.close();
  using append = vi.spyOn(Object.getPrototypeOf(earlier) as typeof earlier, 'appendFile');
  append.mockRejectedValue(new Error('ENOSPC: no space left on device, write'));
  const save = new Command(runSnapshot, 'snapshot', 'save', file, '--endpoints', endpoint);
  expect(await save.exitCode).toBe(1);
  expect(save.lines).toEqual([expect.stringMatching(/^Error: ENOSPC: /)]);
  expect((await readdir(folder)).toSorted()).toEqual(['one', 'snapshot.db']);
  server.stop();
  await server.exitCode;
});

test('an etcd data directory is rejected with instructions for importing it', async () => {
  await mkdir(join(folder, 'one', 'member'), { recursive: true });
  const server = start('one');
  expect(await server.exitCode).toBe(1);
  expect(server.lines.at(-1)).toMatch(/holds files of etcd \(member\/\).* with `etcd-raft snapshot restore/);
});

test('members and clients use TLS, and a connection without a certificate is rejected', async () => {
  const certificates = await makeCertificates();
  const path = (name: string): string => join(folder, name);
  await writeFile(path('ca.pem'), certificates.ca);
  await writeFile(path('cert.pem'), certificates.server.cert);
  await writeFile(path('key.pem'), certificates.server.key);
  const [first = 0, second = 0] = await freePorts(2);
  const files = ['', 'peer-'].flatMap((kind) => [
    `--${kind}cert-file=${path('cert.pem')}`,
    `--${kind}key-file=${path('key.pem')}`,
    `--${kind}trusted-ca-file=${path('ca.pem')}`,
  ]);
  const members = Object.entries({ a: first, b: second }).map(
    ([name, port]) =>
      new Command(
        runServer,
        `--name=${name}`,
        `--data-dir=${path(name)}`,
        '--listen-client-urls=https://127.0.0.1:0',
        '--advertise-client-urls=https://127.0.0.1:0',
        `--listen-peer-urls=https://127.0.0.1:${port}`,
        `--initial-advertise-peer-urls=https://127.0.0.1:${port}`,
        `--initial-cluster=a=https://127.0.0.1:${first},b=https://127.0.0.1:${second}`,
        ...files,
      ),
  );
  const [a, b] = await Promise.all(members.map(endpointOf));
  const range = async (endpoint: string, tls: ChannelOptions['tls']): Promise<Status | undefined> => {
    const channel = createGrpcTransport().open(endpoint, { tls });
    const request = etcdserverpb.RangeRequest.fromPartial({ key: Buffer.from('a') });
    const failure = await new Promise<Status | undefined>((resolve) => {
      const options = { deadline: systemClock.monotonic() + 10_000 };
      channel.unary(kvMethods.Range.path, kvMethods.Range.request.encode(request), options, resolve);
    });
    channel.close();
    return failure;
  };
  const { ca, client } = certificates;
  // A linearizable read needs both members.
  expect([await range(a!, { ca, ...client }), await range(b!, { ca, ...client })]).toEqual([undefined, undefined]);
  expect(await range(a!, { ca })).toMatchObject({ code: StatusCode.UNAVAILABLE });
  const rejected = JSON.parse(await members[0]!.line('rejected connection on client endpoint')) as object;
  expect(rejected).toMatchObject({
    'remote-addr': expect.stringMatching(/^127\.0\.0\.1:\d+$/),
    error: expect.any(String),
  });
  for (const member of members) member.stop();
  expect(await Promise.all(members.map(({ exitCode }) => exitCode))).toEqual([0, 0]);
});

test('members and clients connect over Unix sockets, even if a killed member left one behind', async () => {
  const url = (name: string): string => `unix://${join(folder, name)}`;
  const place = (name: string): string => `unix:${join(folder, name)}`;
  // Simulate the socket of a killed process. Closing a server does not remove a socket file that was renamed.
  const killed = createServer().listen(`${join(folder, 'a')}-`);
  await once(killed, 'listening');
  await rename(`${join(folder, 'a')}-`, join(folder, 'a'));
  killed.close();
  const members = ['a', 'b'].map((name) =>
    start(
      name,
      `--data-dir=${join(folder, `data-${name}`)}`,
      `--listen-client-urls=${url(name)}`,
      `--advertise-client-urls=${url(name)}`,
      `--listen-peer-urls=${url(`${name}-peer`)}`,
      `--initial-advertise-peer-urls=${url(`${name}-peer`)}`,
      `--initial-cluster=a=${url('a-peer')},b=${url('b-peer')}`,
    ),
  );
  expect(await Promise.all(members.map(endpointOf))).toEqual([place('a'), place('b')]);
  await put(place('a'), Uint8Array.of(1), Uint8Array.of(2));
  for (const member of members) member.stop();
  expect(await Promise.all(members.map(({ exitCode }) => exitCode))).toEqual([0, 0]);
  expect((await readdir(folder)).sort()).toEqual(['data-a', 'data-b']);
});

test('metrics cover the WAL, peers and calls, and slow calls are logged', async () => {
  const ports = await freePorts(2);
  const cluster = ports.map((port, at) => `member-${at}=http://127.0.0.1:${port}`).join();
  const members = ports.map((port, at) =>
    start(
      `member-${at}`,
      `--listen-peer-urls=http://127.0.0.1:${port}`,
      `--initial-advertise-peer-urls=http://127.0.0.1:${port}`,
      `--initial-cluster=${cluster}`,
      '--metrics=extensive',
      '--warning-unary-request-duration=1ns',
      '--warning-apply-duration=1ns',
    ),
  );
  const endpoint = await endpointOf(members[0]!);
  await put(endpoint, Buffer.from('a'), Buffer.from('secret'));
  const stats = JSON.parse(await members[0]!.line('request stats')) as object;
  expect(stats).toMatchObject({ 'response type': kvMethods.Put.path, 'request content': 'key:"a" value_size:6' });
  const applied = JSON.parse(await members[0]!.line('apply request took too long')) as object;
  expect(applied).toMatchObject({ took: expect.stringMatching(/^[\d.]+ms$/), requests: expect.any(Number) });
  const text = await (await fetch(`http://${endpoint}/metrics`)).text();
  const valueOf = (name: string): number => Number(new RegExp(`^${name}(?:\\{.*\\})? (.*)$`, 'm').exec(text)?.[1]);
  expect(valueOf('etcd_network_active_peers')).toBe(1);
  expect(valueOf('etcd_server_proposals_pending')).toBe(0);
  for (const name of [
    'etcd_disk_wal_fsync_duration_seconds_count',
    'etcd_disk_wal_write_bytes_total',
    'etcd_network_peer_round_trip_time_seconds_count',
    'etcd_network_peer_sent_bytes_total',
    'etcd_network_peer_received_bytes_total',
    'etcd_network_client_grpc_received_bytes_total',
    'process_open_fds',
  ]) {
    expect([name, valueOf(name) > 0]).toEqual([name, true]);
  }
  expect(text).toMatch(/^grpc_server_handling_seconds_count\{grpc_method="Put",.*\} 1$/m);
  for (const member of members) member.stop();
  expect(await Promise.all(members.map(({ exitCode }) => exitCode))).toEqual([0, 0]);
});

test('the command fails if the data directory cannot be created', async () => {
  const server = new Command(runServer, '--data-dir=/proc/nobody/makes/this');
  expect(await server.exitCode).toBe(1);
  expect(server.lines.at(-1)).toContain('mkdir /proc/nobody: no such file or directory');
});

test('the output for --version and for an unknown flag has the same format as in etcd', async () => {
  const version = new Command(runServer, '--version');
  expect(await version.exitCode).toBe(0);
  expect(version.out).toMatch(/^etcd Version: 3\.\d+\.\d+\n/);
  expect(version.out).toContain(
    `\ntikv-toolkit Version: ${manifest.toolkitVersion}\netcd-raft Version: ${manifest.version}\n`,
  );
  const wrong = new Command(runServer, '--nonsense');
  expect(await wrong.exitCode).toBe(2);
  expect(wrong.lines.slice(0, 2)).toEqual(['flag provided but not defined: -nonsense', 'Usage:']);
});

test('a configuration file replaces all flags, and auto-TLS generates a certificate', async () => {
  const file = join(folder, 'etcd.yml');
  const lines = [
    'name: filed',
    `data-dir: ${JSON.stringify(join(folder, 'filed'))}`,
    'listen-client-urls: https://127.0.0.1:0',
    'advertise-client-urls: https://127.0.0.1:0',
    'listen-peer-urls: http://127.0.0.1:0',
    'heartbeat-interval: 50',
    'log-outputs: [stderr]',
    'watch-progress-notify-interval: 600000000000',
    'client-transport-security: { auto-tls: true }',
    'later-than-this: 1',
  ];
  await writeFile(file, lines.join('\n'));
  const server = new Command(runServer, '--config-file', file, '--name=ignored');
  const { address } = JSON.parse(await server.line('serving client traffic securely')) as { address: string };
  const ca = await readFile(join(folder, 'filed', 'fixtures', 'client', 'cert.pem'));
  const channel = createGrpcTransport().open(address, { tls: { ca } });
  const { header } = await callMethod(
    channel,
    kvMethods.Range,
    kvMethods.Range.request.fromPartial({ key: Buffer.from('a') }),
    {
      deadline: systemClock.monotonic() + 20_000,
    },
  );
  expect(header?.revision).toBe(1n);
  channel.close();
  expect(server.lines.join()).toContain('the configuration file has an unknown key: later-than-this');
  expect(server.lines.join()).toContain('other flags and environment variables are ignored');
  expect(server.lines.join()).toContain('"name":"filed"');
  server.stop();
  expect(await server.exitCode).toBe(0);
});

test.each([
  ['- a', String.raw`configuration file: expected a mapping of \"name: value\" lines`],
  ['name: {}', 'configuration file: name must be a single value'],
  ['heartbeat-interval: soon', String.raw`invalid value \"soon\" for flag -heartbeat-interval: parse error`],
])('a configuration file with %j is rejected', async (text, message) => {
  const file = join(folder, 'etcd.yml');
  await writeFile(file, text);
  const server = new Command(runServer, '--config-file', file);
  expect(await server.exitCode).toBe(1);
  expect(server.lines.join('\n')).toContain(message);
});
