import assert from 'node:assert/strict';
import { createEtcdClient } from '@tikv-client/etcd-client';
import type { EtcdClient, Watch } from '@tikv-client/etcd-client';
import { eventually } from '../runner/eventually.js';
import type { Cases } from '../runner/run-cases.js';
import type { ProxyServer } from './proxy.js';

/** Runs `use` with a new client of one address. */
export async function withClient<T>(address: string, use: (client: EtcdClient) => Promise<T>): Promise<T> {
  const client = createEtcdClient({ endpoints: address, timeoutMs: 20_000 });
  return use(client).finally(() => client.close());
}

/** The cases that leave the members alone. Their keys start with the proxy's kind. */
export function healthyClusterCases(proxy: ProxyServer): Cases {
  const { address, kind } = proxy;
  return {
    "large values, locks and etcd's rejections pass through": () =>
      withClient(address, async (client) => {
        await client.put(`${kind}/large`, new Uint8Array(1_200_000));
        assert.equal((await client.get(`${kind}/large`))?.value.length, 1_200_000);
        await (await client.lock(`${kind}/lock`)).unlock();
        await assert.rejects(client.put(kind, '', { lease: 1n }), { name: 'EtcdError', kind: 'leaseNotFound' });
      }),
    'shared and private watches get their own events across restarts': () =>
      withClient(address, (first) => withClient(address, (second) => watchAcrossRestarts(proxy, [first, second]))),
    'a lease outlives its TTL': () =>
      withClient(address, async (client) => {
        const lease = await client.leases.grant(5);
        let renewals = 0;
        lease.onRenewal(({ type }) => type === 'renewed' && renewals++);
        await eventually('renewals', async () => renewals >= 4 || lease.lost.aborted);
        lease.lost.throwIfAborted();
      }),
    ...(proxy.canReload && { 'a reload fails no write': () => withClient(address, (one) => reload(proxy, one)) }),
  };
}

async function watchAcrossRestarts(proxy: ProxyServer, clients: readonly EtcdClient[]): Promise<void> {
  const watches: { readonly key: string; readonly watch: Watch }[] = [];
  for (const [place, client] of clients.entries()) {
    for (let index = 0; index < 12; index++) {
      const key = `${proxy.kind}/${index % 2 === 0 ? place : 'shared'}/${index}`;
      watches.push({ key, watch: await client.watch(key, { signal: AbortSignal.timeout(90_000) }) });
    }
  }
  for (let round = 0; round < 3; round++) {
    await proxy.restart();
    await eventually('the watches resume', async () => watches.every(({ watch }) => watch.connected));
    for (const key of new Set(watches.map((one) => one.key))) await clients[0]!.put(key, `${round}`);
    for (const { key, watch } of watches) {
      const seen = (await watch.next()).value?.events.map(({ kv }) => `${kv.keyText}=${kv.text}`);
      assert.deepEqual(seen, [`${key}=${round}`]);
    }
  }
}

/** Writes until the old worker has ended the watch and lease streams, and the watch has resumed. */
async function reload(proxy: ProxyServer, client: EtcdClient): Promise<void> {
  let wasInterrupted = false;
  const onConnectionChange = (connected: boolean): void => void (wasInterrupted ||= !connected);
  const watch = await client.watch(`${proxy.kind}/idle`, { onConnectionChange });
  const lease = await client.leases.grant(6);
  await new Promise((resolve) => lease.onRenewal(resolve));
  const failures: string[] = [];
  const over = new AbortController();
  const writers = Array.from({ length: 4 }, async () => {
    while (!over.signal.aborted) await client.put(proxy.kind, '').catch((error) => failures.push(String(error)));
  });
  proxy.reload();
  await eventually('the watch moves', async () => wasInterrupted && watch.connected).finally(() => over.abort());
  await Promise.all(writers);
  assert.deepEqual(failures, []);
  lease.lost.throwIfAborted();
}

/** The cases for a cluster with one frozen follower. */
export function frozenMemberCases({ address, kind }: ProxyServer): Cases {
  // Three clients, so that a proxy that balances connections gives one of them the frozen member.
  const read = (client: EtcdClient) => Promise.all(Array.from({ length: 10 }, () => client.get(kind)));
  return { 'a frozen member fails no read': () => Promise.all([1, 2, 3].map(() => withClient(address, read))) };
}
