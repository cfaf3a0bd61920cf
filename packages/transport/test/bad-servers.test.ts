// @module-tag slow
import { once } from 'node:events';
import { createServer as createHttp2Server } from 'node:http2';
import type { ServerHttp2Session } from 'node:http2';
import { connect, createServer } from 'node:net';
import type { Server as NetServer, Socket } from 'node:net';
import { afterEach, beforeAll, describe, expect, test } from 'vitest';
import { pausingClock as clock } from '../../runtime/test/pausing-clock.js';
import { StatusCode, createGrpcListener, createGrpcTransport, formatAddress } from '../src/index.js';
import type { Channel, ChannelOptions, GrpcImplementation, Server, ServerOptions, Transport } from '../src/index.js';
import { OpenStream, bytes, callUnary, signalled, text, within } from './calls.js';
import type { UnaryOutcome } from './calls.js';
import { makeCertificates } from './certificates.js';
import type { Certificates } from './certificates.js';

const path = '/test.Echo/Unary';
const settingsFrame = Buffer.from([0, 0, 0, 4, 0, 0, 0, 0, 0]);
const settingsAck = Buffer.from([0, 0, 0, 4, 1, 0, 0, 0, 0]);

let certificates: Certificates;
/** The implementation of both ends. */
let implementation: GrpcImplementation = 'grpc-js';
beforeAll(async () => {
  certificates = await makeCertificates();
});

const cleanups: (() => void | Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

/** A port that misbehaves until it is healed. Healing does not affect existing sockets. */
class FaultyPort {
  readonly #net: NetServer;
  readonly #sockets = new Set<Socket>();
  accepted = 0;
  behave: (socket: Socket) => void;

  constructor(behave: (socket: Socket) => void) {
    this.behave = behave;
    this.#net = createServer((socket) => {
      this.accepted += 1;
      this.keep(socket);
      this.behave(socket);
    });
  }

  keep(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => {});
    socket.once('close', () => this.#sockets.delete(socket));
  }

  get open(): number {
    return this.#sockets.size;
  }

  async listen(): Promise<string> {
    await new Promise<void>((resolve) => this.#net.listen(0, '127.0.0.1', resolve));
    cleanups.push(() => {
      for (const socket of this.#sockets) socket.destroy();
      this.#net.close();
    });
    const bound = this.#net.address();
    return bound !== null && typeof bound === 'object' ? formatAddress(bound.address, bound.port) : '';
  }

  /** From now on connections go through to the server. */
  healTo(server: Server): void {
    this.behave = (socket) => forward(this, socket, server, true);
  }
}

function forward(port: FaultyPort, socket: Socket, server: Server, replies: boolean): void {
  const onward = connect(Number(server.address.split(':')[1]), '127.0.0.1');
  port.keep(onward);
  socket.pipe(onward);
  if (replies) onward.pipe(socket);
  onward.once('close', () => socket.destroy());
  socket.once('close', () => onward.destroy());
}

async function echoServer(options: Partial<ServerOptions> = {}): Promise<Server> {
  const server = await createGrpcListener({ clock, implementation }).listen(
    {
      unary: { [path]: (request) => request, '/test.Echo/Never': () => new Promise(() => {}) },
      stream: { '/test.Echo/Bidi': (stream) => ({ onMessage: (message) => void stream.send(message) }) },
    },
    { address: '127.0.0.1:0', ...options },
  );
  cleanups.push(() => server.close());
  return server;
}

function open(
  address: string,
  options: ChannelOptions = {},
  transport: Transport = createGrpcTransport({ clock, implementation }),
): Channel {
  const channel = transport.open(address, options);
  cleanups.push(() => channel.close());
  return channel;
}

async function callTimed(channel: Channel, ms: number): Promise<UnaryOutcome & { readonly tookMs: number }> {
  const begun = clock.monotonic();
  const outcome = await callUnary(channel, path, bytes('x'), within(clock, ms));
  return { ...outcome, tookMs: clock.monotonic() - begun };
}

describe.each<GrpcImplementation>(['grpc-js', 'http2'])('%s', (name) => {
  beforeAll(() => {
    implementation = name;
  });

  describe('a server that misbehaves', () => {
    const noise = Buffer.from('\x00\xff\x13garbage, and more of it: '.repeat(40), 'latin1');
    const tooLong = Buffer.concat([settingsFrame, Buffer.from([0xff, 0xff, 0xff, 0, 0, 0, 0, 0, 1]), Buffer.alloc(64)]);
    const { UNAVAILABLE, DEADLINE_EXCEEDED } = StatusCode;

    test.each<[string, number[], boolean, (socket: Socket) => void]>([
      ['accepts and never speaks', [DEADLINE_EXCEEDED], true, () => {}],
      [
        'sends half of its settings and stops',
        [DEADLINE_EXCEEDED],
        true,
        (s) => void s.write(settingsFrame.subarray(0, 5)),
      ],
      ['sends settings and then nothing', [DEADLINE_EXCEEDED], false, (s) => void s.write(settingsFrame)],
      ['sends garbage', [UNAVAILABLE], true, (s) => void s.write(noise)],
      [
        'sends garbage after its settings',
        [UNAVAILABLE],
        false,
        (s) => void s.write(Buffer.concat([settingsFrame, noise])),
      ],
      ['responds in HTTP/1.1', [UNAVAILABLE], true, (s) => void s.end('HTTP/1.1 400 Bad Request\r\n\r\n')],
      ['sends a frame longer than allowed', [UNAVAILABLE], false, (s) => void s.write(tooLong)],
      ['closes at once', [UNAVAILABLE], true, (s) => void s.end()],
      ['resets at once', [UNAVAILABLE], true, (s) => void s.resetAndDestroy()],
      [
        'resets when the request comes',
        [UNAVAILABLE],
        false,
        (s) => {
          s.write(Buffer.concat([settingsFrame, settingsAck]));
          s.on('data', (data: Buffer) => {
            // The request's headers carry the path as text somewhere after the preface and settings.
            if (data.includes('Echo') || data.byteLength > 60) s.resetAndDestroy();
          });
        },
      ],
    ])(
      '%s: a typed failure in time, and the next call after healing succeeds',
      async (_name, codes, unsent, behave) => {
        const port = new FaultyPort(behave);
        const channel = open(await port.listen());
        // A call that should fail without its deadline gets enough time to do so on a busy machine.
        const first = await callTimed(channel, codes.includes(DEADLINE_EXCEEDED) ? 250 : 2000);
        expect(codes).toContain(first.failure?.code);
        if (unsent) expect(first.failure?.unsent).toBe(true);
        // This is well below any of the connection's own timeouts.
        expect(first.tookMs).toBeLessThan(2500);
        port.healTo(await echoServer());
        const second = await callTimed(channel, 5000);
        expect(second.failure).toBeUndefined();
        expect(text(second.response)).toBe('x');
      },
    );

    test('replies are swallowed: DEADLINE_EXCEEDED, and the next call takes a new connection', async () => {
      const server = await echoServer();
      const port = new FaultyPort((socket) => forward(port, socket, server, true));
      const channel = open(await port.listen());
      expect((await callTimed(channel, 5000)).failure).toBeUndefined();
      const swallowed = new FaultyPort((socket) => {
        socket.write(settingsFrame);
      });
      const silent = open(await swallowed.listen());
      expect((await callTimed(silent, 150)).failure?.code).toBe(DEADLINE_EXCEEDED);
      swallowed.healTo(server);
      expect((await callTimed(silent, 5000)).failure).toBeUndefined();
      expect(swallowed.accepted).toBe(2);
    });

    test('a slow handler is not treated as a black hole while data arrives from the peer', async () => {
      const server = await echoServer();
      const port = new FaultyPort((socket) => forward(port, socket, server, true));
      const channel = open(await port.listen());
      const chatter = new OpenStream(channel, '/test.Echo/Bidi', { deadline: Infinity });
      const slow = callUnary(channel, '/test.Echo/Never', bytes('x'), within(clock, 1000));
      chatter.stream.send(bytes('hello'));
      await chatter.until(1);
      expect((await slow).failure?.code).toBe(DEADLINE_EXCEEDED);
      expect((await callTimed(channel, 5000)).failure).toBeUndefined();
      expect(port.accepted).toBe(1);
    });

    test('an attempt that exceeds connectTimeoutMs fails, and reports its phase', async () => {
      const port = new FaultyPort(() => {});
      const channel = open(await port.listen(), { connectTimeoutMs: 400 });
      const { failure, tookMs } = await callTimed(channel, 5000);
      expect(failure).toMatchObject({ code: UNAVAILABLE, unsent: true });
      expect(failure?.message).toContain('no connection within 400 ms (waiting for HTTP/2 settings)');
      expect(tookMs).toBeLessThan(3000);
    });

    test('after GOAWAY, a call in flight finishes on the old connection, and the next call uses a new one', async () => {
      const sessions: ServerHttp2Session[] = [];
      const goingAway = signalled();
      const mayAnswer = signalled();
      const server = createHttp2Server();
      server.on('session', (session) => sessions.push(session));
      server.on('stream', (stream) => {
        const reply = () => {
          stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
          stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
          stream.end(Buffer.from([0, 0, 0, 0, 2, 0x6f, 0x6b]));
        };
        stream.resume();
        if (sessions.length > 1) {
          reply();
          return;
        }
        stream.session?.goaway();
        goingAway.resolve();
        void mayAnswer.promise.then(reply);
      });
      await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
      cleanups.push(() => {
        for (const session of sessions) session.destroy();
        server.close();
      });
      const bound = server.address();
      const channel = open(`127.0.0.1:${bound !== null && typeof bound === 'object' ? bound.port : 0}`);
      const first = callTimed(channel, 2000);
      await goingAway.promise;
      while (channel.state === 'ready') await clock.sleep(1);
      const second = await callTimed(channel, 2000);
      expect(text(second.response)).toBe('ok');
      expect(sessions.length).toBe(2);
      mayAnswer.resolve();
      expect(text((await first).response)).toBe('ok');
    });

    test('a break in the middle of a stream ends it with UNAVAILABLE', async () => {
      const server = await echoServer();
      const port = new FaultyPort((socket) => forward(port, socket, server, true));
      const channel = open(await port.listen());
      const call = new OpenStream(channel, '/test.Echo/Bidi', { deadline: Infinity });
      call.stream.send(bytes('x'));
      await call.until(1);
      await server.close();
      const status = await call.status;
      expect(status.code).toBe(UNAVAILABLE);
      expect(status.unsent).toBeUndefined();
    });
  });

  describe('TLS mismatches', { tags: name === 'http2' ? ['quick'] : [] }, () => {
    const { UNAVAILABLE } = StatusCode;

    test.each<[string, RegExp, (c: Certificates) => Partial<ServerOptions>, (c: Certificates) => ChannelOptions]>([
      [
        'TLS client, plain server',
        /^this port may speak plain text, not TLS: /,
        () => ({}),
        (c) => ({ tls: { ca: c.ca } }),
      ],
      [
        'plain client, TLS server',
        /^this port may speak TLS, not plain text: /,
        (c) => ({ tls: c.server }),
        () => ({}),
      ],
      [
        'wrong authority',
        /^the server.s certificate is not trusted: tls\.ca .*: TLS: /,
        (c) => ({ tls: c.server }),
        (c) => ({ tls: { ca: c.client.cert } }),
      ],
      [
        'wrong name',
        /^the server.s certificate is not valid for this host name: .*tls\.serverName: TLS: /,
        (c) => ({ tls: c.server }),
        (c) => ({ tls: { ca: c.ca, serverName: 'other.example' } }),
      ],
      [
        'no client certificate',
        /^the server requires a client certificate: set tls\.cert and tls\.key: .*alert/,
        (c) => ({ tls: { ...c.server, clientCa: c.ca } }),
        (c) => ({ tls: { ca: c.ca } }),
      ],
      [
        'a client certificate of a stranger',
        /^closed right after the TLS handshake: the server may have rejected the client certificate: /,
        (c) => ({ tls: { ...c.server, clientCa: c.client.cert } }),
        (c) => ({ tls: { ca: c.ca, cert: c.server.cert, key: c.server.key } }),
      ],
    ])('%s: UNAVAILABLE in time, with the reason', async (_name, reason, serverOptions, channelOptions) => {
      const server = await echoServer(serverOptions(certificates));
      const channel = open(server.address, channelOptions(certificates));
      const { failure, tookMs } = await callTimed(channel, 5000);
      expect(failure?.code).toBe(UNAVAILABLE);
      expect(failure?.message).toMatch(reason);
      expect(tookMs).toBeLessThan(5000);
    });

    test('a TLS alert in response to plain text is reported as such', async () => {
      const alert = Buffer.from([0x15, 3, 1, 0, 2, 2, 70]);
      const port = new FaultyPort((socket) => void socket.once('data', () => socket.end(alert)));
      const { failure } = await callTimed(open(await port.listen()), 5000);
      expect(failure?.message).toMatch(/^this port may speak TLS, not plain text: /);
    });

    test('the reason for a rejected certificate is reported', async () => {
      const server = await echoServer({ tls: certificates.server });
      const wrongName = open(server.address, { tls: { ca: certificates.ca, serverName: 'other.example' } });
      expect((await callTimed(wrongName, 5000)).failure?.message).toMatch(/TLS: .*other\.example/);
    });

    test('mutual TLS lets a client with a certificate in, by name and by address', async () => {
      const server = await echoServer({ tls: { ...certificates.server, clientCa: certificates.ca } });
      const tls = { ca: certificates.ca, ...certificates.client };
      for (const options of [{ tls }, { tls: { ...tls, serverName: 'localhost' } }]) {
        expect(text((await callTimed(open(server.address, options), 2000)).response)).toBe('x');
      }
    });

    test('client and server reject a value that is not PEM, and the error names the option', async () => {
      const { ca, server } = certificates;
      const der = Buffer.from(ca.replace(/-----.*?-----|\s/g, ''), 'base64');
      const encodings = [der, der.toString('base64'), Buffer.from(`\ufeff${ca}`, 'utf16le'), '', 'no pem'];
      for (const encoded of encodings) {
        for (const field of ['ca', 'cert', 'key']) {
          const tls = { [field]: encoded };
          expect(() => open('127.0.0.1:1', { tls })).toThrow(`tls.${field}: must be PEM text`);
        }
        await expect(echoServer({ tls: { ...server, clientCa: encoded } })).rejects.toThrow(
          'tls.clientCa: must be PEM text',
        );
        await expect(echoServer({ tls: { ...server, cert: encoded } })).rejects.toThrow('tls.cert: must be PEM text');
      }
      const broken = ca.replace('MII', 'XXX');
      expect(() => open('127.0.0.1:1', { tls: { ca: broken } })).toThrow(/^tls: /);
    });
  });

  describe('names and addresses', () => {
    test.each(['', 'host', 'host:99999', 'a b:1', 'http://x:1', ':20160'])('%j is not an address', async (address) => {
      const { failure } = await callTimed(open(address), 200);
      expect(failure).toMatchObject({ code: StatusCode.UNAVAILABLE, unsent: true });
      expect(failure?.message).toContain('host:port');
    });

    test('a wildcard address is reported as such', async () => {
      // The local port of an open connection belongs to this test, and nothing listens on it.
      const address = await new FaultyPort(() => {}).listen();
      const holder = connect(Number(address.split(':')[1]), '127.0.0.1').on('error', () => {});
      cleanups.push(() => void holder.destroy());
      await once(holder, 'connect');
      const { failure } = await callTimed(open(`0.0.0.0:${holder.localPort}`), 2000);
      expect(failure?.message).toMatch(/ECONNREFUSED.*configure the server to advertise/);
    });

    test('a name that does not resolve', async () => {
      const lookup = (_host: string, done: (error: Error | null, found: string[]) => void) =>
        queueMicrotask(() => done(new Error('ENOTFOUND'), []));
      const { failure } = await callTimed(
        open('nowhere.invalid:1', {}, createGrpcTransport({ clock, implementation, lookup })),
        500,
      );
      expect(failure).toMatchObject({ code: StatusCode.UNAVAILABLE, unsent: true });
      expect(failure?.message).toContain('name resolution of nowhere.invalid failed: ENOTFOUND');
    });

    test('closing a channel cancels its lookup, which would keep the process alive', async () => {
      const signals: (AbortSignal | undefined)[] = [];
      const transport = createGrpcTransport({
        clock,
        implementation,
        lookup: (_host, _done, signal) => signals.push(signal),
      });
      const channel = open('silent.invalid:1', { connectTimeoutMs: 600_000 }, transport);
      await callTimed(channel, 50);
      expect(signals.map((signal) => signal?.aborted)).toEqual([false]);
      channel.close();
      expect(signals.map((signal) => signal?.aborted)).toEqual([true]);
    });

    test('name resolution that hangs is bounded by the deadline, and a later lookup recovers', async () => {
      const server = await echoServer();
      let silent = true;
      const lookup = (_host: string, done: (error: Error | null, found: string[]) => void) => {
        if (!silent) queueMicrotask(() => done(null, ['127.0.0.1']));
      };
      const address = `store:${server.address.split(':')[1]}`;
      const channel = open(address, {}, createGrpcTransport({ clock, implementation, lookup }));
      const { failure } = await callTimed(channel, 120);
      expect(failure).toMatchObject({ code: StatusCode.DEADLINE_EXCEEDED, unsent: true });
      silent = false;
      expect((await callTimed(channel, 5000)).failure).toBeUndefined();
    });

    test('the addresses of a name are tried until one connects', async () => {
      const server = await echoServer();
      const lookup = (_host: string, done: (error: Error | null, found: string[]) => void) =>
        queueMicrotask(() => done(null, ['127.0.0.2', '127.0.0.1']));
      const port = server.address.split(':')[1];
      const channel = open(`store:${port}`, {}, createGrpcTransport({ clock, implementation, lookup }));
      expect((await callTimed(channel, 1000)).failure).toBeUndefined();
    });
  });

  describe('resources', () => {
    test('closing releases every socket, including those of stuck attempts', async () => {
      // Reading is what lets a server see the other side close.
      const port = new FaultyPort((socket) => void socket.resume());
      const channel = open(await port.listen());
      const calls = [callTimed(channel, 2000), callTimed(channel, 2000)];
      while (port.accepted < 3) await clock.sleep(5);
      channel.close();
      for (const { failure } of await Promise.all(calls)) expect(failure?.code).toBe(StatusCode.UNAVAILABLE);
      while (port.open > 0) await clock.sleep(1);
      expect(port.accepted).toBeLessThanOrEqual(4);
    });

    test('every channel has a separate connection', async () => {
      const server = await echoServer();
      const port = new FaultyPort((socket) => forward(port, socket, server, true));
      const address = await port.listen();
      const transport = createGrpcTransport({ clock, implementation });
      const channels = [open(address, {}, transport), open(address, {}, transport), open(address)];
      await Promise.all(channels.map((channel) => callTimed(channel, 2000)));
      expect(port.accepted).toBe(3);
    });
  });
});
