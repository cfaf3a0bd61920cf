import { silentLogger, systemClock } from '@tikv-client/runtime';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createHttpFront } from './http-front.js';

// An HTTP watch must survive minutes without changes, and a client that polls every five seconds must not race with the
// idle timeout.
test('the inactivity timeout is 60 s before a request and disabled during the response, and the keep-alive timeout is 600 s', async () => {
  let socket: Socket | undefined;
  const allowed: (number | undefined)[] = [];
  async function* body(): AsyncGenerator<Uint8Array> {
    allowed.push(socket?.timeout);
    yield Buffer.from('late');
  }
  const front = await createHttpFront(
    { http: async () => ({ status: 200, body: body() }) },
    { maxBodyBytes: 10, handshakeTimeoutMs: 10_000 },
    { clock: systemClock, logger: silentLogger },
  );
  const server = createServer((accepted) => {
    socket = accepted;
    front.emit('connection', accepted);
    allowed.push(accepted.timeout);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const answer = await fetch(`http://127.0.0.1:${port}/`);
  expect(await answer.text()).toBe('late');
  expect(allowed).toEqual([60_000, 0]);
  expect(answer.headers.get('keep-alive')).toBe('timeout=600');
  socket!.destroy();
  await new Promise((resolve) => server.close(resolve));
});

// Tokens that list many groups, and domain-wide cookies, exceed Node's default limit.
test('headers may take 1 MiB, and longer ones are rejected as too large', async () => {
  const front = await createHttpFront(
    { http: async ({ headers }) => ({ status: 200, body: String(headers['cookie']?.length) }) },
    { maxBodyBytes: 10, handshakeTimeoutMs: 10_000 },
    { clock: systemClock, logger: silentLogger },
  );
  const server = createServer((accepted) => void front.emit('connection', accepted));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const statusOf = async (cookieBytes: number): Promise<string> => {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    socket.write(`GET / HTTP/1.1\r\nHost: x\r\nCookie: ${'a'.repeat(cookieBytes)}\r\n\r\n`);
    const [answer] = (await once(socket, 'data')) as [Buffer];
    socket.destroy();
    return answer.toString().split('\r\n')[0]!;
  };
  expect(await statusOf(1_000_000)).toBe('HTTP/1.1 200 OK');
  expect(await statusOf(1_100_000)).toBe('HTTP/1.1 431 Request Header Fields Too Large');
  await new Promise((resolve) => server.close(resolve));
});

test('is created on a version of Node without process.getBuiltinModule', async () => {
  vi.stubGlobal('process', Object.create(process, { getBuiltinModule: { value: undefined } }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const limits = { maxBodyBytes: 10, handshakeTimeoutMs: 10_000 };
  const front = await createHttpFront({}, limits, { clock: systemClock, logger: silentLogger });
  expect(front.keepAliveTimeout).toBe(600_000);
});
