import { once } from 'node:events';
import { connect } from 'node:net';
import { silentLogger, systemClock } from '@tikv-client/runtime';
import { describe, expect, onTestFinished, test } from 'vitest';
import { StatusCode, createHttp2Listener, createHttp2Transport } from '../src/index.js';
import type { Handlers, ServerOptions, Status } from '../src/index.js';

/** Starts a server that allows two calls per client, and whose handlers finish on demand. */
async function serveSlowly() {
  const atWork: (() => void)[] = [];
  const work = () => new Promise<void>((resolve) => atWork.push(resolve));
  const server = await createHttp2Listener().listen(
    {
      unary: { '/e.E/Unary': (request) => work().then(() => request), '/e.E/Quick': (request) => request },
      stream: { '/e.E/Stream': () => ({ onMessage: work }) },
    },
    { address: '127.0.0.1:0', maxConcurrentStreams: 2 },
  );
  const channel = createHttp2Transport().open(server.address);
  onTestFinished(async () => {
    channel.close();
    await server.close();
  });
  return { atWork, channel };
}

const options = () => ({ deadline: systemClock.monotonic() + 20_000 });

test.each(['Unary', 'Stream'])('cancelled calls count against the limit while their handlers run: %s', async (kind) => {
  const { atWork, channel } = await serveSlowly();
  const giveUps = [0, 1].map(() => {
    if (kind === 'Unary') return channel.unary('/e.E/Unary', Buffer.alloc(1), options(), () => {});
    const stream = channel.stream('/e.E/Stream', options(), { onMessage() {}, onEnd() {} });
    stream.send(Buffer.alloc(1));
    return () => stream.cancel();
  });
  while (atWork.length < 2) await systemClock.sleep(1);
  for (const giveUp of giveUps) giveUp();
  const quick = () =>
    new Promise<Status | undefined>((resolve) => {
      channel.unary('/e.E/Quick', Buffer.alloc(1), options(), resolve);
    });
  expect(await quick()).toMatchObject({ code: StatusCode.UNAVAILABLE, unsent: true });
  for (const end of atWork) end();
  while ((await quick()) !== undefined) await systemClock.sleep(1);
});

test('clients wait until gRPC is served, and the server closes the socket of a client that disconnects meanwhile', async () => {
  let open = (): void => {};
  const grpcFrom = new Promise<void>((resolve) => (open = resolve));
  const handlers = { unary: { '/e.E/Unary': (request: Uint8Array) => request } };
  const server = await createHttp2Listener().listen(handlers, { address: '127.0.0.1:0', grpcFrom });
  const channel = createHttp2Transport().open(server.address);
  onTestFinished(async () => {
    channel.close();
    await server.close();
  });
  const answered = new Promise((resolve) => {
    channel.unary('/e.E/Unary', Buffer.from('late'), options(), (_status, answer) => resolve(answer));
  });
  const impatient = connect(Number(server.address.split(':')[1]), '127.0.0.1');
  impatient.end('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
  // The server closes its side too.
  await once(impatient.resume(), 'close');
  open();
  expect(Buffer.from((await answered) as Uint8Array).toString()).toBe('late');
});

describe('untyped programs get clear errors', () => {
  const untyped = <Value>(value: unknown): Value => value as Value;

  test.each([
    ['text', () => 'abc', 'the handler of /e.E/M must return a Uint8Array, got abc'],
    ['nothing, later', () => Promise.resolve(), 'the handler of /e.E/M must return a Uint8Array, got undefined'],
  ])('a handler that returns %s', async (_what, handler, message) => {
    const server = await createHttp2Listener().listen(untyped<Handlers>({ unary: { '/e.E/M': handler } }), {
      address: '127.0.0.1:0',
    });
    const channel = createHttp2Transport().open(server.address);
    const status = await new Promise((resolve) => {
      channel.unary('/e.E/M', Buffer.alloc(0), options(), resolve);
    });
    expect(status).toMatchObject({ code: StatusCode.UNKNOWN, message });
    channel.close();
    await server.close();
  });

  test('a streaming handler that returns nothing ends its call', async () => {
    const server = await createHttp2Listener().listen(untyped<Handlers>({ stream: { '/e.E/S': () => undefined } }), {
      address: '127.0.0.1:0',
    });
    const channel = createHttp2Transport().open(server.address);
    const message = await new Promise((resolve) => {
      channel.stream('/e.E/S', options(), { onMessage() {}, onEnd: (status) => resolve(status.message) });
    });
    expect(message).toBe('the handler of /e.E/S must return an object with onMessage, got undefined');
    channel.close();
    await server.close();
  });

  test.each<[unknown, unknown, string]>([
    [{}, undefined, 'options: must be an object with an address, got undefined'],
    [{}, {}, 'address: must be host:port or unix:PATH, got undefined'],
    [{}, { address: '127.0.0.1:0', maxRecieveBytes: 1 }, 'maxRecieveBytes: is not an option; use one of address, '],
    [undefined, { address: '127.0.0.1:0' }, 'handlers: must be an object with unary, stream or http, got undefined'],
    [{ unary: { '/a/b': 3 } }, { address: '127.0.0.1:0' }, 'unary /a/b: must be a function, got 3'],
  ])('listen(%j, %j)', async (handlers, serverOptions, message) => {
    const listening = createHttp2Listener().listen(untyped<Handlers>(handlers), untyped<ServerOptions>(serverOptions));
    await expect(listening).rejects.toThrow(message);
  });

  test('a call without options or callbacks', () => {
    const channel = createHttp2Transport().open('127.0.0.1:1');
    const call =
      (...rest: unknown[]) =>
      () =>
        channel.unary('/a/b', Buffer.alloc(0), ...untyped<[never, never]>(rest));
    expect(call()).toThrow('options must be an object with a deadline, got undefined');
    expect(call(options())).toThrow('done must be a function, got undefined');
    expect(() => channel.stream('/a/b', options(), untyped({}))).toThrow('handlers must be an object with onMessage');
    channel.close();
  });
});

test("a logger that throws does not keep a handler's error from the client", async () => {
  const fail = (message: string) => (): never => {
    throw new Error(message);
  };
  const server = await createHttp2Listener({ logger: { ...silentLogger, warn: fail('cannot log') } }).listen(
    { unary: { '/e.E/Unary': fail('the handler failed') } },
    { address: '127.0.0.1:0' },
  );
  const channel = createHttp2Transport().open(server.address);
  onTestFinished(async () => {
    channel.close();
    await server.close();
  });
  const failure = await new Promise((resolve) => channel.unary('/e.E/Unary', new Uint8Array(), options(), resolve));
  expect(failure).toMatchObject({ code: StatusCode.UNKNOWN });
});
