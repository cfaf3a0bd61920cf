import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { addressOf, parseAddress } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { clusterUnderTest } from './cluster-under-test.js';
import type { ClusterUnderTest } from './cluster-under-test.js';

/** Forwards a loopback port to an address of the cluster, as `kubectl port-forward` does. */
class PortForward {
  address = '';
  connections = 0;
  readonly #sockets = new Set<Socket>();
  readonly #server = createServer();

  static async to(target: string): Promise<PortForward> {
    const forward = new PortForward();
    const { host, port } = parseAddress(target) ?? expect.unreachable();
    forward.#server.on('connection', (client) => forward.#join(client, connect(port, host)));
    await once(forward.#server.listen(0, '127.0.0.1'), 'listening');
    forward.address = `127.0.0.1:${(forward.#server.address() as AddressInfo).port}`;
    onTestFinished(() => {
      forward.cut();
      forward.#server.close();
    });
    return forward;
  }

  /** Drops open and future connections, and keeps the port. */
  cut(): void {
    this.#server.removeAllListeners('connection').on('connection', (client) => client.destroy());
    for (const socket of this.#sockets) socket.destroy();
  }

  #join(client: Socket, server: Socket): void {
    this.connections += 1;
    for (const [from, to] of [[client, server] as const, [server, client] as const]) {
      this.#sockets.add(from);
      from.on('error', () => to.destroy()).pipe(to);
    }
  }
}

async function forwardAll(cluster: ClusterUnderTest) {
  const direct = await cluster.connect();
  const stores = await direct.pd.getAllStores();
  const members = (await direct.pd.members()).flatMap(({ clientUrls }) =>
    clientUrls.map((url) => addressOf(url) ?? ''),
  );
  const forwards = new Map<string, PortForward>();
  for (const address of [...members, ...stores.flatMap((store) => [store.address, store.statusAddress])]) {
    if (!forwards.has(address)) forwards.set(address, await PortForward.to(address));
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
  expect(forwards.get(statusAddress)?.connections).toBeGreaterThan(0);
  await client.runTransaction(async (txn) => txn.put(cluster.key('a'), 'mapped'));

  expect(forwards.get(address)?.connections).toBeGreaterThan(0);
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
  const before = forward.connections;

  await client.txn.watch({ prefix: cluster.prefix });

  expect(forward.connections).toBe(before + 1);
});

test('a forwarded request names the leader by its advertised address', async () => {
  const cluster = await clusterUnderTest({ data: 'raw', stores: 3 });
  const { direct, stores, forwards, addressMap } = await forwardAll(cluster);
  const key = cluster.key('a');
  await direct.raw.put(key, 'direct');
  const leaderId = await cluster.leaderOf(direct, key);
  // The mapped address is now useless to the other stores as well.
  forwards.get(stores.find(({ id }) => id === leaderId)?.address ?? '')?.cut();

  const client = await cluster.connect({ addressMap, forwarding: true });
  await client.raw.put(key, 'forwarded');

  expect(Buffer.from((await direct.raw.get(key)) ?? []).toString()).toBe('forwarded');
});
