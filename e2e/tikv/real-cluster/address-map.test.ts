import { createTcpProxy } from '@tikv-client/simulator';
import type { TcpProxy } from '@tikv-client/simulator';
import { addressOf } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { clusterUnderTest } from './cluster-under-test.js';
import type { ClusterUnderTest } from './cluster-under-test.js';

/** Forwards a loopback port to each address of the cluster, as `kubectl port-forward` does. */
async function forwardAll(cluster: ClusterUnderTest) {
  const direct = await cluster.connect();
  const stores = await direct.pd.getAllStores();
  const members = (await direct.pd.members()).flatMap(({ clientUrls }) =>
    clientUrls.map((url) => addressOf(url) ?? ''),
  );
  const forwards = new Map<string, TcpProxy>();
  for (const address of [...members, ...stores.flatMap((store) => [store.address, store.statusAddress])]) {
    if (forwards.has(address)) continue;
    const proxy = await createTcpProxy({ target: address });
    onTestFinished(() => proxy.close());
    forwards.set(address, proxy);
  }
  const addressMap = Object.fromEntries(Array.from(forwards, ([address, forward]) => [address, forward.address]));
  return { direct, stores, members, forwards, addressMap };
}

test('PD, stores and status ports are reached through their mapped addresses', async () => {
  const cluster = await clusterUnderTest();
  const { stores, members, forwards, addressMap } = await forwardAll(cluster);
  const [member = ''] = members;
  const [{ address, statusAddress } = expect.unreachable()] = stores;

  const client = await cluster.connect({ pd: addressMap[member] ?? '', addressMap, versionCheckTimeoutMs: 30_000 });
  expect(forwards.get(statusAddress)?.accepted).toBeGreaterThan(0);
  await client.runTransaction(async (txn) => txn.put(cluster.key('a'), 'mapped'));

  expect(forwards.get(address)?.accepted).toBeGreaterThan(0);
  const snapshot = client.debugSnapshot();
  expect(snapshot.pd.mappedAddresses).toMatchObject({ [member]: addressMap[member] });
  expect(snapshot.stores.mappedAddresses).toEqual({ [address]: addressMap[address] });
  expect((await client.pd.getAllStores()).map((store) => store.address)).toEqual([address]);
});

test('a change feed opens its own connection to the mapped address', async () => {
  const cluster = await clusterUnderTest();
  const { stores, forwards, addressMap } = await forwardAll(cluster);
  const client = await cluster.connect({ addressMap });
  await client.runTransaction(async (txn) => txn.put(cluster.key('a'), 'mapped'));
  const forward = forwards.get(stores[0]?.address ?? '') ?? expect.unreachable();
  const before = forward.accepted;

  await client.txn.watch({ prefix: cluster.prefix });

  expect(forward.accepted).toBe(before + 1);
});

test('a forwarded request names the leader by its advertised address', async () => {
  const cluster = await clusterUnderTest({ data: 'raw', stores: 3 });
  const { direct, stores, forwards, addressMap } = await forwardAll(cluster);
  const key = cluster.key('a');
  await direct.raw.put(key, 'direct');
  const leaderId = await cluster.leaderOf(direct, key);
  // The mapped address is now useless to the other stores as well.
  await forwards.get(stores.find(({ id }) => id === leaderId)?.address ?? '')?.setMode({ kind: 'refuse' });

  const client = await cluster.connect({ addressMap, forwarding: true });
  await client.raw.put(key, 'forwarded');

  expect(Buffer.from((await direct.raw.get(key)) ?? []).toString()).toBe('forwarded');
});
