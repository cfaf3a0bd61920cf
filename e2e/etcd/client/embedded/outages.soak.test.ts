import type { EtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

let etcd: EmbeddedEtcd;
let client: EtcdClient;
beforeEach(async () => {
  etcd = await EmbeddedEtcd.start({ members: 3, withUsers: false });
  client = etcd.client();
  await run(client.put('a', '1'));
});
afterEach(() => etcd.close());
const run = <T>(work: Promise<T>): Promise<T> => etcd.run(work);

test('reads with short timeouts do not affect concurrent writes', async () => {
  etcd.link = (from, to) => ({ delayMs: from === 'client' || to === 'client' ? 50 : 1 });
  const writing = client.put('a', '2');
  const hasty = Array.from({ length: 4 }, () => client.get('a', { timeoutMs: 10 }).catch((error: unknown) => error));
  expect(await run(Promise.all(hasty))).toMatchObject(hasty.map(() => ({ code: 'DEADLINE_EXCEEDED' })));
  await expect(run(writing)).resolves.toMatchObject({ previous: undefined });
});

test('members without a leader are retried over the same connections', async () => {
  const [, ...others] = etcd.cluster.members;
  let connects = 0;
  for (const { name } of others) await run(etcd.cluster.killMember(name));
  await run(etcd.clock.sleep(10_000));
  const [alone] = etcd.cluster.endpoints;
  etcd.link = (from, to, bytes) => {
    if (from === 'client' && to === alone && bytes === 0) connects += 1;
    return { delayMs: 1 };
  };
  await run(Promise.all(Array.from({ length: 20 }, () => client.get('a', { timeoutMs: 2_000 }).catch(() => {}))));
  expect(connects).toBeLessThanOrEqual(2);
  for (const { name } of others) await run(etcd.cluster.startMember(name));
  expect((await run(client.get('a')))?.text).toBe('1');
});

test('an abandoned scan ends immediately, even if members are silent', async () => {
  etcd.link = () => 'stall';
  const scan = client.scan({ prefix: '' });
  const reading = scan.next();
  const startedAt = etcd.clock.monotonic();
  await run(scan.return!());
  expect(await run(reading)).toEqual({ done: true, value: undefined });
  expect(etcd.clock.monotonic() - startedAt).toBeLessThan(100);
  etcd.link = undefined;
  etcd.network.wake();
});

test('a watch detects that its cluster was restored to an earlier revision (etcd-io/etcd#14303)', async () => {
  const watch = await run(client.watch({ prefix: '' }));
  for (let place = 0; place < 20; place += 1) await run(client.put('a', `${place}`));
  for (let seen = 0; seen < 20;) seen += (await run(watch.next())).value!.events.length;
  await run(etcd.cluster.close());
  const { clock, network: transport } = etcd;
  etcd.cluster = await run(createEtcdCluster({ members: 3 }, { clock, transport }));
  await expect(run(watch.next())).rejects.toMatchObject({ kind: 'futureRevision' });
  // The same holds for a watch that is opened only after the restore.
  const late = await run(client.watch({ prefix: '' }, { from: 22n }));
  await expect(run(late.next())).rejects.toMatchObject({ kind: 'futureRevision' });
});

test('a watch continues on a member that lags', async () => {
  const [first, second, third] = etcd.cluster.members;
  const watch = await run(client.watch('a'));
  etcd.cluster.partitionMember(third!.name);
  for (let place = 0; place < 5; place += 1) await run(client.put('a', `${place}`));
  for (let seen = 0; seen < 5;) seen += (await run(watch.next())).value!.events.length;
  etcd.link = (from, to) => {
    const isOther = [first, second].some((member) => [from, to].includes(member!.endpoint));
    return isOther && [from, to].includes('client') ? 'drop-connection' : { delayMs: 1 };
  };
  for (const { endpoint } of [first!, second!]) etcd.breakConnections('client', endpoint);
  await run(etcd.clock.sleep(2_000));
  etcd.cluster.healMember(third!.name);
  await run(client.put('a', 'after'));
  expect((await run(watch.next())).value!.events.map(({ kv }) => kv.text)).toEqual(['after']);
});

test('a watch opened after an outage does not inherit the backoff of the previous one', async () => {
  etcd.link = (from, to) => (from === 'client' || to === 'client' ? 'drop-connection' : { delayMs: 1 });
  await expect(run(client.watch('a', { timeoutMs: 3_000 }))).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED' });
  etcd.link = undefined;
  const startedAt = etcd.clock.monotonic();
  await run(client.watch('a'));
  expect(etcd.clock.monotonic() - startedAt).toBeLessThan(250);
});

test.each<[string, (one: EtcdClient) => Promise<unknown>]>([
  ['read', (one) => one.get('a')],
  ['write', (one) => one.put('a', '2')],
  ['watch', (one) => one.watch('a')],
])('a member that is down costs the first %s of a client less than half a second', async (_, call) => {
  etcd.cutOff({ members: etcd.cluster.endpoints.slice(0, 1) });
  const startedAt = etcd.clock.monotonic();
  await run(call(etcd.client({}, 'new')));
  expect(etcd.clock.monotonic() - startedAt).toBeLessThan(500);
});

test('a call reports that no member is reachable', async () => {
  etcd.cutOff({});
  const call = run(etcd.client({}, 'new').put('a', '2', { timeoutMs: 1_000 }));
  await expect(call).rejects.toThrow(/no connection within \d+ ms/);
  etcd.heal();
});

test('a write without a response does not delay later calls, and fails before its timeout', async () => {
  etcd.cutOff({ members: etcd.cluster.endpoints.slice(0, 1) });
  const startedAt = etcd.clock.monotonic();
  const hanging = client.put('a', '2', { timeoutMs: 60_000 }).catch((error: unknown) => error);
  await run(etcd.clock.sleep(2_100));
  const next = etcd.clock.monotonic();
  await run(client.put('a', '3'));
  expect(etcd.clock.monotonic() - next).toBeLessThan(500);
  expect(await run(hanging)).toMatchObject({ code: 'UNDETERMINED' });
  expect(etcd.clock.monotonic() - startedAt).toBeLessThan(9_000);
});

test('a member that was only given as the endpoint option of one call gets no other calls', async () => {
  const [own, , other] = etcd.cluster.endpoints as [string, string, string];
  const narrow = etcd.client({ endpoints: own }, 'narrow');
  await run(narrow.maintenance.status({ endpoint: other }));
  etcd.cutOff({ host: 'narrow', members: [own] });
  await expect(run(narrow.put('a', 'elsewhere', { timeoutMs: 1_000 }))).rejects.toThrow(own);
  expect((await run(client.get('a')))?.text).toBe('1');
});

test('an endpoint that is not an etcd member fails no call', async () => {
  const web = await run(etcd.network.listen({}, { address: 'web:80' }));
  const astray = etcd.client({ endpoints: ['web:80', ...etcd.cluster.endpoints] });
  await run(astray.put('a', '2'));
  expect((await run(astray.get('a')))?.text).toBe('2');
  const lost = etcd.client({ endpoints: 'web:80' });
  await expect(run(lost.get('a'))).rejects.toMatchObject({ kind: 'unimplemented', endpoint: 'web:80' });
  await run(web.close());
});
