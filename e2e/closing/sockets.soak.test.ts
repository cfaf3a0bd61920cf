import { connect } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { createHttp2Listener, createHttp2Transport, parseAddress } from '@tikv-client/http2';
import type { Channel, Handlers } from '@tikv-client/http2';
import { systemClock } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport } from '@tikv-client/transport';
import { describe, expect, test, vi } from 'vitest';
import { extensions, issue } from '../../packages/http2/test/issue-certificate.js';
import { collectStrayErrors, WatchedClock } from './aftermath.js';

const implementations = {
  http2: { createListener: createHttp2Listener, createTransport: createHttp2Transport },
  'grpc-js': { createListener: createGrpcListener, createTransport: createGrpcTransport },
};
const serverName = 'server.test';
const ca = issue('ca', { extensions: [extensions.ca()] });
const { cert, key } = issue('server', { issuer: ca, extensions: [extensions.host(serverName)] });
const [unaryPath, streamPath] = ['/a.Service/Unary', '/a.Service/Stream'];
/** Longer than any test, so that a leaked timer or socket cannot pass by expiring. */
const longMs = 600_000;
/** Enough event-loop iterations for the first clients to finish their handshakes and calls. */
const maxTurns = 18;

const nextTurn = (): Promise<void> => new Promise((resolve) => systemClock.nextTurn(resolve));
const tcpHandles = (): number => process.getActiveResourcesInfo().filter((name) => name.startsWith('TCP')).length;

function handlers(onCall: () => void): Handlers {
  return {
    unary: {
      [unaryPath](request) {
        onCall();
        return request;
      },
    },
    stream: {
      [streamPath](stream) {
        onCall();
        return { onMessage: (message) => void stream.send(message) };
      },
    },
    http() {
      onCall();
      return { status: 200 };
    },
  };
}

/** Starts a call and a stream, and resolves when both have ended. */
function call(channel: Channel): Promise<unknown> {
  const options = { deadline: systemClock.monotonic() + longMs };
  return Promise.all([
    new Promise((resolve) => channel.unary(unaryPath, Uint8Array.of(1), options, resolve)),
    new Promise((resolve) => {
      channel.stream(streamPath, options, { onMessage() {}, onEnd: resolve }).send(Uint8Array.of(1));
    }),
  ]);
}

/** Sends an HTTP/1.1 request, and resolves when the server closes the connection. */
function request(address: string, isSecure: boolean): Promise<unknown> {
  const place = parseAddress(address)!;
  const socket = isSecure ? connectTls({ ...place, ca: ca.cert, servername: serverName }) : connect(place);
  socket
    .on('error', () => {})
    .resume()
    .write('GET / HTTP/1.1\r\nHost: server\r\n\r\n');
  return new Promise((resolve) => socket.once('close', resolve));
}

describe.each(['http2', 'grpc-js'] as const)('%s', (name) => {
  const { createListener, createTransport } = implementations[name];

  test.each([
    ['server', 'plain text'],
    ['server', 'TLS'],
    ['clients', 'plain text'],
    ['clients', 'TLS'],
  ])('closing the %s in any event-loop iteration leaves nothing behind: %s', async (first, security) => {
    const errors = collectStrayErrors();
    const isSecure = security === 'TLS';
    for (let turns = 0; turns <= maxTurns; turns++) {
      const handlesBefore = tcpHandles();
      const clock = new WatchedClock(systemClock);
      const onCall = vi.fn<() => void>();
      const server = await createListener({ clock }).listen(handlers(onCall), {
        address: '127.0.0.1:0',
        handshakeTimeoutMs: longMs,
        tls: isSecure ? { cert, key } : undefined,
      });
      const transport = createTransport({ clock });
      const options = { connectTimeoutMs: longMs, tls: isSecure ? { ca: ca.cert, serverName } : undefined };
      const channels: Channel[] = [];
      const calls: Promise<unknown>[] = [];
      for (let turn = 0; turn < turns; turn++) {
        // Connections arrive in waves, because the server defers calls during a wave and serves them after it.
        if (turn % 3 === 0) {
          channels.push(transport.open(server.address, options));
          calls.push(request(server.address, isSecure));
        }
        calls.push(...channels.map(call));
        await nextTurn();
      }
      if (first === 'clients') for (const channel of channels) channel.close();
      await server.close();
      onCall.mockClear();
      await nextTurn();
      for (const channel of channels) channel.close();
      await Promise.all(calls);
      await vi.waitFor(
        () => {
          const handles = Math.max(0, tcpHandles() - handlesBefore);
          expect({ turns, timers: clock.pending, handles }).toEqual({ turns, timers: [], handles: 0 });
        },
        { timeout: 20_000, interval: 1 },
      );
      expect({ turns, errors, lateCalls: onCall.mock.calls.length }).toEqual({ turns, errors: [], lateCalls: 0 });
    }
  });
});
