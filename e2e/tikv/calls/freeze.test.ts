// @module-tag slow
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { createEmbeddedCluster } from '@tikv-client/embedded-tikv';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { systemClock } from '@tikv-client/runtime';
import { createTikvClient } from 'tikv-client';
import { describe, expect, onTestFinished, test } from 'vitest';

type Fate = 'kept' | 'reset' | 'dropped';

/** A NAT gateway in front of `target`, and a clock. `freeze` lets a minute pass, and decides the fate of open connections. */
async function behindGateway(target: string) {
  const fates = new Map<Socket, Fate>();
  const server = createServer((client) => {
    const upstream = connect(Number(target.split(':').at(-1)), '127.0.0.1');
    fates.set(client, 'kept');
    for (const socket of [client, upstream]) socket.on('error', () => {});
    upstream.pipe(client);
    client.on('close', () => upstream.destroy());
    client.on('data', (data) => {
      if (fates.get(client) === 'kept') upstream.write(data);
      else if (fates.get(client) === 'reset') client.resetAndDestroy();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.close();
    for (const socket of fates.keys()) socket.destroy();
  });
  let frozenMs = 0;
  return {
    address: `127.0.0.1:${(server.address() as AddressInfo).port}`,
    clock: { ...systemClock, now: () => systemClock.now() + frozenMs },
    freeze: (fate: Fate): void => {
      frozenMs += 60_000;
      for (const socket of fates.keys()) fates.set(socket, fate);
    },
  };
}

describe.each<Fate>(['kept', 'reset', 'dropped'])('after a freeze in which connections were %s', (fate) => {
  test.each([true, false])(
    'the first compare-and-swap succeeds, with rpc.batch %s',
    { tags: fate === 'reset' ? ['quick'] : [] },
    async (batch) => {
      await using cluster = await createEmbeddedCluster({ stores: 1 });
      const store = cluster.stores[0]?.address ?? '';
      const { address, clock, freeze } = await behindGateway(store);
      const options = { addressMap: { [store]: address }, raw: { atomic: true }, rpc: { batch } };
      await using client = await createTikvClient({ pd: cluster.pdEndpoints, ...options }, { clock });
      await client.raw.put('key', '1');
      freeze(fate);
      expect(await client.raw.compareAndSwap('key', { previous: '1', value: '2' })).toMatchObject({ swapped: true });
      // The annotation is what the DOM's types require of a body.
      const body: ArrayBufferView<ArrayBuffer> | undefined = await client.raw.get('key');
      expect(new TextDecoder().decode(body as Uint8Array)).toBe('2');
    },
  );

  test("the etcd client's first put is applied once", { tags: fate === 'reset' ? ['quick'] : [] }, async () => {
    await using cluster = await createEtcdCluster();
    const { address, clock, freeze } = await behindGateway(cluster.endpoints[0] ?? '');
    const client = createEtcdClient({ endpoints: [address] }, { clock });
    onTestFinished(() => client.close());
    const { revision } = await client.put('key', '1');
    freeze(fate);
    expect(await client.put('key', '2')).toMatchObject({ revision: revision + 1n });
  });
});
