import { once } from 'node:events';
import { connect as connectHttp2 } from 'node:http2';
import { connect } from 'node:net';
import { Duplex, PassThrough } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { SimulatedClock, silentLogger, systemClock } from '@tikv-client/runtime';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener, parseAddress } from '../src/index.js';
import type { Handlers } from '../src/index.js';
import { detectPlainHttp } from '../src/server/http2/first-request.js';

const grpcHead = { ':method': 'POST', ':path': '/e.E/Unary', 'content-type': 'application/grpc' };
const message = Buffer.alloc(5);
const nextTurn = () => new Promise<void>((resolve) => systemClock.nextTurn(resolve));

/** Starts a server, and a client that can stop reading its socket as curl does. Without `grpcFrom`, time is simulated. */
async function start(grpcFrom?: Promise<void>) {
  const clock = new SimulatedClock();
  const log: string[] = [];
  const events = new PassThrough();
  const handlers: Handlers = {
    unary: { '/e.E/Unary': (request) => request },
    http: ({ url }) => ({ status: 200, body: url === '/watch' ? events : 'ok' }),
  };
  const logger = { ...silentLogger, info: (line: string) => void log.push(line) };
  const deps = { clock: grpcFrom === undefined ? clock : systemClock, logger };
  const server = await createHttp2Listener(deps).listen(handlers, { address: '127.0.0.1:0', grpcFrom });
  const socket = connect(parseAddress(server.address)!).on('error', () => undefined);
  const input = socket.pipe(new PassThrough());
  // Node's HTTP/2 client fails an internal assertion if a write to a custom stream fails.
  const output = new PassThrough().on('data', (chunk: Buffer) => socket.writable && socket.write(chunk));
  const createConnection = () => Duplex.from({ readable: input, writable: output });
  const session = connectHttp2('http://localhost', { createConnection, settings: { initialWindowSize: 2 ** 30 } }).on(
    'error',
    () => undefined,
  );
  onTestFinished(async () => {
    session.destroy();
    socket.destroy();
    await server.close();
  });
  if (grpcFrom === undefined) {
    await once(session, 'remoteSettings');
    // The server defers reading while connections arrive.
    await clock.advance(100);
  }
  const pauseFor = async (ms: number): Promise<void> => {
    socket.unpipe(input);
    await clock.advance(ms);
    socket.pipe(input);
  };
  return {
    clock,
    server,
    socket,
    input,
    log,
    events,
    session,
    pauseFor,
    call: () => text(session.request(grpcHead).end(message)),
  };
}

test('a streamed response over HTTP/2 waits for a client that has stopped reading', async () => {
  const { log, events, session, pauseFor } = await start();
  await text(session.request());
  const watch = session.request({ ':path': '/watch' });
  await once(watch, 'response');
  await pauseFor(3_600_000);
  events.end('last');
  expect(log).toEqual([]);
  expect(await text(watch)).toBe('last');
});

test('a connection that also carries gRPC must acknowledge pings', async () => {
  const { log, session, pauseFor, call } = await start();
  await text(session.request());
  await call();
  await text(session.request());
  await pauseFor(60_000);
  expect(log).toEqual(['disconnected an unresponsive HTTP/2 client']);
});

test('an HTTP connection is closed after ten idle minutes', async () => {
  const { session, pauseFor } = await start();
  await text(session.request());
  await pauseFor(599_000);
  expect(await text(session.request())).toBe('ok');
  await Promise.all([once(session, 'goaway'), pauseFor(600_000)]);
});

test('an HTTP connection is not idle while one of its responses is open', async () => {
  const { events, session, pauseFor } = await start();
  const watch = session.request({ ':path': '/watch' });
  await once(watch, 'response');
  await text(session.request());
  await pauseFor(3_600_000);
  events.end();
  await text(watch);
  expect(await text(session.request())).toBe('ok');
});

test('a shutdown responds to a request that the client sent before it saw the GOAWAY', async () => {
  const { clock, server, socket, input, session } = await start();
  await text(session.request());
  socket.unpipe(input);
  void server.close({ graceMs: 60_000 });
  await clock.advance(100);
  const response = text(session.request());
  // Let the client write the request before it reads again.
  await nextTurn();
  socket.pipe(input);
  expect(await response).toBe('ok');
});

test('a shutdown sends the final GOAWAY to an HTTP client that is not reading, and closes', async () => {
  const { clock, server, socket, input, session } = await start();
  await text(session.request());
  socket.unpipe(input);
  await Promise.all([server.close({ graceMs: 60_000 }), clock.advance(2_000)]);
  // A GOAWAY ends with the last stream ID and the error code.
  expect((await buffer(socket)).subarray(-8).toString('hex')).toBe('0000000100000000');
});

test('a shutdown lets a slow reader finish a response that is in the socket buffers', async () => {
  const { clock, server, socket, input, events, session } = await start();
  session.setLocalWindowSize(2 ** 30);
  const watch = session.request({ ':path': '/watch' });
  await once(watch, 'response');
  socket.unpipe(input);
  await once(events.end(Buffer.alloc(200_000)), 'close');
  await clock.advance(100);
  let isClosed = false;
  void server.close({ graceMs: 60_000 }).then(() => (isClosed = true));
  await clock.advance(30_000);
  await nextTurn();
  expect(isClosed).toBe(false);
  socket.pipe(input);
  expect((await buffer(watch)).length).toBe(200_000);
});

test('before gRPC is served, a connection that begins with HTTP is served, and its gRPC calls are refused', async () => {
  let open!: () => void;
  const { session, call } = await start(new Promise((resolve) => (open = resolve)));
  expect(await text(session.request())).toBe('ok');
  await expect(call()).rejects.toThrow('REFUSED_STREAM');
  open();
  expect(await call()).toBe(message.toString());
});

test('the gRPC call of a proxy, which does not wait for SETTINGS, is not taken for plain HTTP', async () => {
  const [readable, writable] = [new PassThrough(), new PassThrough()];
  const session = connectHttp2('http://localhost', { createConnection: () => Duplex.from({ readable, writable }) });
  session
    .on('error', () => undefined)
    .request(grpcHead)
    .on('error', () => undefined)
    .end('end of the request');
  onTestFinished(() => session.destroy());
  const isPlainHttp = detectPlainHttp({ unary: new Map(), stream: new Map(), http: undefined });
  for await (const chunk of writable as AsyncIterable<Buffer>) {
    expect(isPlainHttp(chunk)).toBe(false);
    if (chunk.includes('end of the request')) break;
  }
});
