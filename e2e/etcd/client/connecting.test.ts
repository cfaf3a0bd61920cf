import { authMethods } from '@tikv-client/etcd-proto';
import { callMethod } from '@tikv-client/transport';
import type { Transport } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { startEtcd } from './start-etcd.js';
import { until } from './until.js';

test('with auto-sync, a client outlives the only member that it was given', async () => {
  const etcd = await startEtcd(3);
  onTestFinished(() => etcd.close());
  const { endpoints, members } = etcd.cluster;
  const client = etcd.client({ endpoints: endpoints.slice(0, 1), autoSyncIntervalMs: 500 });
  await etcd.run(client.put('k', 'v'));
  await etcd.run(until(etcd.clock, () => client.endpoints.length === 3));
  expect(client.endpoints.toSorted()).toEqual(endpoints.toSorted());
  await etcd.run(etcd.cluster.killMember(members[0]!.name));
  expect((await etcd.run(client.get('k', { timeoutMs: 60_000 })))?.text).toBe('v');
});

test('a preset token authenticates calls and streams, and a wrong one is reported', async () => {
  const etcd = await startEtcd(1, { withUsers: true });
  onTestFinished(() => etcd.close());
  let transport!: Transport;
  const { auth } = etcd.client({}, 'client', (inner) => (transport = inner));
  await auth.addRole('root');
  await auth.addUser('root', 'secret');
  await auth.grantRole('root', 'root');
  await auth.enable();
  const channel = transport.open(etcd.cluster.endpoints[0]!);
  onTestFinished(() => channel.close());
  const login = { name: 'root', password: 'secret' };
  const { token } = await callMethod(channel, authMethods.Authenticate, login, { deadline: Infinity });

  const client = etcd.client({ token });
  const watch = await client.watch('k');
  await client.put('k', 'v');
  expect((await watch.next()).value?.events[0]?.kv.text).toBe('v');
  await expect(etcd.client({ token: 'wrong' }).get('k')).rejects.toMatchObject({ kind: 'unauthenticated' });
  expect(() => etcd.client({ token, user: 'root' })).toThrow('cannot be combined');
  expect(() => etcd.client({ token: `${token}\n` })).toThrow(expect.objectContaining({ field: 'token' }));
});
