import { connect, constants, createServer } from 'node:http2';
import type { Http2Server, IncomingHttpHeaders, ServerHttp2Session, ServerHttp2Stream, Settings } from 'node:http2';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { deflateSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { pausingClock as clock } from '../../runtime/test/pausing-clock.js';
import { StatusCode, createHttp2Listener, createHttp2Transport } from '../src/index.js';
import type { Channel, ChannelOptions, Handlers, Metadata, Status } from '../src/index.js';

/** A server on Node's own HTTP/2, as the peer of our client. */
interface NodeServer {
  readonly server: Http2Server;
  readonly channel: Channel;
}

async function nodeServer(
  settings: Settings,
  onStream: (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void,
  options?: ChannelOptions,
): Promise<NodeServer> {
  const sessions: ServerHttp2Session[] = [];
  const server = createServer({ settings });
  server.on('session', (session) => void sessions.push(session.on('error', () => {})));
  server.on('stream', (stream, headers) => {
    stream.on('error', () => {});
    onStream(stream, headers);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const channel = createHttp2Transport({ clock }).open(`127.0.0.1:${(server.address() as AddressInfo).port}`, options);
  onTestFinished(() => {
    channel.close();
    for (const session of sessions) session.destroy();
    server.close();
  });
  return { server, channel };
}

/** Echoes the request, and ends with OK. */
function echo(stream: ServerHttp2Stream): void {
  stream.respond({ ':status': 200, 'content-type': 'application/grpc' }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
  stream.pipe(stream);
}

const soon = () => ({ deadline: clock.monotonic() + 20_000 });

const say = (channel: Channel, text: string, metadata?: Metadata): Promise<string> =>
  new Promise((resolve) => {
    channel.unary('/e.E/Say', Buffer.from(text), { ...soon(), metadata }, (failure, answer) =>
      resolve(failure?.message ?? Buffer.from(answer ?? []).toString()),
    );
  });

test('a call waits for a server that allows no streams yet, and begins as soon as it does', async () => {
  const { server, channel } = await nodeServer({ maxConcurrentStreams: 0 }, echo);
  const answer = say(channel, 'hello');
  const [session] = (await once(server, 'session')) as [ServerHttp2Session];
  await once(session, 'localSettings');
  session.settings({ maxConcurrentStreams: 1 });
  expect(await answer).toBe('hello');
});

test('a call that the server never accepts reports why', async () => {
  const { channel } = await nodeServer({ maxConcurrentStreams: 1 }, (stream) => {
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' });
    stream.write(Buffer.alloc(5));
  });
  await new Promise<void>((resolve) => {
    channel.stream('/e.E/Watch', { deadline: Infinity }, { onMessage: () => resolve(), onEnd() {} });
  });
  const failure = await new Promise<Status | undefined>((resolve) => {
    channel.unary('/e.E/Say', Buffer.alloc(0), { deadline: clock.monotonic() + 500 }, resolve);
  });
  expect(failure).toEqual({
    code: StatusCode.DEADLINE_EXCEEDED,
    message: "the deadline passed while the call waited for the server's limit of concurrent streams (open: 1)",
    unsent: true,
  });
});

test('a server that is only slow keeps its connection', async () => {
  let sessions = 0;
  const { server, channel } = await nodeServer({}, () => {}, { keepaliveTimeoutMs: 60_000 });
  server.on('session', () => (sessions += 1));
  for (let i = 0; i < 3; i++) {
    const deadline = clock.monotonic() + 50;
    const code = await new Promise((resolve) => {
      channel.unary('/e.E/Never', Buffer.alloc(0), { deadline }, (failure) => resolve(failure?.code));
    });
    expect(code).toBe(StatusCode.DEADLINE_EXCEEDED);
    while (channel.state !== 'ready') await clock.sleep(1);
  }
  expect(sessions).toBe(1);
});

test('a stream that the server has not processed is retried with its messages', async () => {
  let streams = 0;
  const { channel } = await nodeServer({}, (stream) => {
    streams += 1;
    if (streams === 1) stream.close(constants.NGHTTP2_REFUSED_STREAM);
    else echo(stream);
  });
  const heard: string[] = [];
  const status = await new Promise<Status>((resolve) => {
    const stream = channel.stream('/e.E/Chat', soon(), {
      onMessage: (message) => void heard.push(Buffer.from(message).toString()),
      onEnd: resolve,
    });
    for (const word of ['one', 'two']) stream.send(Buffer.from(word));
    stream.end();
  });
  expect(status).toEqual({ code: StatusCode.OK, message: '' });
  expect([streams, heard]).toEqual([2, ['one', 'two']]);
});

test('the retry buffer is bounded, even for very short messages', async () => {
  let streams = 0;
  const { channel } = await nodeServer({}, (stream) => {
    streams += 1;
    stream.resume().on('end', () => stream.close(constants.NGHTTP2_REFUSED_STREAM));
  });
  const status = await new Promise<Status>((resolve) => {
    const stream = channel.stream('/e.E/Chat', soon(), { onMessage() {}, onEnd: resolve });
    for (let i = 0; i < 2000; i++) stream.send(Buffer.alloc(0));
    stream.end();
  });
  expect([streams, status]).toMatchObject([1, { code: StatusCode.UNAVAILABLE, unsent: true }]);
});

test.each<[string, boolean, string]>([
  ['and the messages follow it', true, 'hello'],
  ['and a separate frame ends the stream', false, 'gone'],
])('a server sends the status in its response headers, %s', async (_what, hasBody, heard) => {
  const { channel } = await nodeServer({}, (stream) => {
    const status = { 'grpc-status': hasBody ? '0' : '5', 'grpc-message': 'gone' };
    stream.respond({ ':status': 200, 'content-type': 'application/grpc', ...status });
    if (hasBody) stream.pipe(stream);
    else stream.end();
  });
  expect(await say(channel, 'hello')).toBe(heard);
});

async function serve(handlers: Handlers): Promise<string> {
  const server = await createHttp2Listener({ clock }).listen(handlers, { address: '127.0.0.1:0' });
  onTestFinished(() => server.close());
  return server.address;
}

test.each<[string, Handlers]>([
  ['a response', { unary: { '/e.E/Say': () => Buffer.alloc(100) } }],
  [
    'a stream that goes on',
    {
      stream: {
        '/e.E/Say': (stream) => {
          stream.send(Buffer.alloc(100));
          return { onMessage() {} };
        },
      },
    },
  ],
])('%s is reset at its deadline if the client grants no flow-control window', async (_what, handlers) => {
  const address = await serve(handlers);
  const session = connect(`http://${address}`, { settings: { initialWindowSize: 0 } });
  onTestFinished(() => session.destroy());
  const stream = session.request({
    ':method': 'POST',
    ':path': '/e.E/Say',
    'content-type': 'application/grpc',
    'grpc-timeout': '500m',
  });
  stream.on('error', () => {});
  stream.end(Buffer.alloc(5));
  await once(stream, 'close');
  expect(stream.rstCode).toBe(constants.NGHTTP2_CANCEL);
});

test('each call gets a separate status object', async () => {
  const details = Buffer.from('details');
  const address = await serve({
    stream: {
      '/e.E/Say': (stream) => {
        stream.end({ code: StatusCode.ABORTED, message: 'no', metadata: [['x-details-bin', details]] });
        return { onMessage() {} };
      },
    },
  });
  const channel = createHttp2Transport({ clock }).open(address);
  onTestFinished(() => channel.close());
  // From the third call on, the encoded trailers are byte-identical to those of the previous call.
  for (let i = 0; i < 5; i++) {
    const status = await new Promise<Status>((resolve) => {
      channel.stream('/e.E/Say', soon(), { onMessage() {}, onEnd: resolve });
    });
    const bytes = new Map(status.metadata).get('x-details-bin') as Uint8Array;
    expect(Buffer.from(bytes).toString()).toBe('details');
    bytes.fill(0);
  }
});

test('spaces around a metadata value are not sent', async () => {
  const seen: unknown[] = [];
  const { channel } = await nodeServer({}, (stream, headers) => {
    seen.push(headers['x-name']);
    echo(stream);
  });
  await say(channel, '', [['x-name', ' a b ']]);
  expect(seen).toEqual(['a b']);
});

test.each(['connection', 'Transfer-Encoding', 'te'])('metadata cannot be named %s', async (name) => {
  const channel = createHttp2Transport({ clock }).open(await serve({ unary: { '/e.E/Say': (request) => request } }));
  onTestFinished(() => channel.close());
  const failure = await new Promise<Status | undefined>((resolve) => {
    channel.unary('/e.E/Say', Buffer.alloc(0), { ...soon(), metadata: [[name, 'x']] }, resolve);
  });
  expect(failure).toMatchObject({ code: StatusCode.INVALID_ARGUMENT, unsent: true });
});

// Go's servers accept this, and a signed token lists all of its user's groups.
test('a call may carry a token of a million bytes', async () => {
  const lengths: number[] = [];
  const address = await serve({
    unary: {
      '/e.E/Say': (request, call) => {
        lengths.push(String(new Map(call.metadata).get('token')).length);
        return request;
      },
    },
  });
  const channel = createHttp2Transport({ clock }).open(address);
  onTestFinished(() => channel.close());
  expect(await say(channel, 'hello', [['token', 'a'.repeat(1_000_000)]])).toBe('hello');
  expect(lengths).toEqual([1_000_000]);
});

/** One message with the compressed flag. */
function compressedMessage(body: Buffer): Buffer {
  const prefix = Buffer.of(1, 0, 0, 0, 0);
  prefix.writeUInt32BE(body.length, 1);
  return Buffer.concat([prefix, body]);
}

test.each([
  ['is read', deflateSync('a'.repeat(1000)), /^a{1000}$/],
  ['is limited by its decompressed size', deflateSync('a'.repeat(1001)), /after decompression larger than max 1000/],
  ['that is malformed fails its call', Buffer.from('not zlib'), /cannot decompress/],
])('a deflate response %s', async (_, body, expected) => {
  let accepted: unknown;
  const respond = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void => {
    accepted = headers['grpc-accept-encoding'];
    const head = { ':status': 200, 'content-type': 'application/grpc', 'grpc-encoding': 'deflate' };
    stream.respond(head, { waitForTrailers: true });
    stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
    stream.resume().end(compressedMessage(body));
  };
  const { channel } = await nodeServer({}, respond, { maxReceiveBytes: 1000 });
  expect(await say(channel, '')).toMatch(expected);
  expect(accepted).toBe('identity,deflate,gzip');
});

test('the server reads deflate requests, and lists its encodings when it rejects another', async () => {
  const handlers: Handlers = { unary: { '/e.E/Say': (request) => request } };
  const server = await createHttp2Listener({ clock }).listen(handlers, { address: '127.0.0.1:0' });
  const session = connect(`http://${server.address}`);
  onTestFinished(async () => {
    session.destroy();
    await server.close();
  });
  const send = (encoding: string) => {
    const head = { ':method': 'POST', ':path': '/e.E/Say', 'content-type': 'application/grpc' };
    return session.request({ ...head, 'grpc-encoding': encoding }).end(compressedMessage(deflateSync('hello')));
  };
  const [message] = (await once(send('deflate'), 'data')) as [Buffer];
  expect(message.subarray(5).toString()).toBe('hello');
  const [headers] = (await once(send('snappy'), 'response')) as [IncomingHttpHeaders];
  expect(headers).toMatchObject({ 'grpc-status': '12', 'grpc-accept-encoding': 'identity,deflate,gzip' });
});

test('the authority option sets :authority, and a malformed one is rejected', async () => {
  let authority: unknown;
  const note = (stream: ServerHttp2Stream, headers: IncomingHttpHeaders): void => {
    authority = headers[':authority'];
    echo(stream);
  };
  const { channel } = await nodeServer({}, note, { authority: 'tikv.example' });
  expect(await say(channel, 'hello')).toBe('hello');
  expect(authority).toBe('tikv.example');
  for (const malformed of ['', 'a b', 'a\r\nb', 'http://a:1', 'user@a:1', 'a:70000', '::1']) {
    expect(() => createHttp2Transport({ clock }).open('127.0.0.1:1', { authority: malformed })).toThrow(
      /^authority: must be/,
    );
  }
});
