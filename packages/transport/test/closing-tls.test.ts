import { once } from 'node:events';
import { connect as connectPlain, createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { connect } from 'node:tls';
import { systemClock } from '@tikv-client/runtime';
import { beforeAll, expect, test } from 'vitest';
import { createGrpcListener, createGrpcTransport } from '../src/index.js';
import type { Server } from '../src/index.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';

let certificates: Certificates;
beforeAll(async () => {
  certificates = await makeCertificates();
});

test('a closing server responds to requests in flight over TLS', async () => {
  let begin = (): void => {};
  let answer = (): void => {};
  const begun = new Promise<void>((resolve) => (begin = resolve));
  const answered = new Promise<void>((resolve) => (answer = resolve));
  const slow = async (request: Uint8Array): Promise<Uint8Array> => {
    begin();
    await answered;
    return request;
  };
  const options = { address: '127.0.0.1:0', tls: certificates.server };
  const closing = await createGrpcListener().listen({ unary: { '/a.B/Slow': slow } }, options);
  const channel = createGrpcTransport().open(closing.address, { tls: { ca: Buffer.from(certificates.ca) } });
  const deadline = systemClock.monotonic() + 20_000;
  const call = new Promise((resolve) => {
    channel.unary('/a.B/Slow', Buffer.from('a'), { deadline }, (failure, response) => resolve(failure ?? response));
  });
  await begun;
  const closed = closing.close({ graceMs: 600_000 });
  answer();
  expect(Buffer.from((await call) as Uint8Array).toString()).toBe('a');
  await closed;
  channel.close();
});

test('a client that has sent nothing does not delay a closing server', async () => {
  const closing = await createGrpcListener().listen({}, { address: '127.0.0.1:0', tls: certificates.server });
  const client = connectPlain(portOf(closing), '127.0.0.1');
  await once(client, 'connect');
  // Once a later connection is served, the server must have accepted the silent one.
  const later = connect({ port: portOf(closing), host: '127.0.0.1', rejectUnauthorized: false });
  await once(later, 'secureConnect');
  later.destroy();
  await closing.close({ graceMs: 600_000 });
  client.destroy();
});

test('a client whose handshake completes after the server began to close is disconnected', async () => {
  const closing = await createGrpcListener().listen({}, { address: '127.0.0.1:0', tls: certificates.server });
  let closed: Promise<void> | undefined;
  const relay = createServer((near) => {
    const far = connectPlain(portOf(closing), '127.0.0.1');
    near.on('data', (chunk) => void far.write(chunk)).on('error', () => undefined);
    far.on('error', () => undefined).on('close', () => near.destroy());
    far.on('data', (chunk) => {
      // This is the server's part of the handshake. The client completes it later.
      closed ??= closing.close({ graceMs: 600_000 });
      near.write(chunk);
    });
  }).listen(0, '127.0.0.1');
  await once(relay, 'listening');
  const { port } = relay.address() as AddressInfo;
  const client = connect({ port, host: '127.0.0.1', rejectUnauthorized: false, ALPNProtocols: ['h2'] });
  client.on('error', () => undefined).resume();
  client.write('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\u0004\0\0\0\0\0');
  await once(client, 'close');
  await closed;
  relay.close();
});

function portOf({ address }: Server): number {
  return Number(address.split(':')[1]);
}
