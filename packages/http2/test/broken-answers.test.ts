import { systemClock } from '@tikv-client/runtime';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener, createHttp2Transport } from '../src/index.js';
import type { Channel } from '../src/index.js';

/** An illegal frame: a WINDOW_UPDATE with an increment of 0. */
const wrongFrame = Buffer.from([0, 0, 4, 8, 0, 0, 0, 0, 0, 0, 0, 0, 0]);

/**
 * Starts a server behind a proxy that passes its bytes through `change`. `ran` lists the calls that the server
 * executed.
 */
async function start(
  change: (bytes: Buffer, ran: readonly string[], client: Socket) => Buffer,
  maxConcurrentStreams?: number,
): Promise<{ channel: Channel; ran: string[]; finish: () => void }> {
  const ran: string[] = [];
  let finish!: () => void;
  const finished = new Promise<void>((resolve) => (finish = resolve));
  const put = async (request: Uint8Array): Promise<Uint8Array> => {
    ran.push(Buffer.from(request).toString());
    if (maxConcurrentStreams !== undefined) await finished;
    return request;
  };
  const server = await createHttp2Listener().listen(
    { unary: { '/test/Put': put } },
    { address: '127.0.0.1:0', maxConcurrentStreams },
  );
  const proxy = createServer((client) => {
    const behind = connect(Number(server.address.split(':')[1]), '127.0.0.1');
    for (const socket of [client, behind]) socket.on('error', () => undefined);
    client.on('data', (bytes) => behind.write(bytes)).on('close', () => behind.destroy());
    behind.on('data', (bytes) => client.write(change(bytes, ran, client))).on('close', () => client.destroy());
  });
  await new Promise<void>((resolve) => proxy.listen(0, '127.0.0.1', resolve));
  const channel = createHttp2Transport().open(`127.0.0.1:${(proxy.address() as AddressInfo).port}`);
  onTestFinished(async () => {
    finish();
    channel.close();
    proxy.close();
    await server.close();
  });
  return { channel, ran, finish };
}

const put = (channel: Channel, text: string): Promise<number | undefined> =>
  new Promise((resolve) => {
    const deadline = systemClock.monotonic() + 60_000;
    channel.unary('/test/Put', Buffer.from(text), { deadline }, (failure) => resolve(failure?.code));
  });

test('a call that starts while the connection breaks is executed once', async () => {
  let isSpoilt = false;
  const { channel, ran } = await start((bytes, done) => {
    if (isSpoilt || done.length === 0) return bytes;
    isSpoilt = true;
    return Buffer.concat([bytes, wrongFrame]);
  });
  // The second call starts as soon as the first has its response, before the client has read the bytes that follow.
  const second = new Promise<number | undefined>((resolve) => {
    const deadline = systemClock.monotonic() + 60_000;
    channel.unary('/test/Put', Buffer.from('one'), { deadline }, () => void put(channel, 'two').then(resolve));
  });
  expect(await second).toBeUndefined();
  expect(ran).toEqual(['one', 'two']);
});

test('calls that wait for a free stream move to a new connection when theirs breaks', async () => {
  let client: Socket | undefined;
  const { channel, ran, finish } = await start((bytes, _ran, socket) => {
    client ??= socket;
    return bytes;
  }, 1);
  const calls = ['one', 'two'].map((text) => put(channel, text));
  while (ran.length === 0) await systemClock.sleep(1);
  client!.write(wrongFrame);
  expect(await calls[0]).toBe(14);
  finish();
  expect(await calls[1]).toBeUndefined();
  expect(ran).toEqual(['one', 'two']);
});

test('a server that speaks HTTP/1 is reported as such', async () => {
  const { channel } = await start(() => Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'));
  const failure = await new Promise<string | undefined>((resolve) => {
    const deadline = systemClock.monotonic() + 60_000;
    channel.unary('/test/Put', Buffer.from('one'), { deadline }, (status) => resolve(status?.message));
  });
  expect(failure).toContain('the peer speaks HTTP/1');
});
