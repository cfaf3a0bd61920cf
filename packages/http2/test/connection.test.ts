import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '@tikv-client/runtime';
import type { Random } from '@tikv-client/runtime';
import { HeaderTemplate } from '../src/core.js';
import type { HeaderBlock } from '../src/core.js';
import { preface } from '../src/frames/frame.js';
import { frame, framesOf, plainBlock, requestBlock, uint32 } from './frames.js';
import { Exchange, RawPeer, SilentStream } from './raw-peers.js';

/** Delivers one side's output in random pieces, optionally corrupted. Returns the number of bytes. */
function carry(
  from: RawPeer,
  to: RawPeer,
  random: Random,
  mostBytes: number,
  change = (bytes: Buffer): Buffer => bytes,
): number {
  const bytes = change(from.take());
  for (let at = 0; at < bytes.length;) {
    const end = Math.min(bytes.length, at + 1 + random.below(mostBytes));
    to.connection.receive(Buffer.from(bytes.subarray(at, end)), 0);
    at = end;
  }
  return bytes.length;
}

describe('two peers', () => {
  test('exchange bodies of any size over any windows, split anywhere', { tags: 'slow' }, () => {
    const body = fc.array(fc.constantFrom(0, 1, 100, 3000, 20_000, 100_000), { maxLength: 4 });
    const property = fc.property(
      fc.array(body, { minLength: 1, maxLength: 8 }),
      fc.constantFrom(1000, 10_000, 65_535, 70_000, 1_000_000),
      fc.constantFrom(13, 1500, 65_536),
      fc.nat(),
      (bodies, windowBytes, mostBytes, seed) => {
        const random = new SeededRandom(seed);
        const [client, server] = [new RawPeer(false, { windowBytes }), new RawPeer(true, { windowBytes })];
        const exchanges = bodies.map((sizes, i) => {
          const exchange = new Exchange();
          const parts = sizes.map((size, k) => Buffer.alloc(size, i * 16 + k));
          exchange.begin(client.connection, parts);
          return { exchange, sent: Buffer.concat(parts) };
        });
        while (carry(client, server, random, mostBytes) + carry(server, client, random, mostBytes) > 0);
        expect([client.error, server.error]).toEqual([undefined, undefined]);
        for (const { exchange, sent } of exchanges) {
          expect(exchange.outcome).toBe('trailers');
          expect(Buffer.concat(exchange.received).equals(sent)).toBe(true);
        }
        expect([client.connection.streamCount, server.connection.streamCount]).toEqual([0, 0]);
        expect([client.connection.sender.queuedBytes, server.connection.sender.queuedBytes]).toEqual([0, 0]);
      },
    );
    fc.assert(property, { numRuns: 60 });
  });

  test('survive any input: nothing throws, and every stream ends once', () => {
    const property = fc.property(fc.nat(), fc.boolean(), (seed, fromClient) => {
      const random = new SeededRandom(seed);
      const [client, server] = [new RawPeer(false), new RawPeer(true)];
      carry(client, server, random, 1000);
      carry(server, client, random, 1000);
      const spoil = (bytes: Buffer): Buffer => {
        for (let i = random.below(4); i >= 0 && bytes.length > 0; i--)
          bytes[random.below(bytes.length)] = random.below(256);
        return bytes;
      };
      const exchanges: Exchange[] = [];
      for (let round = 0; round < 4 && client.connection.hasRoom; round++) {
        for (let i = 0; i < 4; i++) {
          const exchange = new Exchange();
          exchange.begin(client.connection, [Buffer.alloc(random.below(300))]);
          exchanges.push(exchange);
        }
        carry(client, server, random, 200, fromClient ? spoil : undefined);
        carry(server, client, random, 200, fromClient ? undefined : spoil);
      }
      client.connection.abandon('the end');
      server.connection.abandon('the end');
      expect(exchanges.filter(({ outcome }) => outcome === undefined)).toEqual([]);
    });
    fc.assert(property, { numRuns: 500 });
  });
});

const settings = frame(4, 0, 0);
const request = frame(1, 5, 1, requestBlock);
const openRequest = frame(1, 4, 1, requestBlock);

/** Returns the code of the GOAWAY or RST_STREAM that a server sends after the preface and these frames. */
function verdict(frames: readonly Buffer[]): string {
  const server = new RawPeer(true);
  server.connection.receive(Buffer.concat([preface, ...frames]), 0);
  for (const { type, payload } of framesOf(server.take()).toReversed()) {
    if (type === 7) return `GOAWAY ${payload.readUInt32BE(4)}`;
    if (type === 3 && payload.readUInt32BE(0) !== 0) return `RST_STREAM ${payload.readUInt32BE(0)}`;
  }
  return 'fine';
}

test.each<[string, string, readonly Buffer[]]>([
  ['a whole request', 'fine', [settings, request]],
  ['a frame of an unknown type', 'fine', [settings, frame(99, 0, 0), request]],
  ['no SETTINGS first', 'GOAWAY 1', [request]],
  ['SETTINGS of a stream', 'GOAWAY 1', [frame(4, 0, 1)]],
  ['SETTINGS of an odd length', 'GOAWAY 6', [frame(4, 0, 0, Buffer.alloc(5))]],
  ['a window of 2^31', 'GOAWAY 3', [frame(4, 0, 0, Buffer.from([0, 4, 0x80, 0, 0, 0]))]],
  ['frames of 2^24 bytes', 'GOAWAY 1', [frame(4, 0, 0, Buffer.from([0, 5, 1, 0, 0, 0]))]],
  ['push that is 2', 'GOAWAY 1', [frame(4, 0, 0, Buffer.from([0, 2, 0, 0, 0, 2]))]],
  ['a frame of 16,385 bytes', 'GOAWAY 6', [settings, frame(0, 0, 1, Buffer.alloc(16_385))]],
  ['DATA of no stream', 'GOAWAY 1', [settings, frame(0, 0, 0, Buffer.alloc(1))]],
  ['RST_STREAM of no stream', 'GOAWAY 1', [settings, frame(3, 0, 0, uint32(8))]],
  ['DATA for an idle stream', 'GOAWAY 1', [settings, frame(0, 0, 1, Buffer.alloc(1))]],
  [
    'DATA after the end',
    'RST_STREAM 5',
    [settings, openRequest, frame(0, 0, 1, Buffer.alloc(9)), frame(0, 1, 1), frame(0, 0, 1)],
  ],
  ['more padding than frame', 'GOAWAY 1', [settings, openRequest, frame(0, 8, 1, Buffer.from([5, 0]))]],
  ['an even stream', 'GOAWAY 1', [settings, frame(1, 5, 2, requestBlock)]],
  ['a stream below the last', 'GOAWAY 5', [settings, frame(1, 5, 3, requestBlock), request]],
  ['headers within headers', 'GOAWAY 1', [settings, frame(1, 1, 1, requestBlock), frame(1, 5, 3, requestBlock)]],
  ['CONTINUATION of nothing', 'GOAWAY 1', [settings, frame(9, 4, 1, requestBlock)]],
  [
    'a header in capitals',
    'RST_STREAM 1',
    [settings, frame(1, 5, 1, Buffer.concat([requestBlock, plainBlock(['X', 'y'])]))],
  ],
  [
    'a connection header',
    'RST_STREAM 1',
    [settings, frame(1, 5, 1, Buffer.concat([requestBlock, plainBlock(['upgrade', 'y'])]))],
  ],
  [
    'a pseudo-header after the others',
    'RST_STREAM 1',
    [settings, frame(1, 5, 1, Buffer.concat([plainBlock(['x', 'y']), requestBlock]))],
  ],
  [
    'a request without a path',
    'RST_STREAM 1',
    [settings, frame(1, 5, 1, plainBlock([':method', 'POST'], [':scheme', 'http']))],
  ],
  ['trailers that do not end', 'RST_STREAM 1', [settings, openRequest, frame(1, 4, 1, plainBlock(['x', 'y']))]],
  [
    'a body longer than content-length',
    'RST_STREAM 1',
    [
      settings,
      frame(1, 4, 1, Buffer.concat([requestBlock, plainBlock(['content-length', '3'])])),
      frame(0, 1, 1, Buffer.alloc(4)),
    ],
  ],
  [
    'a body shorter than content-length',
    'RST_STREAM 1',
    [settings, frame(1, 5, 1, Buffer.concat([requestBlock, plainBlock(['content-length', '3'])]))],
  ],
  ['a broken header block', 'GOAWAY 9', [settings, frame(1, 5, 1, Buffer.from([0xff, 0xff, 0xff]))]],
  ['PRIORITY on itself', 'GOAWAY 1', [settings, frame(2, 0, 1, Buffer.from([0, 0, 0, 1, 0]))]],
  ['RST_STREAM for an idle stream', 'GOAWAY 1', [settings, frame(3, 0, 1, uint32(8))]],
  ['PING of 7 bytes', 'GOAWAY 6', [settings, frame(6, 0, 0, Buffer.alloc(7))]],
  ['PUSH_PROMISE', 'GOAWAY 1', [settings, frame(5, 4, 1, Buffer.alloc(4))]],
  ['a window update of nothing', 'GOAWAY 1', [settings, frame(8, 0, 0, uint32(0))]],
  ['a window update of nothing for a stream', 'RST_STREAM 1', [settings, openRequest, frame(8, 0, 1, uint32(0))]],
  ['a window beyond 2^31', 'GOAWAY 3', [settings, frame(8, 0, 0, uint32(2 ** 31 - 1))]],
  ['a window beyond 2^31 for a stream', 'RST_STREAM 3', [settings, openRequest, frame(8, 0, 1, uint32(2 ** 31 - 1))]],
])('%s: %s', (_what, expected, frames) => {
  expect(verdict(frames)).toBe(expected);
});

describe('a flood of useless frames', () => {
  const ids = (i: number) => 2 * i + 1;

  test.each<[string, (i: number) => Buffer]>([
    [
      'streams reset at once',
      (i) => Buffer.concat([frame(1, 4, ids(i), requestBlock), frame(3, 0, ids(i), uint32(8))]),
    ],
    ['PING', () => frame(6, 0, 0, Buffer.alloc(8))],
    ['SETTINGS', () => settings],
    ['PRIORITY', () => frame(2, 0, 3, Buffer.alloc(5))],
    ['window updates by one', () => frame(8, 0, 0, uint32(1))],
    ['DATA of nothing', (i) => (i === 0 ? openRequest : frame(0, 0, 1))],
    ['DATA of one byte', (i) => (i === 0 ? openRequest : frame(0, 0, 1, Buffer.alloc(1)))],
    ['CONTINUATION without end', (i) => (i === 0 ? frame(1, 0, 1, requestBlock) : frame(9, 0, 1, Buffer.alloc(0)))],
    ['unknown frames', () => frame(77, 0, 0)],
  ])('closes the connection: %s', (_what, make) => {
    const server = new RawPeer(true, {}, () => new SilentStream());
    server.connection.receive(Buffer.concat([preface, settings]), 0);
    let frames = 0;
    for (; server.error === undefined && frames < 20_000; frames++) {
      server.connection.receive(make(frames), frames / 100);
      if (frames % 100 === 0) server.connection.sender.take();
    }
    expect(server.error?.code).toBe(11);
  });

  test('is not reported for an active peer that pings with every message', () => {
    const [client, server] = [new RawPeer(false), new RawPeer(true)];
    const random = new SeededRandom(1);
    for (let i = 0; i < 20_000; i++) {
      new Exchange().begin(client.connection, [Buffer.alloc(20)]);
      client.connection.ping(() => {});
      carry(client, server, random, 65_536);
      carry(server, client, random, 65_536);
    }
    expect([client.error, server.error]).toEqual([undefined, undefined]);
  });
});

test('header blocks longer than a frame are split into several frames', () => {
  const seen: (number | undefined)[] = [];
  class Listening extends SilentStream {
    override onHeaders(block: HeaderBlock): void {
      seen.push(block.get('x-long')?.length);
    }
  }
  const [client, server] = [new RawPeer(false), new RawPeer(true, {}, () => new Listening())];
  const random = new SeededRandom(1);
  const stream = new SilentStream();
  client.connection.open(stream);
  const head = new HeaderTemplate([
    [':method', 'POST'],
    [':scheme', 'http'],
    [':path', '/x'],
  ]);
  client.connection.sender.headers(stream, head, [['x-long', 'v'.repeat(40_000)]], true);
  carry(client, server, random, 1000);
  expect(seen).toEqual([40_000]);
});

test('data of up to 16 KiB is written at once as one frame, while the windows allow it', () => {
  const client = new RawPeer(false);
  const { sender } = client.connection;
  const stream = new SilentStream();
  client.connection.open(stream);
  client.take();
  const [head, body] = [Buffer.from('head.'), Buffer.alloc(16_379, 'body')];
  const expected = Buffer.concat([head, body]);
  expect(sender.data(stream, head, Buffer.alloc(16_380), false)).toBe(false);
  // The initial window is one byte short of four frames.
  expect([1, 2, 3, 4].map(() => sender.data(stream, head, body, false))).toEqual([true, true, true, false]);
  body.fill(0);
  const frames = framesOf(client.take()).map(({ type, payload }) => [type, payload.equals(expected)]);
  expect(frames).toEqual([1, 2, 3].map(() => [0, true]));
});

test('a connection that has exhausted its stream IDs accepts no more streams', () => {
  const [client, server] = [new RawPeer(false, { firstStreamId: 2 ** 31 - 3 }), new RawPeer(true)];
  const random = new SeededRandom(1);
  const exchanges = [new Exchange(), new Exchange()];
  for (const exchange of exchanges) exchange.begin(client.connection, []);
  expect(client.connection.isGoing).toBe(true);
  while (carry(client, server, random, 1000) + carry(server, client, random, 1000) > 0);
  expect(exchanges.map(({ outcome }) => outcome)).toEqual(['trailers', 'trailers']);
});

test('a draining server serves the streams opened before the client saw GOAWAY, after which the client can open no more', () => {
  const [client, server] = [new RawPeer(false), new RawPeer(true)];
  const random = new SeededRandom(1);
  const exchanges = [new Exchange(), new Exchange()];
  carry(client, server, random, 1000);
  exchanges[0]?.begin(client.connection, []);
  let isDrained = false;
  server.connection.drain(() => {
    isDrained = true;
  });
  carry(client, server, random, 1000);
  exchanges[1]?.begin(client.connection, []);
  while (carry(server, client, random, 1000) + carry(client, server, random, 1000) > 0);
  expect(exchanges.map(({ outcome }) => outcome)).toEqual(['trailers', 'trailers']);
  expect([isDrained, client.connection.hasRoom]).toEqual([true, false]);
});
