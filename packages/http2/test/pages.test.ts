import { AsyncLocalStorage } from 'node:async_hooks';
import { once } from 'node:events';
import { connect, constants } from 'node:http2';
import type { ClientHttp2Session, IncomingHttpHeaders, OutgoingHttpHeaders } from 'node:http2';
import { expect, onTestFinished, test } from 'vitest';
import { createHttp2Listener } from '../src/index.js';
import type { HttpHandler, HttpRequest } from '../src/index.js';

const mebibyte = 1024 * 1024;

async function serve(http: HttpHandler, maxConcurrentStreams?: number): Promise<ClientHttp2Session> {
  const server = await createHttp2Listener().listen(
    { http },
    { address: '127.0.0.1:0', maxHttpBodyBytes: 4 * mebibyte, maxConcurrentStreams },
  );
  const session = connect(`http://${server.address}`);
  onTestFinished(async () => {
    session.destroy();
    await server.close();
  });
  return session;
}

async function ask(
  session: ClientHttp2Session,
  headers: OutgoingHttpHeaders,
  body?: Buffer,
): Promise<{ readonly headers: IncomingHttpHeaders & { ':status'?: number }; readonly body: Buffer }> {
  const stream = session.request(headers, { endStream: body === undefined });
  // The server may reset a rejected request before it has been sent completely.
  stream.on('error', () => undefined);
  if (body !== undefined) stream.end(body);
  const [answered] = (await once(stream, 'response')) as [IncomingHttpHeaders & { ':status'?: number }];
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk as Buffer);
  return { headers: answered, body: Buffer.concat(chunks) };
}

test('a non-gRPC request gets the same response as over HTTP/1.1', async () => {
  const asked: HttpRequest[] = [];
  const session = await serve((request) => {
    asked.push(request);
    return { status: 201, headers: { 'Content-Type': 'text/x', Connection: 'close' }, body: request.body };
  });
  const body = Buffer.alloc(3 * mebibyte, 'abc');
  const answer = await ask(session, { ':method': 'POST', ':path': '/a?b', 'x-name': 'value' }, body);
  expect(answer.headers).toMatchObject({ ':status': 201, 'content-type': 'text/x' });
  expect(answer.headers).not.toHaveProperty('connection');
  expect(answer.body.equals(body)).toBe(true);
  const host: unknown = expect.stringMatching(/^127\.0\.0\.1:\d+$/);
  expect(asked).toMatchObject([{ method: 'POST', url: '/a?b', headers: { 'x-name': 'value', host }, isSecure: false }]);
  const head = await ask(session, { ':method': 'HEAD', ':path': '/a' });
  expect([head.headers[':status'], head.body.length]).toEqual([201, 0]);
});

test('a body that is too long gets status 413, and a handler that throws gives status 500', async () => {
  const session = await serve(() => {
    throw new Error('out of order');
  });
  const long = await ask(session, { ':method': 'PUT', ':path': '/' }, Buffer.alloc(5 * mebibyte));
  expect([long.headers[':status'], long.body.toString()]).toEqual([413, 'the body is longer than 4194304 bytes\n']);
  expect((await ask(session, { ':path': '/' })).headers[':status']).toBe(500);
});

test('a streamed response stops when its client disconnects', async () => {
  let hasEnded = (): void => undefined;
  const ended = new Promise<void>((resolve) => (hasEnded = resolve));
  const session = await serve(({ signal }) => ({
    status: 200,
    body: (async function* () {
      try {
        yield Buffer.from('first');
        await once(signal, 'abort');
      } finally {
        hasEnded();
      }
    })(),
  }));
  const stream = session.request({ ':path': '/' });
  expect(String((await once(stream, 'data'))[0])).toBe('first');
  stream.close();
  await ended;
});

test('headers that come more than once are joined as over HTTP/1.1', async () => {
  const asked: HttpRequest[] = [];
  const session = await serve((request) => {
    asked.push(request);
    return { status: 200 };
  });
  await ask(session, { ':path': '/', cookie: ['a=1', 'b=2'], 'x-name': ['one', 'two'], constructor: 'mine' });
  expect(asked[0]?.headers).toMatchObject({ cookie: 'a=1; b=2', 'x-name': 'one, two', constructor: 'mine' });
});

test('a client cannot exceed the handler limit by cancelling requests', async () => {
  const most = 3;
  let begun = 0;
  let onBegun = (): void => undefined;
  let release = (): void => undefined;
  const released = new Promise<void>((resolve) => (release = resolve));
  const session = await serve(async () => {
    begun += 1;
    onBegun();
    if (begun <= most) await released;
    return { status: 200 };
  }, most);
  for (let i = 0; i < most; i++) {
    const isAtWork = new Promise<void>((resolve) => (onBegun = resolve));
    const stream = session.request({ ':path': '/' });
    await isAtWork;
    stream.close(constants.NGHTTP2_CANCEL);
  }
  expect((await ask(session, { ':path': '/' })).headers[':status']).toBe(503);
  release();
  expect((await ask(session, { ':path': '/' })).headers[':status']).toBe(200);
});

test('a handler does not see the async context that an earlier request on its connection entered', async () => {
  const tenant = new AsyncLocalStorage<string>();
  onTestFinished(() => tenant.disable());
  const session = await serve(({ url }) => {
    const body = tenant.getStore() ?? 'none';
    tenant.enterWith(url);
    return { status: 200, body };
  });
  const responses = await Promise.all(['/a', '/b', '/c'].map((path) => ask(session, { ':path': path })));
  expect(responses.map(({ body }) => body.toString())).toEqual(['none', 'none', 'none']);
});
