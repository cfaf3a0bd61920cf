import { compare } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { leaseMethods } from '@tikv-client/etcd-proto';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

let etcd: EmbeddedEtcd;
let client: EtcdClient;
beforeEach(async () => {
  etcd = await EmbeddedEtcd.start();
  client = etcd.client();
});
afterEach(() => etcd.close());

test.each<[string, () => Promise<unknown>]>([
  ['password', () => client.auth.changePassword('u', undefined as never)],
  ['password', () => client.auth.addUser('u', { password: 'secret' } as never)],
  ['name', () => client.auth.deleteUser(undefined as never)],
  ['role', () => client.auth.grantRole('u', ['r'] as never)],
  ['options.noPassword', () => client.auth.addUser('u', 'secret', { noPassword: true } as never)],
  ['options.prefix', () => client.auth.grantPermission('r', 'read', 'dir/', { prefix: true } as never)],
  ['options.rangeEnd', () => client.auth.revokePermission('r', 'a', { rangeEnd: 'b' } as never)],
  ['alarm', () => client.maintenance.disarm({ memberId: 1n, alarm: 'NOSPACE' as never })],
  ['memberId', () => client.maintenance.disarm({ alarm: 'noSpace' } as never)],
  ['id', () => client.leases.revoke(0n)],
  ['id', () => client.leases.revoke(1n << 63n)],
])('an admin call with a wrong %s is rejected (%#)', async (field, call) => {
  await expect(etcd.run(call())).rejects.toMatchObject({
    name: 'InvalidArgumentError',
    field,
    message: expect.not.stringContaining('secret'),
  });
});

test.each<[string, (options: never) => Promise<unknown>]>([
  ['auth.users', (options) => client.auth.users(options)],
  ['leases.list', (options) => client.leases.list(options)],
  ['leases.revoke', (options) => client.leases.revoke(5n, options)],
  ['leases.timeToLive', (options) => client.leases.timeToLive(5n, options)],
  ['maintenance.alarms', (options) => client.maintenance.alarms(options)],
  ['leader', (options) => client.leader('e', options)],
])('%s succeeds with an unknown option, and warns once', async (name, call) => {
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  for (let i = 0; i < 2; i++) await etcd.run(call({ keysOnly: true, timeoutMs: 5_000 } as never));
  expect(warn.mock.calls).toEqual([
    [expect.stringContaining(`${name} has no option keysOnly`), { code: 'ETCD_UNKNOWN_OPTION' }],
  ]);
});

test('a lease with a negative ID, which another client granted, can be used and revoked', async () => {
  const { path, request } = leaseMethods.LeaseGrant;
  const channel = etcd.network.from('other').open(etcd.cluster.endpoints[0]!);
  onTestFinished(() => channel.close());
  await etcd.run(client.put('k', 'v'));
  const grant = request.encode({ ID: -5n, TTL: 60n });
  await etcd.run(new Promise((resolve) => channel.unary(path, grant, { deadline: Infinity }, resolve)));
  expect(await etcd.run(client.leases.list())).toEqual([-5n]);
  await etcd.run(client.put('k', 'v', { lease: -5n }));
  expect((await etcd.run(client.txn({ compare: [compare.lease('k', '=', -5n)] }))).succeeded).toBe(true);
  expect((await etcd.run(client.leases.renew(-5n))).ttlSeconds).toBe(60);
  expect((await etcd.run(client.leases.timeToLive(-5n))).grantedSeconds).toBe(60);
  await etcd.run(client.leases.revoke(-5n));
  expect(await etcd.run(client.get('k'))).toBeUndefined();
});
