import { compare, operation } from '@tikv-client/etcd-client';
import type { EtcdClient } from '@tikv-client/etcd-client';
import { systemClock } from '@tikv-client/runtime';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { EtcdUnderTest } from './etcd-under-test.js';
import { startEtcd } from './start-etcd.js';

let etcd: EtcdUnderTest;
let client: EtcdClient;
beforeEach(async () => {
  etcd = await startEtcd(3);
  client = etcd.client();
});
afterEach(() => etcd.close());
const run = <T>(work: Promise<T>): Promise<T> => etcd.run(work);

describe('a write whose response is lost', () => {
  const create = (key: string) => ({ compare: [compare.absent(key)], success: [operation.put(key, 'mine')] });

  test.each<[string, (far: EtcdClient) => Promise<unknown>]>([
    ['a transaction', (far) => far.txn(create('k'))],
    ['a put', (far) => far.put('k', 'mine')],
  ])(
    'is applied once, and its outcome is unknown: %s (etcd-io/jetcd#1444, #1072, etcd-io/etcd#18424)',
    async (_, write) => {
      const far = etcd.client({}, 'far');
      await run(far.get('k'));
      etcd.cutOff({ host: 'far', oneWay: 'answers' });
      const outcome = write(far).catch((error: unknown) => error);
      await run(etcd.clock.sleep(500));
      etcd.breakConnections('far');
      expect(await run(outcome)).toMatchObject({ code: 'UNDETERMINED' });
      etcd.heal();
      await run(client.put('k', 'newer'));
      await run(etcd.clock.sleep(20_000));
      expect(await run(far.get('k'))).toMatchObject({ text: 'newer', version: 2n });
    },
  );
});

test('a member that hangs costs one delay, and the watch continues on another (etcd-io/etcd#10816)', async () => {
  const watch = await run(client.watch('k'));
  await run(client.put('k', '0'));
  etcd.cutOff({ members: etcd.cluster.endpoints.slice(0, 1) });
  const limits = { timeoutMs: 2_000 };
  const reads = Array.from({ length: 20 }, () => client.get('k', limits));
  for (const kv of await run(Promise.all(reads))) expect(kv?.text).toBe('0');
  const begun = etcd.clock.monotonic();
  for (let i = 1; i <= 20; i++) await run(client.put('k', String(i), limits));
  // Real time depends on the machine, so only simulated time is checked. On the system clock, a put that went to the
  // hanging member would still time out.
  if (etcd.clock !== systemClock) expect(etcd.clock.monotonic() - begun).toBeLessThan(1_000);
  const seen: string[] = [];
  while (seen.length < 21) for (const { kv } of (await run(watch.next())).value!.events) seen.push(kv.text);
  expect(seen).toEqual(Array.from({ length: 21 }, (_, i) => String(i)));
  etcd.heal();
  await run(client.get('k', limits));
});

test.each([300, 10_000])(
  'a machine that is down does not break a new client, even with a call timeout of %i ms',
  async (timeoutMs) => {
    await run(client.put('k', 'before'));
    etcd.cutOff({ members: etcd.cluster.endpoints.slice(0, 1) });
    const writer = etcd.client({ timeoutMs }, 'writer');
    for (let i = 0; i < 5; i++) await run(writer.put('k', String(i)));
    const reader = etcd.client({ timeoutMs }, 'reader');
    for (let i = 0; i < 5; i++) expect((await run(reader.get('k')))?.text).toBe('4');
    const watcher = etcd.client({ timeoutMs }, 'watcher');
    // The first call may time out.
    await run(watcher.watch('k').catch(() => undefined));
    const watch = await run(watcher.watch('k'));
    await run(writer.put('k', 'last'));
    expect((await run(watch.next())).value?.events).toHaveLength(1);
    etcd.heal();
  },
);
