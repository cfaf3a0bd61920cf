import { constants, createServer } from 'node:http2';
import type { Http2Server, ServerHttp2Session } from 'node:http2';
import type { LogFields } from '@tikv-client/runtime';
import { expect, onTestFinished, test, vi } from 'vitest';
import { pausingClock as clock } from '../../runtime/test/pausing-clock.js';
import { createGrpcTransport } from '../src/index.js';
import type { GrpcImplementation } from '../src/index.js';
import { callUnary, within } from './calls.js';

/**
 * Responds to every call with an empty message, except those to `/x/Open`, which stay open. Counts pings by session.
 */
async function countingServer(): Promise<{ address: string; open: ServerHttp2Session[]; pings: number[] }> {
  const server: Http2Server = createServer();
  const sessions: ServerHttp2Session[] = [];
  const pings: number[] = [];
  /** Sessions with a call that stays open. */
  const open: ServerHttp2Session[] = [];
  server.on('session', (session) => {
    const index = sessions.push(session) - 1;
    pings[index] = 0;
    session.on('ping', () => (pings[index] = (pings[index] ?? 0) + 1));
    session.on('error', () => {});
  });
  server.on('stream', (stream, headers) => {
    stream.on('error', () => {});
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
    if (headers[':path'] !== '/x/Open') stream.end(Buffer.alloc(5));
    else if (stream.session !== undefined) open.push(stream.session as ServerHttp2Session);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => {
    for (const session of sessions) session.destroy();
    server.close();
  });
  const bound = server.address();
  return { address: `127.0.0.1:${typeof bound === 'object' ? bound?.port : ''}`, open, pings };
}

const nothing = { onMessage() {}, onEnd() {} };

const implementations: readonly GrpcImplementation[] = ['grpc-js', 'http2'];

test.each(implementations)('%s pings a connection while calls run, and never without one', async (implementation) => {
  const { address, open, pings } = await countingServer();
  const transport = createGrpcTransport({ clock, implementation });
  const options = { keepaliveTimeMs: 100, keepaliveTimeoutMs: 5000 };
  const [idle, busy] = [transport.open(address, options), transport.open(address, options)];
  onTestFinished(() => [idle, busy].forEach((channel) => channel.close()));
  expect((await callUnary(idle, '/x/Call', new Uint8Array(0), within(clock, 5000))).failure).toBeUndefined();
  let ended: unknown;
  busy.stream('/x/Open', { deadline: Infinity }, { ...nothing, onEnd: (status) => void (ended = status) });
  // A repeated connection attempt leaves an extra session, so the busy session is the last, not always the second.
  const pinged = async (count: number): Promise<void> => {
    const isReached = (): boolean => open.length > 0 && (pings.at(-1) ?? 0) >= count;
    while (!isReached()) {
      expect(ended).toBeUndefined();
      await clock.sleep(10);
    }
  };
  await pinged(1);
  // The only call of the idle channel may have lasted long enough for a ping.
  const before = pings.slice(0, -1);
  expect(before).not.toEqual([]);
  await pinged(5);
  expect(pings.slice(0, -1)).toEqual(before);
});

test.each(implementations)('%s reports excess pings to the logger, and not to the console', async (implementation) => {
  const { address, open } = await countingServer();
  const printed = vi.spyOn(console, 'error').mockImplementation(() => {});
  onTestFinished(() => printed.mockRestore());
  const lines: [string, LogFields | undefined][] = [];
  const note = (message: string, fields?: LogFields) => void lines.push([message, fields]);
  const channel = createGrpcTransport({
    clock,
    implementation,
    logger: { debug: note, info: note, warn: note, error: note },
  }).open(address);
  onTestFinished(() => channel.close());
  channel.stream('/x/Open', { deadline: Infinity }, nothing);
  while (open[0] === undefined) await clock.sleep(1);
  open[0].goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM, 0, Buffer.from('too_many_pings'));
  while (!lines.some(([message]) => message.includes('excess pings'))) await clock.sleep(1);
  expect(printed).not.toHaveBeenCalled();
});

test('calls that time out do not exceed the ping limit of the server', async () => {
  const server = createServer();
  const ended: string[] = [];
  const counts: number[] = [];
  server.on('session', (session) => {
    const index = counts.push(0) - 1;
    onTestFinished(() => session.destroy());
    session.on('error', () => {});
    session.on('ping', () => {
      // gRPC servers allow three pings between two responses. This one allows four, because a busy machine may cause
      // another.
      if ((counts[index] = (counts[index] ?? 0) + 1) <= 4) return;
      session.goaway(constants.NGHTTP2_ENHANCE_YOUR_CALM, 0, Buffer.from('too_many_pings'));
      session.destroy();
    });
  });
  server.on('stream', (stream, headers) => {
    stream.on('error', () => {});
    if (headers[':path'] === '/x/Open') stream.respond({ ':status': 200, 'content-type': 'application/grpc' });
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const bound = server.address();
  const channel = createGrpcTransport({ clock }).open(`127.0.0.1:${typeof bound === 'object' ? bound?.port : ''}`);
  onTestFinished(() => channel.close());
  const onEnd = ({ message }: { readonly message: string }): void => void ended.push(message);
  await new Promise<void>((onMetadata) => {
    channel.stream('/x/Open', { deadline: Infinity, onMetadata: () => onMetadata() }, { onMessage() {}, onEnd });
  });
  while (counts.reduce((sum, count) => sum + count, 0) < 8) {
    await callUnary(channel, '/x/Slow', new Uint8Array(0), within(clock, 20));
  }
  expect(ended).toEqual([]);
});
