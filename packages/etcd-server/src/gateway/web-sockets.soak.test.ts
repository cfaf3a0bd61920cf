import { once } from 'node:events';
import { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { systemClock } from '@tikv-client/runtime';
import { createGrpcListener } from '@tikv-client/transport';
import type { Handlers, ServerCall, ServerStream, ServerStreamHandlers } from '@tikv-client/transport';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { settled } from '../../test/settled.js';
import { jsonGateway } from './json-gateway.js';
import { webSockets } from './web-sockets.js';

const keepAlive = '/etcdserverpb.Lease/LeaseKeepAlive';
const snapshot = '/etcdserverpb.Maintenance/Snapshot';
const put = '/etcdserverpb.KV/Put';

/** Serves the services through a gateway, and returns a connected client and the messages that it receives. */
async function open(services: Handlers, path: string, protocols: string[] = [], headers = {}) {
  const gateway = jsonGateway(services, { clock: systemClock, maxReceiveBytes: 1_000_000 });
  const server = await createGrpcListener().listen(
    { upgrade: webSockets(gateway, 2_000_000) },
    { address: '127.0.0.1:0' },
  );
  onTestFinished(() => server.close());
  const client = new WebSocket(`ws://${server.address}${path}`, protocols, { headers });
  const messages: string[] = [];
  client.on('message', (message) => messages.push(String(message as Buffer)));
  const closed = once(client, 'close').then(([code]) => code as number);
  await once(client, 'open');
  return { client, messages, closed };
}

test('a unary call gets its response, and the connection closes', async () => {
  const { client, messages, closed } = await open({ unary: { [put]: () => new Uint8Array() } }, '/v3/kv/put');
  client.send('{"key":"YQ=="}');
  expect(await closed).toBe(1006);
  expect(messages).toEqual(['{}']);
});

test('a client that disconnects without a message makes no call', async () => {
  let calls = 0;
  const handler = (): Uint8Array => {
    calls += 1;
    return new Uint8Array();
  };
  const { client, closed } = await open({ unary: { [put]: handler } }, '/v3/kv/put');
  client.close(1000);
  expect(await closed).toBe(1000);
  expect(calls).toBe(0);
});

test.each([
  [[], {}, undefined],
  [['Bearer', 'a.b'], {}, 'Bearer a.b'],
  [[], { cookie: 'x=y; token=a.b' }, 'Bearer a.b'],
  [[], { cookie: 'token="a.b"; x=y' }, 'Bearer a.b'],
  [['Bearer', 'a.b'], { cookie: 'token=c' }, 'Bearer c'],
  [[], { authorization: 'Bearer a.b' }, undefined],
])('protocols %j and headers %j give the token %s', async (protocols, headers, token) => {
  let call: ServerCall | undefined;
  const service = (_request: Uint8Array, made: ServerCall): Uint8Array => {
    call = made;
    return new Uint8Array();
  };
  const { client, closed } = await open({ unary: { [put]: service } }, '/v3/kv/put', protocols, headers);
  expect(client.protocol).toBe(protocols[0] ?? '');
  client.send('{}');
  await closed;
  expect(Object.fromEntries(call?.metadata ?? [])['authorization']).toBe(token);
});

test('a large response is one message', async () => {
  const response = rpc.RangeResponse.fromPartial({ kvs: [{ value: Buffer.alloc(1_000_000, 'v') }], count: 1n });
  const range = (): Uint8Array => rpc.RangeResponse.encode(response).finish();
  const { client, messages, closed } = await open({ unary: { '/etcdserverpb.KV/Range': range } }, '/v3/kv/range');
  client.send('{}');
  await closed;
  expect(messages.length).toBe(1);
  const value = Buffer.alloc(1_000_000, 'v').toString('base64');
  expect(messages[0] === `{"kvs":[{"value":"${value}"}],"count":"1"}`).toBe(true);
});

test('an oversized message closes the connection with code 1009', async () => {
  const { client, closed } = await open({ unary: { [put]: () => new Uint8Array() } }, '/v3/kv/put');
  client.send(' '.repeat(2_000_001));
  expect(await closed).toBe(1009);
});

test('a client that sends faster than its requests are handled gets backpressure', async () => {
  let received = 0;
  let resume!: () => void;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  let begin!: () => void;
  const begun = new Promise<void>((resolve) => (begin = resolve));
  const service = (stream: ServerStream): ServerStreamHandlers => ({
    onMessage: async () => {
      received += 1;
      begin();
      await resumed;
      if (received === 50) stream.end();
    },
  });
  const { client, closed } = await open({ stream: { [keepAlive]: service } }, '/v3/lease/keepalive');
  const request = `{"ID":"1"}${' '.repeat(1_000_000)}`;
  for (let sent = 0; sent < 50; sent += 1) client.send(request);
  await begun;
  // The rest is in flight or in the socket buffers.
  expect(await settled(() => client.bufferedAmount)).toBeGreaterThan(20_000_000);
  expect(received).toBe(1);
  resume();
  await closed;
  expect(received).toBe(50);
});

test('a service that responds faster than its client reads gets backpressure', async () => {
  const response = rpc.SnapshotResponse.encode({
    header: undefined,
    remainingBytes: 0n,
    blob: new Uint8Array(60_000),
    version: '',
  }).finish();
  let sent = 0;
  let begin!: () => void;
  const begun = new Promise<void>((resolve) => (begin = resolve));
  const service = (stream: ServerStream): ServerStreamHandlers => {
    const fill = (): void => {
      while (sent < 600) {
        sent += 1;
        if (!stream.send(response)) return;
      }
      stream.end();
    };
    const onMessage = (): void => {
      begin();
      fill();
    };
    return { onMessage, onDrain: fill };
  };
  const { client, closed, messages } = await open({ stream: { [snapshot]: service } }, '/v3/maintenance/snapshot');
  client.send('{}');
  client.pause();
  await begun;
  expect(await settled(() => sent)).toBeLessThan(400);
  client.resume();
  await closed;
  expect(messages.length).toBe(600);
});
