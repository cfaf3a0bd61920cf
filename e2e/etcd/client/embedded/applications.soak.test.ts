import { getEventListeners } from 'node:events';
import { text } from '@tikv-client/etcd-client';
import type { CallOptions, EtcdClient } from '@tikv-client/etcd-client';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { EmbeddedEtcd } from '../embedded-etcd.js';

let etcd: EmbeddedEtcd;
beforeEach(async () => void (etcd = await EmbeddedEtcd.start()));
afterEach(() => etcd.close());

describe.each<[string, (client: EtcdClient, options: CallOptions) => Promise<unknown>]>([
  ['get', (client, options) => client.get('k', options)],
  ['put', (client, options) => client.put('k', '', options)],
  ['scan', (client, options) => client.scan({ prefix: 'k' }, options).next()],
  ['update', (client, options) => client.prefix('a/', text()).update('k', () => '', options)],
  ['watch', (client, options) => client.watch('k', options)],
  ['mirror', (client, options) => client.mirror('k', text(), options)],
  ['lock', (client, options) => client.lock('k', options)],
  ['grant', (client, options) => client.leases.grant(5, options)],
])('%s', (_name, call) => {
  test.each(['timeout', 'close'])("has the application's function in its stack after a %s", async (ending) => {
    const client = etcd.client();
    etcd.cutOff({});
    if (ending === 'close') etcd.clock.setTimer(100, () => client.close());
    async function handleRequest(): Promise<void> {
      await call(client, { timeoutMs: 500 });
    }
    expect(await etcd.run(handleRequest().catch((error: Error) => error.stack))).toContain('handleRequest');
  });

  test('in a burst adds one listener to a shared signal, and leaves none', async () => {
    const client = etcd.client();
    const { signal } = new AbortController();
    etcd.cutOff({});
    const burst = Promise.allSettled(Array.from({ length: 20 }, () => call(client, { signal, timeoutMs: 500 })));
    await etcd.run(etcd.clock.sleep(100));
    expect(getEventListeners(signal, 'abort')).toHaveLength(1);
    await etcd.run(burst);
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });
});

test('the writes of a burst that were still waiting for their turn fail as not applied', async () => {
  const client = etcd.client({ timeoutMs: 500 });
  await etcd.run(client.get('k'));
  etcd.cutOff({});
  const puts = Array.from({ length: 2_050 }, () => client.put('k', '').catch((error: Error) => error.name));
  const names = await etcd.run(Promise.all(puts));
  expect(names.slice(-3)).toEqual(['UndeterminedError', 'DeadlineExceededError', 'DeadlineExceededError']);
});

test('the transactions of a burst start as earlier ones end', async () => {
  const client = etcd.client({ timeoutMs: 500 });
  const { clock } = etcd;
  const start = clock.now();
  const work = () => clock.sleep(100).then(() => clock.now() - start);
  const ends = await etcd.run(Promise.all(Array.from({ length: 2_050 }, () => client.runTransaction(work))));
  expect(ends.slice(-3)).toEqual([100, 200, 200]);
});

test('a value is a valid body of a Response', async () => {
  const client = etcd.client();
  await etcd.run(client.put('page', 'hello'));
  // The DOM's `BodyInit` needs this type. Node's is less strict.
  const body = (await etcd.run(client.get('page')))?.value satisfies ArrayBufferView<ArrayBuffer> | undefined;
  expect(await new Response(body).text()).toBe('hello');
});
