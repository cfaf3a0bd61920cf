import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener, createHttp2Transport, parseAddress } from '../src/index.js';
import { hostName } from './chain-cases.js';
import { extensions, issue } from './issue-certificate.js';

test('an attempt that loses finishes its TLS handshake, so the server rejects no connection', async () => {
  const root = issue('root', { extensions: [extensions.ca()] });
  const { cert, key } = issue('own', { issuer: root, extensions: [extensions.host(hostName)] });
  const rejected: unknown[] = [];
  const server = await createHttp2Listener().listen(
    { unary: { '/e.E/Unary': (request) => request } },
    { address: '127.0.0.1:0', tls: { cert, key, onRejected: ({ error }) => void rejected.push(error) } },
  );
  const forward = (socket: Socket): Promise<unknown> => {
    const onward = connect(parseAddress(server.address)!).on('error', () => socket.destroy());
    socket
      .on('error', () => onward.destroy())
      .pipe(onward)
      .pipe(socket);
    socket.once('close', () => onward.end().resume());
    return new Promise((resolve) => onward.once('close', resolve));
  };
  let held: Socket | undefined;
  const proxy = createServer((socket) => void (held === undefined ? (held = socket) : forward(socket)));
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const options = { tls: { ca: root.cert, serverName: hostName }, connectTimeoutMs: 600_000 };
  const channel = createHttp2Transport().open(`127.0.0.1:${(proxy.address() as AddressInfo).port}`, options);
  onTestFinished(async () => {
    channel.close();
    proxy.close();
    await server.close();
  });
  await new Promise((resolve) => channel.unary('/e.E/Unary', new Uint8Array(), { deadline: Infinity }, resolve));
  await forward(held!);
  expect([channel.state, rejected]).toEqual(['ready', []]);
});
