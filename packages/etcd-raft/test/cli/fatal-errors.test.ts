import { etcdserverpb, kvMethods } from '@tikv-client/etcd-proto';
import { ReplicationError } from '@tikv-client/replication';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import { mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { runServer } from '../../src/cli/run-server.js';
import { CorruptionError } from '../../src/member/corruption-check.js';
import { EtcdMember } from '../../src/member/etcd-member.js';
import { Command, endpointOf } from './command.js';

let folder: string;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
});
afterEach(async () => {
  vi.restoreAllMocks();
  await rm(folder, { recursive: true });
});

const start = (): Command =>
  new Command(
    runServer,
    `--data-dir=${folder}`,
    '--listen-client-urls=http://127.0.0.1:0',
    '--advertise-client-urls=http://127.0.0.1:0',
    '--listen-peer-urls=http://127.0.0.1:0',
    '--snapshot-count=20',
  );

async function clientOf(server: Command) {
  const channel = createGrpcTransport().open(await endpointOf(server));
  onTestFinished(() => channel.close());
  const call = { deadline: Infinity };
  return {
    put: (key: Uint8Array) => callMethod(channel, kvMethods.Put, etcdserverpb.PutRequest.fromPartial({ key }), call),
    get: (key: Uint8Array) =>
      callMethod(channel, kvMethods.Range, etcdserverpb.RangeRequest.fromPartial({ key }), call),
  };
}

/** Puts a file in place of the snapshots' folder, and writes until the member fails. Returns the acknowledged keys. */
async function writeUntilFailure(server: Command): Promise<Uint8Array[]> {
  const client = await clientOf(server);
  await rename(join(folder, 'snapshots'), join(folder, 'away'));
  await writeFile(join(folder, 'snapshots'), '');
  const keys: Uint8Array[] = [];
  for (;;) {
    const key = Buffer.from(`key-${keys.length}`);
    if ((await client.put(key).catch(() => undefined)) === undefined) return keys;
    keys.push(key);
  }
}

const lastLine = (server: Command): unknown => JSON.parse(server.lines.at(-1)!);
const storageFailure = {
  level: 'fatal',
  msg: 'the member can no longer use its storage',
  error: expect.stringContaining('ENOTDIR') as string,
};

test('after a storage failure the command exits with the cause, and a restart has every acknowledged write', async () => {
  const server = start();
  const keys = await writeUntilFailure(server);
  expect(keys).not.toEqual([]);
  expect(await server.exitCode).toBe(1);
  expect(lastLine(server)).toMatchObject(storageFailure);

  expect(await start().exitCode).toBe(1);

  await rm(join(folder, 'snapshots'));
  await rename(join(folder, 'away'), join(folder, 'snapshots'));
  const restarted = start();
  const client = await clientOf(restarted);
  for (const key of keys) expect((await client.get(key)).count).toBe(1n);
  restarted.stop();
  expect(await restarted.exitCode).toBe(0);
});

test('the command exits with the cause even if the failed member never closes', async () => {
  const open = vi.spyOn(EtcdMember, 'open');
  const server = start();
  await endpointOf(server);
  const member = await (open.mock.results[0]!.value as Promise<EtcdMember>);
  onTestFinished(() => member.kill());
  vi.spyOn(member, 'close').mockReturnValue(new Promise(() => undefined));
  vi.spyOn(member.node, 'maxCallMs', 'get').mockReturnValue(1);
  await writeUntilFailure(server);
  expect(await server.exitCode).toBe(1);
  expect(lastLine(server)).toMatchObject(storageFailure);
});

test.each([
  [new Error('unexpected'), 'failed to join the cluster'],
  [new CorruptionError('the hashes differ'), 'checkInitialHashKV failed'],
])('a member that cannot join exits instead of staying unready: %s', async (error, msg) => {
  vi.spyOn(EtcdMember.prototype, 'join').mockRejectedValue(error);
  const server = start();
  expect(await server.exitCode).toBe(1);
  expect(lastLine(server)).toMatchObject({ level: 'fatal', msg, error: error.message });
});

test('a member that stops while it joins, as a removed one does, exits with 0', async () => {
  vi.spyOn(EtcdMember.prototype, 'join').mockImplementation(function (this: EtcdMember) {
    void this.node.abandon();
    return Promise.reject(new ReplicationError('stopped', 'the member has stopped'));
  });
  expect(await start().exitCode).toBe(0);
});
