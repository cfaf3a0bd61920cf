import { authMethods, kvMethods, leaseMethods } from '@tikv-client/etcd-proto';
import type { DeepPartial, Method } from '@tikv-client/etcd-proto';
import { callMethod, createGrpcTransport } from '@tikv-client/transport';
import type { Channel } from '@tikv-client/transport';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { runMigrate } from '../../src/cli/run-migrate.js';
import { createEtcdCluster } from '../../src/index.js';
import type { EtcdCluster } from '../../src/index.js';
import { Command } from './command.js';

let clusters: EtcdCluster[];
let channels: [Channel, Channel];

beforeEach(async () => {
  const services = { bcryptCost: 4 };
  clusters = await Promise.all([createEtcdCluster({ services }), createEtcdCluster({ services })]);
  channels = clusters.map(({ endpoints }) => createGrpcTransport().open(endpoints[0]!)) as [Channel, Channel];
});

afterEach(async () => {
  for (const channel of channels) channel.close();
  await Promise.all(clusters.map((cluster) => cluster.close()));
});

function call<Req, Res>(at: 0 | 1, method: Method<Req, Res>, fields: DeepPartial<Req>): Promise<Res> {
  return callMethod(channels[at], method, method.request.fromPartial(fields), { deadline: Infinity });
}

const put = (at: 0 | 1, key: string, value: string, lease = 0n) =>
  call(at, kvMethods.Put, { key: Buffer.from(key), value: Buffer.from(value), lease });

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString();

async function pairsAt(at: 0 | 1): Promise<string[]> {
  const { kvs } = await call(at, kvMethods.Range, { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) });
  return kvs.map(({ key, value, lease }) => `${text(key)}=${value.length}/${lease}`);
}

async function run(...more: string[]): Promise<{ readonly code: number; readonly output: string }> {
  const [from, to] = clusters.map(({ endpoints }) => `http://${endpoints[0]}`);
  const command = new Command(runMigrate, 'migrate', `--from=${from}`, `--to=${to}`, ...more);
  const code = await command.exitCode;
  return { code, output: `${command.out}${command.lines.join('\n')}` };
}

test('keys, leases, roles and users are copied to another cluster, and a second run changes nothing', async () => {
  for (let key = 0; key < 120; key += 1) await put(0, `k/${key}`, 'x'.repeat(key * 500));
  await call(0, leaseMethods.LeaseGrant, { ID: 7n, TTL: 500n });
  await put(0, 'lock/b', 'first', 7n);
  await put(0, 'lock/a', 'second', 7n);
  await call(0, authMethods.RoleAdd, { name: 'reader' });
  const perm = { key: Buffer.from('k/'), rangeEnd: Buffer.from('k0') };
  await call(0, authMethods.RoleGrantPermission, { name: 'reader', perm });
  await call(0, authMethods.UserAdd, { name: 'ann', password: 'secret' });
  await call(0, authMethods.UserGrantRole, { user: 'ann', role: 'reader' });

  const first = await run();
  expect(first).toMatchObject({ code: 0 });
  expect(first.output).toMatch(/--engine=memory: 139 MiB of memory.*\n.*--engine=rocksdb: 130 MiB/);
  expect(first.output).toContain('equal at revision 123: 122 keys');
  expect(first.output).toContain('set those of ann with "etcdctl user passwd NAME"');
  expect(await pairsAt(1)).toEqual(await pairsAt(0));
  // The key that was created first holds the lock.
  const options = { key: Buffer.from('lock/'), rangeEnd: Buffer.from('lock0'), limit: 1n };
  const [holder] = (await call(1, kvMethods.Range, { ...options, sortOrder: 1, sortTarget: 2 })).kvs;
  expect(text(holder!.key)).toBe('lock/b');
  expect((await call(1, leaseMethods.LeaseTimeToLive, { ID: 7n })).grantedTTL).toBe(500n);
  expect((await call(1, authMethods.UserGet, { name: 'ann' })).roles).toEqual(['reader']);
  const permissions = (await call(1, authMethods.RoleGet, { role: 'reader' })).perm;
  expect(permissions.map(({ key, rangeEnd }) => `${text(key)}-${text(rangeEnd)}`)).toEqual(['k/-k0']);

  const { revision } = (await put(1, 'k/1', 'x'.repeat(500))).header!;
  expect(await run()).toMatchObject({
    code: 0,
    output: expect.stringMatching(/^pass 1: .*\nequal at revision 123: 122 keys\n/) as string,
  });
  expect((await put(1, 'k/1', 'x'.repeat(500))).header!.revision).toBe(revision + 1n);
});

test('keys that exist only on the destination are reported, and deleted with --delete', async () => {
  await put(0, 'a', '1');
  await put(1, 'a', 'other');
  await put(1, 'b', '1');
  const output = '1 key is only on the destination: "b"; --delete removes it\n';
  expect(await run()).toMatchObject({ code: 1, output: expect.stringContaining(output) as string });
  expect(await pairsAt(1)).toEqual(['a=1/0', 'b=1/0']);
  for (const key of 'cdefg') await put(1, key, '1');
  const many = '6 keys are only on the destination: "b", "c", "d", "e", "f" and 1 more; --delete removes them\n';
  expect(await run()).toMatchObject({ code: 1, output: expect.stringContaining(many) as string });
  expect(await run('--delete')).toMatchObject({ code: 0 });
  expect(await pairsAt(1)).toEqual(['a=1/0']);
});

test("transactions are split to fit the destination's limits, and a key that does not fit is named", async () => {
  await clusters[1]!.close();
  channels[1].close();
  clusters[1] = await createEtcdCluster({ services: { maxTxnOps: 3, maxRequestBytes: 1_000 } });
  channels[1] = createGrpcTransport().open(clusters[1].endpoints[0]!);
  for (const key of 'abcdefghij') await put(0, key, 'x'.repeat(400));
  expect(await run()).toMatchObject({ code: 0 });
  expect(await pairsAt(1)).toEqual(await pairsAt(0));

  await put(0, 'a', 'changed');
  await put(0, 'k'.repeat(2_000), '1');
  const output = `the key "${'k'.repeat(200)}"... was rejected by the destination: etcdserver: request is too large`;
  expect(await run()).toMatchObject({ code: 1, output: expect.stringContaining(output) as string });
});

test('a known password is set on the destination, where authentication stays disabled', async () => {
  for (const name of ['root', 'ann']) await call(0, authMethods.UserAdd, { name, password: 'secret' });
  await call(0, authMethods.UserGrantRole, { user: 'root', role: 'root' });
  await call(0, authMethods.AuthEnable, {});
  expect(await run()).toMatchObject({ code: 1, output: expect.stringContaining('user name is empty') as string });
  const { code, output } = await run('--from-user=root:secret');
  expect(code).toBe(0);
  expect(output).toContain(
    'set those of ann with "etcdctl user passwd NAME", unless you already have\nauthentication is enabled on the source but not on the destination',
  );
  await call(1, authMethods.AuthEnable, {});
  expect((await call(1, authMethods.Authenticate, { name: 'root', password: 'secret' })).token).not.toBe('');
});
