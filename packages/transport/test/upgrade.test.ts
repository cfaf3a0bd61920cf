import { once } from 'node:events';
import { Agent, request as ask } from 'node:http';
import { request as askSecurely } from 'node:https';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createGrpcListener } from '../src/index.js';
import type { Handlers, Server } from '../src/index.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';

/** Only `/echo` accepts an upgrade to `echo`. */
const handlers: Handlers = {
  http: ({ method, url, headers, body }) => ({
    status: 200,
    body: `${method} ${url} ${headers['upgrade'] ?? 'no upgrade'} ${Buffer.from(body).toString()}`,
  }),
  upgrade: ({ url, headers }) => {
    if (headers['upgrade'] !== 'echo') return undefined;
    if (url === '/throws') throw new Error('a bug');
    if (url === '/rejects') return () => Promise.reject(new Error('a bug'));
    if (url !== '/echo') return undefined;
    return ({ socket, head }) => {
      socket.write('HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n');
      socket.write(head);
      socket.pipe(socket);
    };
  },
};

let certificates: Certificates;
let plain: Server;
let secure: Server;
beforeAll(async () => {
  certificates = await makeCertificates();
  const address = '127.0.0.1:0';
  plain = await createGrpcListener().listen(handlers, { address });
  secure = await createGrpcListener().listen(handlers, { address, tls: certificates.server });
});
afterAll(() => Promise.all([plain.close(), secure.close()]));

const optionsOf = (way: string) => {
  const [host, port] = (way === 'plain' ? plain : secure).address.split(':');
  return { host, port, ca: certificates.ca, servername: 'localhost' };
};

test.each(['plain', 'secure'])('an upgraded connection is handed over to the handler: %s', async (way) => {
  const asked = (way === 'plain' ? ask : askSecurely)({
    ...optionsOf(way),
    path: '/echo',
    headers: { connection: 'Upgrade', upgrade: 'echo' },
  });
  asked.end();
  const [response, socket, head] = (await once(asked, 'upgrade')) as [{ statusCode: number }, Socket, Buffer];
  expect([response.statusCode, head.length]).toEqual([101, 0]);
  socket.write('hello');
  expect(String((await once(socket, 'data'))[0])).toBe('hello');
  socket.destroy();
});

test.each(['plain', 'secure'])(
  'a declined upgrade is served as an ordinary request, with its body: %s',
  async (way) => {
    const { Agent: SecureAgent } = await import('node:https');
    const agent = new (way === 'plain' ? Agent : SecureAgent)({ keepAlive: true, maxSockets: 1 });
    const ports = new Set<number | undefined>();
    for (let round = 0; round < 12; round += 1) {
      const asked = (way === 'plain' ? ask : askSecurely)({
        ...optionsOf(way),
        agent,
        method: 'POST',
        path: '/page',
        headers: { connection: 'Upgrade, HTTP2-Settings', upgrade: 'h2c', 'http2-settings': 'AAMAAABk' },
      });
      asked.end('x'.repeat(100_000));
      const [response] = (await once(asked, 'response')) as [AsyncIterable<Buffer>];
      ports.add(asked.socket?.localPort);
      let body = '';
      for await (const chunk of response) body += String(chunk);
      expect(body).toBe(`POST /page no upgrade ${'x'.repeat(100_000)}`);
    }
    agent.destroy();
    expect(ports.size).toBe(1);
  },
);

test('responses are sent in request order, even behind a pending one', async () => {
  const { host, port } = optionsOf('plain');
  const socket = connect(Number(port), host);
  const asks = (protocol: string): string => `host: a\r\nconnection: upgrade\r\nupgrade: ${protocol}\r\n`;
  socket.write(`GET /one HTTP/1.1\r\nhost: a\r\n\r\nPOST /two HTTP/1.1\r\n${asks('h2c')}content-length: 4\r\n\r\nbody`);
  let got = '';
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    got += String(chunk);
    // Node drops requests that are pipelined behind a declined upgrade.
    if (got.endsWith('body\r\n0\r\n\r\n'))
      socket.write(`GET /three HTTP/1.1\r\nhost: a\r\n\r\nGET /echo HTTP/1.1\r\n${asks('echo')}\r\nhello`);
    if (got.endsWith('hello')) break;
  }
  const told = got.match(/GET \/one|POST \/two no upgrade body|GET \/three|101 Switching Protocols|hello/g);
  expect(told).toEqual(['GET /one', 'POST /two no upgrade body', 'GET /three', '101 Switching Protocols', 'hello']);
});

test.each(['/throws', '/rejects'])('a handler that fails ends its connection: %s', async (path) => {
  const { host, port } = optionsOf('plain');
  const socket = connect(Number(port), host);
  socket.write(`GET ${path} HTTP/1.1\r\nhost: a\r\nconnection: upgrade\r\nupgrade: echo\r\n\r\n`);
  await once(socket.resume(), 'close');
  expect(socket.bytesRead).toBe(0);
});

test('a closing server closes its upgraded connections', async () => {
  const server = await createGrpcListener().listen(handlers, { address: '127.0.0.1:0' });
  const [host, port] = server.address.split(':');
  const socket = connect(Number(port), host);
  socket.write('GET /echo HTTP/1.1\r\nhost: a\r\nconnection: upgrade\r\nupgrade: echo\r\n\r\n');
  await once(socket, 'data');
  const ended = once(socket, 'close');
  await server.close();
  await ended;
});
