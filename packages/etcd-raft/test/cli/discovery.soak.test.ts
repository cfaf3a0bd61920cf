import { clusterMethods, etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { freePorts } from '@tikv-client/simulator';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import type { Resolver } from '../../src/cli/discovery/srv-records.js';
import { Command, endpointOf } from './command.js';

let folder: string;
let started: Command[] = [];
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
});
afterEach(async () => {
  for (const server of started) server.stop();
  await Promise.all(started.map(({ exitCode }) => exitCode));
  started = [];
  await rm(folder, { recursive: true });
});

function start(name: string, peerPort: number, flags: readonly string[], resolver?: Resolver): Command {
  const server = new Command(
    (io) => runServer(io, resolver),
    `--name=${name}`,
    `--data-dir=${join(folder, name)}`,
    '--listen-client-urls=http://127.0.0.1:0',
    '--advertise-client-urls=http://127.0.0.1:0',
    `--listen-peer-urls=http://127.0.0.1:${peerPort}`,
    `--initial-advertise-peer-urls=http://127.0.0.1:${peerPort}`,
    ...flags,
  );
  started.push(server);
  return server;
}

/** Returns the names of all members, once each has published its name. */
async function membersOf(server: Command): Promise<readonly string[]> {
  const channel = createGrpcTransport().open(await endpointOf(server));
  const deadline = systemClock.monotonic() + 20_000;
  for (;;) {
    const { members } = await callMethod(channel, clusterMethods.MemberList, { linearizable: true }, { deadline });
    const names = members.map(({ name }) => name).sort();
    if (names.includes('')) continue;
    channel.close();
    return names;
  }
}

test('members discover each other through another etcd, and discovery fails if the size key is missing or the cluster is full', async () => {
  const [port = 0, a = 0, b = 0, c = 0, closed = 0] = await freePorts(5);
  const registry = start('registry', port, []);
  const endpoint = await endpointOf(registry);
  const flags = [`--discovery-endpoints=http://127.0.0.1:${closed},http://${endpoint}`, '--discovery-token=blue'];
  const early = start('early', a, flags);
  expect(await early.exitCode).toBe(1);
  expect(early.lines.at(-1)).toContain('failed to join discovery cluster (discovery: size key not found)');

  const channel = createGrpcTransport().open(endpoint);
  const size = { key: Buffer.from('/_etcd/registry/blue/_config/size'), value: Buffer.from('2') };
  await callMethod(channel, kvMethods.Put, etcdserverpb.PutRequest.fromPartial(size), { deadline: Infinity });
  channel.close();
  const first = start('first', a, flags);
  await first.line('waiting for peers from discovery service');
  const second = start('second', b, flags);
  // A member has a name once it serves.
  await second.line('ready to serve client requests');
  expect(await membersOf(first)).toEqual(['first', 'second']);
  expect(await membersOf(second)).toEqual(['first', 'second']);

  const third = start('third', c, flags);
  expect(await third.exitCode).toBe(1);
  expect(third.lines.join('\n')).toContain('do not reuse discovery token; generate a new one to bootstrap a cluster');
  expect(third.lines.at(-1)).toContain('failed to join discovery cluster (discovery: cluster is full)');

  // A member with data skips discovery.
  registry.stop();
  await registry.exitCode;
  second.stop();
  await second.exitCode;
  expect(await membersOf(start('second', b, flags))).toEqual(['first', 'second']);
});

test('a member can be stopped during discovery', async () => {
  const [port = 0, closed = 0] = await freePorts(2);
  const flags = [
    `--discovery-endpoints=127.0.0.1:${closed}`,
    '--discovery-token=x',
    '--discovery-request-timeout=100ms',
  ];
  const server = start('one', port, flags);
  await server.line('retry connecting to discovery service');
  server.stop();
  expect(await server.exitCode).toBe(0);
});

test('members discover each other through SRV records', async () => {
  const ports = await freePorts(2);
  const resolver: Resolver = {
    services: (name) =>
      name === '_etcd-server-blue._tcp.example.com'
        ? Promise.resolve(ports.map((port) => ({ host: 'localhost.', port })))
        : Promise.reject(new Error(`lookup ${name}: no such host`)),
    address: () => Promise.resolve('127.0.0.1'),
  };
  const flags = ['--discovery-srv=example.com', '--discovery-srv-name=blue'];
  const [first, second] = ports.map((port, at) => start(`member-${at}`, port, flags, resolver));
  await second!.line('ready to serve client requests');
  expect(await membersOf(first!)).toEqual(['member-0', 'member-1']);
  expect(await membersOf(second!)).toEqual(['member-0', 'member-1']);
});

test('--initial-cluster may use a host name that resolves to the advertised address, but to no other', async () => {
  const [port = 0] = await freePorts(1);
  const known = new Map([
    ['one.example', '127.0.0.1'],
    ['two.example', '127.0.0.2'],
  ]);
  const resolver: Resolver = { services: () => Promise.resolve([]), address: async (host) => known.get(host)! };
  const named = start('one', port, [`--initial-cluster=one=http://one.example:${port}`], resolver);
  expect(await membersOf(named)).toEqual(['one']);
  const wrong = start('two', port, [`--initial-cluster=two=http://two.example:${port}`], resolver);
  expect(await wrong.exitCode).toBe(1);
  expect(wrong.lines.at(-1)).toContain('missing from --initial-advertise-peer-urls');
});
