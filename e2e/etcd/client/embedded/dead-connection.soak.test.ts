import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { createEtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { expect, onTestFinished, test } from 'vitest';
import { pausingClock as clock } from '../../../../packages/runtime/test/pausing-clock.js';

test('a connection that dies under a read is replaced, although another member responds to that read', async () => {
  const cluster = await createEtcdCluster({ members: 1 });
  const member = cluster.endpoints[0]!;
  const links: { readonly near: Socket; readonly far: Socket }[] = [];
  const relay = createServer((near) => {
    const far = connect(Number(member.split(':').at(-1)), '127.0.0.1');
    for (const socket of [near, far]) socket.on('error', () => socket.destroy());
    near.pipe(far).pipe(near);
    links.push({ near, far });
  }).listen(0, '127.0.0.1');
  await once(relay, 'listening');
  const endpoint = `127.0.0.1:${(relay.address() as AddressInfo).port}`;
  const client = createEtcdClient(
    {
      endpoints: [endpoint, member],
      attemptTimeoutMs: 100,
      channel: { keepaliveTimeoutMs: 500 },
    },
    { clock },
  );
  onTestFinished(async () => {
    client.close();
    for (const { near, far } of links) for (const socket of [near, far]) socket.destroy();
    relay.close();
    await cluster.close();
  });
  await client.maintenance.status({ endpoint });

  // Like a NAT gateway that has forgotten its connections: they stay open and carry nothing.
  const closed = links.map(({ near, far }) => {
    far.unpipe(near);
    near.unpipe(far).resume();
    return new Promise((resolve) => near.once('close', resolve));
  });
  expect(await client.get('key')).toBeUndefined();
  await Promise.all(closed);
  expect((await client.maintenance.status({ endpoint })).leader).not.toBe(0n);
});
