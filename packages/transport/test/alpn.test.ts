import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { text } from 'node:stream/consumers';
import { connect } from 'node:tls';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { createGrpcListener } from '../src/index.js';
import type { GrpcImplementation } from '../src/index.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';

let certificates: Certificates;
beforeAll(async () => {
  certificates = await makeCertificates();
});

test.each<[GrpcImplementation, string[], string | false]>([
  ['http2', ['h2', 'http/1.1'], 'h2'],
  ['http2', ['http/1.1', 'h2'], 'h2'],
  ['http2', ['h2'], 'h2'],
  ['http2', ['http/1.1'], 'http/1.1'],
  ['http2', [], false],
  ['grpc-js', ['h2', 'http/1.1'], 'http/1.1'],
])('with %s, a client that offers %j is served %s', async (implementation, offered, chosen) => {
  const server = await createGrpcListener({ implementation }).listen(
    { http: () => ({ status: 200, body: 'healthy' }) },
    { address: '127.0.0.1:0', tls: certificates.server },
  );
  onTestFinished(() => server.close());
  const socket = connect({
    host: '127.0.0.1',
    port: Number(server.address.split(':')[1]),
    ca: [Buffer.from(certificates.ca)],
    servername: 'localhost',
    ALPNProtocols: offered,
  });
  await once(socket, 'secureConnect');
  expect(socket.alpnProtocol).toBe(chosen);
  if (chosen === 'h2') {
    const session = connectHttp2('https://localhost', { createConnection: () => socket });
    expect(await text(session.request())).toBe('healthy');
    session.destroy();
  } else {
    socket.write('GET / HTTP/1.1\r\nhost: localhost\r\nconnection: close\r\n\r\n');
    let answer = '';
    for await (const chunk of socket) answer += String(chunk);
    expect(answer).toMatch(/^HTTP\/1\.1 200 [\s\S]*healthy/);
  }
  socket.destroy();
});
