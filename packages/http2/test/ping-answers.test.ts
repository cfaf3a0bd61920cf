import { once } from 'node:events';
import { connect } from 'node:net';
import { SimulatedClock, systemClock } from '@tikv-client/runtime';
import { expect, test } from 'vitest';
import { FrameFlag, FrameType, preface } from '../src/frames/frame.js';
import { createHttp2Listener } from '../src/server/http2/http2-listener.js';
import { frame, framesOf, plainBlock } from './frames.js';
import type { SentFrame } from './frames.js';

const [go, java, other] = ['02041010090e0707', '00000000000004d2', '0707070707070707'];
const ping = (payload: string): Buffer => frame(FrameType.PING, 0, 0, Buffer.from(payload, 'hex'));

/**
 * Connects a raw client to a server that responds with the requested number of KiB, and sends `pings` BDP pings first.
 */
async function connected(pings = 9, options: { deferBdpPingAcks?: boolean } = { deferBdpPingAcks: true }) {
  const unary = { '/x': (request: Uint8Array) => new Uint8Array(request[0]! * 1024) };
  const clock = new SimulatedClock();
  const setTimer = clock.setTimer.bind(clock);
  const server = await createHttp2Listener({ clock: { ...systemClock, setTimer } }).listen(
    { unary },
    { address: '127.0.0.1:0', ...options },
  );
  const socket = connect(Number(server.address.split(':')[1]), '127.0.0.1');
  let received = Buffer.alloc(0);
  let seen = 0;
  let streamId = -1;
  socket.on('data', (bytes) => (received = Buffer.concat([received, bytes])));
  socket.write(Buffer.concat([preface, frame(FrameType.SETTINGS, 0, 0)]));
  /** Returns the payloads of the ping acks that arrive until a frame satisfies `ends`. */
  const answersUntil = async (ends: (frame: SentFrame) => boolean): Promise<string[]> => {
    while (!framesOf(received).slice(seen).some(ends)) await once(socket, 'data');
    const frames = framesOf(received).slice(seen);
    seen += frames.length;
    return frames.filter(isPing).map(({ payload }) => payload.toString('hex'));
  };
  for (let sent = 0; sent < pings; sent += 1) {
    socket.write(Buffer.concat([ping(go), ping(other)]));
    await answersUntil(({ payload }) => payload.toString('hex') === other);
  }
  const headers = plainBlock(
    [':method', 'POST'],
    [':scheme', 'http'],
    [':path', '/x'],
    ['content-type', 'application/grpc'],
  );
  return {
    send: (...frames: Buffer[]) => void socket.write(Buffer.concat(frames)),
    clock,
    answersUntil,
    call(kibibytes: number): Promise<string[]> {
      streamId += 2;
      socket.write(frame(FrameType.HEADERS, FrameFlag.END_HEADERS, streamId, headers));
      socket.write(frame(FrameType.DATA, FrameFlag.END_STREAM, streamId, Uint8Array.of(0, 0, 0, 0, 1, kibibytes)));
      return answersUntil(({ type, flags }) => type === FrameType.HEADERS && (flags & FrameFlag.END_STREAM) !== 0);
    },
    async close() {
      socket.destroy();
      await server.close();
    },
  };
}

function isPing({ type }: SentFrame): boolean {
  return type === FrameType.PING;
}

test('by default a BDP ping is acknowledged immediately', async () => {
  const client = await connected(9, {});
  client.send(ping(go));
  expect(await client.call(0)).toEqual([go]);
  await client.close();
});

test.each([go, java])('a BDP ping (%s) is acknowledged with the data that reaches 16 KiB', async (payload) => {
  const client = await connected();
  client.send(ping(payload));
  expect([await client.call(1), await client.call(14), await client.call(1)]).toEqual([[], [], [payload]]);
  client.send(ping(payload));
  expect(await client.call(1), 'counted anew').toEqual([]);
  await client.close();
});

test('the first nine BDP pings are acknowledged immediately, because a late ack would keep the window of grpc-go small', async () => {
  const client = await connected(0);
  for (let sent = 0; sent < 9; sent += 1) {
    client.send(ping(go));
    expect(await client.call(0)).toEqual([go]);
  }
  client.send(ping(go));
  expect(await client.call(0)).toEqual([]);
  await client.close();
});

test('after a long response a BDP ping is acknowledged immediately, because the window may be too small', async () => {
  const client = await connected();
  await client.call(20);
  client.send(ping(go));
  expect(await client.call(0)).toEqual([go]);
  await client.close();
});

test('non-BDP pings are acknowledged immediately, and all acks stay in order', async () => {
  const client = await connected();
  client.send(ping(other));
  expect(await client.call(0)).toEqual([other]);
  client.send(ping(go), ping(other), ping(go), ping(go));
  expect(await client.call(0)).toEqual([go, other, go, go]);
  await client.close();
});

test('a client that gets no data receives the ack after a second', async () => {
  const client = await connected();
  client.send(ping(go));
  expect(await client.call(0)).toEqual([]);
  await client.clock.advance(1_000);
  expect(await client.answersUntil(isPing)).toEqual([go]);
  await client.close();
});
