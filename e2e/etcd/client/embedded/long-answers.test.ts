import { createEtcdClient } from '@tikv-client/etcd-client';
import { createEtcdCluster } from '@tikv-client/etcd-raft';
import { createGrpcTransport } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';

test('a write whose response is too large for the client was executed, and is not reported as rejected', async () => {
  const cluster = await createEtcdCluster({ members: 1 });
  const client = createEtcdClient({ endpoints: cluster.endpoints, channel: { maxReceiveBytes: 1_000 } });
  onTestFinished(async () => {
    client.close();
    await cluster.close();
  });
  await client.put('key', 'x'.repeat(2_000));
  await expect(client.put('key', 'new', { previous: true })).rejects.toMatchObject({ code: 'UNDETERMINED' });
  expect((await client.get('key'))?.text).toBe('new');
});

test('a slowly read backup applies backpressure to the member without delaying other calls', async () => {
  const cluster = await createEtcdCluster({ members: 1 });
  const transport = createGrpcTransport();
  let arrived = 0;
  const client = createEtcdClient(
    { endpoints: cluster.endpoints },
    {
      transport: {
        open(address, options) {
          const channel = transport.open(address, options);
          const stream = channel.stream.bind(channel);
          channel.stream = (path, limits, handlers) =>
            stream(path, limits, {
              ...handlers,
              onMessage(message) {
                arrived += 1;
                return handlers.onMessage(message);
              },
            });
          return channel;
        },
      },
    },
  );
  onTestFinished(async () => {
    client.close();
    await cluster.close();
  });
  const value = 'x'.repeat(1_000_000);
  for (let place = 0; place < 12; place += 1) await client.put(`k${place}`, value);
  await client.put('small', '1');
  const snapshot = client.maintenance.snapshot();
  let bytes = (await snapshot.next()).value!.length;
  for (let calls = 0; calls < 20; calls += 1) expect((await client.get('small'))?.text).toBe('1');
  expect(arrived).toBeLessThanOrEqual(65);
  for await (const part of snapshot) bytes += part.length;
  expect(bytes).toBeGreaterThan(12 * value.length);
});
