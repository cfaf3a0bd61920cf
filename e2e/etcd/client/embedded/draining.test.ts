import { text } from '@tikv-client/etcd-client';
import { expect, onTestFinished, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

async function setUp() {
  const etcd = await EmbeddedEtcd.start();
  onTestFinished(() => etcd.close());
  const [client, other] = [etcd.client(), etcd.client({}, 'other')];
  await etcd.run(client.get('a'));
  const timeOf = async (work: Promise<void>): Promise<number> => {
    const startedAt = etcd.clock.monotonic();
    await etcd.run(work);
    return etcd.clock.monotonic() - startedAt;
  };
  return { etcd, client, other, timeOf };
}

test('a drain finishes consecutive writes and a transaction between its requests, and revokes no lease', async () => {
  const { etcd, client, other, timeOf } = await setUp();
  const lease = await etcd.run(client.leases.grant(60));
  const calls = Promise.all([
    client.put('a', '1').then(() => client.put('b', '1', { lease: lease.id })),
    client.runTransaction((txn) => etcd.clock.sleep(500).then(() => txn.put('c', '1'))),
  ]);
  expect(await timeOf(client.close({ drainMs: 5_000 }))).toBeLessThan(600);
  await calls;
  expect((await etcd.run(other.range({ prefix: '' }))).kvs.map(({ keyText }) => keyText)).toEqual(['a', 'b', 'c']);
  await expect(client.get('a')).rejects.toMatchObject({ code: 'CLOSED' });
});

test('a drain does not wait for watches, mirrors or lock waiters', async () => {
  const { etcd, client, other, timeOf } = await setUp();
  const [watch] = await etcd.run(Promise.all([client.watch('a'), client.mirror('m/', text()), other.lock('lock')]));
  const waiting = Promise.allSettled([watch.next(), client.lock('lock')]);
  expect(await timeOf(client.close({ drainMs: 5_000 }))).toBeLessThan(100);
  expect(await etcd.run(waiting)).toMatchObject([{ reason: { code: 'CLOSED' } }, { reason: { code: 'CLOSED' } }]);
});

test('when a drain times out, only the writes that were sent have an unknown outcome', async () => {
  const { etcd, client, timeOf } = await setUp();
  etcd.link = (_from, to) => (to === 'client' ? 'stall' : { delayMs: 1 });
  const unconnected = etcd.client();
  const calls = [
    client.put('a', '1'),
    client.runTransaction((txn) => txn.put('b', '1')),
    client.runTransaction((txn) => txn.get('a')),
    unconnected.put('c', '1'),
  ];
  const results = Promise.allSettled(calls);
  await expect(client.close({ drainMs: -1 })).rejects.toMatchObject({ field: 'drainMs' });
  expect(await timeOf(client.close({ drainMs: 200 }))).toBe(200);
  unconnected.close();
  const errors = (await etcd.run(results)).map((result) => (result as PromiseRejectedResult).reason as object);
  expect(errors).toMatchObject(calls.map(() => ({ code: 'CLOSED' })));
  expect(errors.map((error) => 'outcomeUnknown' in error)).toEqual([true, true, false, false]);
});

test("close declares no parameter, so that it can be a test runner's hook", async () => {
  const { client } = await setUp();
  expect(client.close.bind(client)).toHaveLength(0);
});
