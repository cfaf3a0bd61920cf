import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { systemClock } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { FrameFlag, FrameType } from '../src/frames/frame.js';
import { createHttp2Listener, parseAddress } from '../src/index.js';
import { frame, plainBlock } from './frames.js';

const path = '/a.Service/Call';

function request(streamId: number, ...extra: (readonly [string, string])[]): Buffer {
  const head = [
    [':method', 'POST'],
    [':scheme', 'http'],
    [':path', path],
    ['content-type', 'application/grpc'],
  ] as const;
  return Buffer.concat([
    frame(FrameType.HEADERS, FrameFlag.END_HEADERS, streamId, plainBlock(...head, ...extra)),
    frame(FrameType.DATA, FrameFlag.END_STREAM, streamId, Buffer.alloc(5)),
  ]);
}

/** A client's first bytes, with three calls. The last call has a deadline. */
const threeCalls = Buffer.concat([
  Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'),
  frame(FrameType.SETTINGS, 0, 0),
  request(1),
  request(3),
  request(5, ['grpc-timeout', '1H']),
]);

/** Starts a server that has read `threeCalls` and deferred them, as it does while it accepts connections. */
async function serverWithDeferredCalls(onCall: () => void, address = '127.0.0.1:0') {
  const turns: (() => void)[] = [];
  const clock: Clock = {
    ...systemClock,
    nextTurn: (callback) => void turns.push(callback),
  };
  const handler = (message: Uint8Array): Uint8Array => {
    onCall();
    return message;
  };
  const server = await createHttp2Listener({ clock }).listen({ unary: { [path]: handler } }, { address });
  onTestFinished(() => server.close());
  let accepted: Socket | undefined;
  const onAccepted = (message: unknown): void => void ({ socket: accepted } = message as { socket: Socket });
  subscribe('net.server.socket', onAccepted);
  onTestFinished(() => void unsubscribe('net.server.socket', onAccepted));
  const client = connect(parseAddress(server.address) ?? { path: address.slice('unix:'.length) }).on('error', () => {});
  onTestFinished(() => void client.destroy());
  client.write(threeCalls);
  await once(client, 'data');
  await vi.waitFor(
    () => expect([accepted?.bytesRead, accepted?.readableLength]).toEqual([threeCalls.length, 0]),
    20_000,
  );
  const runDeferred = (): void => {
    while (turns.length > 0) turns.shift()?.();
  };
  return { server, runDeferred };
}

test('calls that a server has deferred are dropped when it closes', async () => {
  const onCall = vi.fn<() => void>();
  const { server, runDeferred } = await serverWithDeferredCalls(onCall);
  await server.close();
  runDeferred();
  expect(onCall).not.toHaveBeenCalled();
});

test('a handler can close its server while more calls follow in the same chunk', async () => {
  // On a Unix socket, `close` takes effect before it returns.
  const folder = mkdtempSync(join(tmpdir(), 'close-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const onCall = vi.fn<() => void>(() => void server.close());
  const { server, runDeferred } = await serverWithDeferredCalls(onCall, `unix:${join(folder, 'socket')}`);
  runDeferred();
  await server.close();
  expect(onCall).toHaveBeenCalledOnce();
});
