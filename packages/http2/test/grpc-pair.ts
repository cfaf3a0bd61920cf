import { SimulatedClock, silentLogger } from '@tikv-client/runtime';
import type { Clock, Random } from '@tikv-client/runtime';
import { DeadlineWheel } from '@tikv-client/runtime';
import { StreamCall, UnaryCall } from '../src/client/client-call.js';
import type { CallHost } from '../src/client/client-call.js';
import { ClientSession } from '../src/client/client-session.js';
import type { RpcOptions } from '../src/client/channel.js';
import { StatusCode, StatusError } from '../src/index.js';
import type { Handlers, Status } from '../src/index.js';
import type { ServerCall } from '../src/server/http2/server-call.js';
import { ServerSession } from '../src/server/http2/server-session.js';
import { resolveServerOptions } from '../src/server/resolve-server-options.js';

const mebibyte = 1024 * 1024;

const echo: Handlers = {
  unary: {
    '/e.E/Unary': (request) => request,
    '/e.E/Fail': () => {
      throw new StatusError(StatusCode.NOT_FOUND, 'nö', [['x-why', 'because']]);
    },
  },
  stream: {
    '/e.E/Bidi': (stream) => ({
      onMessage: (message) => void stream.send(message),
      onHalfClose: () => stream.end(),
    }),
  },
};

/** A gRPC client and server in one process, without sockets. The test delivers the bytes. */
export class GrpcPair implements CallHost {
  readonly session: ClientSession;
  readonly server: ServerSession;
  readonly #clock: Clock = new SimulatedClock();
  readonly #deadlines: DeadlineWheel<ServerCall>;
  /** Calls that have not ended. */
  open = 0;
  /** The number of calls that were returned for a transparent retry. */
  returned = 0;

  constructor(compression?: 'gzip') {
    const clock = this.#clock;
    const limits = { maxReceiveBytes: mebibyte, windowBytes: mebibyte };
    const nothing = () => {};
    this.session = new ClientSession({ authority: 'e:1', isSecure: false, compression, ...limits }, clock, {
      onOutput: nothing,
      onReady: nothing,
      onGoaway() {},
      onGoing: nothing,
      onError: nothing,
    });
    const methods = {
      unary: new Map(Object.entries(echo.unary ?? {})),
      stream: new Map(Object.entries(echo.stream ?? {})),
      http: undefined,
    };
    const client = { peer: 'test', clientName: undefined, isSecure: false };
    const options = resolveServerOptions({ address: 'e:1', ...limits });
    this.#deadlines = new DeadlineWheel({ clock, onExpired: (call: ServerCall) => call.onExpired() });
    const deps = { clock, logger: silentLogger };
    this.server = new ServerSession(methods, client, options, deps, this.#deadlines, {
      admit: () => true,
      onOutput: nothing,
      onPingOwed: nothing,
      onReady: nothing,
      onError: nothing,
      onCallOver: nothing,
    });
  }

  now(): number {
    return this.#clock.monotonic();
  }

  bytesReceived(): number {
    return this.session.connection.bytesReceived;
  }

  suspect(): void {}

  retry(call: { end(status?: Status): void }): void {
    this.returned += 1;
    call.end({ code: StatusCode.UNAVAILABLE, message: 'given back' });
  }

  unary(
    path: string,
    request: Buffer,
    done: (failure: Status | undefined, response: Uint8Array | undefined) => void,
  ): void {
    this.open += 1;
    new UnaryCall(path, request, this.#options(), () => (this.open -= 1), done).run(this);
  }

  stream(
    path: string,
    messages: readonly Buffer[],
    onMessage: (message: Uint8Array) => void,
    onEnd: (status: Status) => void,
  ): void {
    this.open += 1;
    const call = new StreamCall(path, this.#options(), () => (this.open -= 1), { onMessage, onEnd });
    call.run(this);
    for (const message of messages) call.send(message);
    call.end();
  }

  /** Delivers both sides' output in random pieces, optionally corrupted. Returns the number of bytes. */
  exchange(
    random: Random,
    spoilRequests?: (bytes: Buffer) => Buffer,
    spoilAnswers?: (bytes: Buffer) => Buffer,
  ): number {
    return (
      carry(this.session, this.server, random, this.now(), spoilRequests) +
      carry(this.server, this.session, random, this.now(), spoilAnswers)
    );
  }

  close(): void {
    this.session.close('the end');
    this.server.connection.abandon('the end');
    this.#deadlines.close();
  }

  #options(): RpcOptions {
    return { deadline: this.now() + 5000, metadata: [['x-blob-bin', Buffer.from([0, 255])]] };
  }
}

type Side = ClientSession | ServerSession;

function carry(from: Side, to: Side, random: Random, now: number, spoil?: (bytes: Buffer) => Buffer): number {
  const { sender } = from.connection;
  const said = Buffer.concat(sender.take());
  sender.reuse();
  sender.taken(false);
  const bytes = spoil?.(said) ?? said;
  for (let at = 0; at < bytes.length;) {
    const end = Math.min(bytes.length, at + 1 + random.below(random.below(2) === 0 ? 40 : 65_536));
    to.connection.receive(Buffer.from(bytes.subarray(at, end)), now);
    at = end;
  }
  return bytes.length;
}

/** Changes a byte, flips a bit, or drops or duplicates a piece. */
function spoilOnce(bytes: Buffer, random: Random): Buffer {
  const at = random.below(bytes.length);
  const end = Math.min(bytes.length, at + 1 + random.below(40));
  switch (random.below(8)) {
    case 0:
      return Buffer.concat([bytes.subarray(0, at), bytes.subarray(end)]);
    case 1:
      return Buffer.concat([bytes.subarray(0, end), bytes.subarray(at)]);
    case 2:
    case 3:
    case 4:
      bytes[at] = random.below(256);
      return bytes;
    default:
      bytes[at] = (bytes[at] ?? 0) ^ (1 << random.below(8));
      return bytes;
  }
}

/**
 * Runs one conversation in which the input of `to` is corrupted. Throws if a call never ends or anything else throws.
 * Returns the number of inputs that were corrupted while `to` was still reading, because it usually closes the
 * connection soon after the first.
 */
export function spoiledConversation(random: Random, to: 'client' | 'server'): number {
  const pair = new GrpcPair(random.below(4) === 0 ? 'gzip' : undefined);
  let inputs = 0;
  const ofClient = to === 'server';
  const listener = ofClient ? pair.server : pair.session;
  const spoil = (bytes: Buffer): Buffer => {
    if (bytes.length > 0) inputs += 1;
    let spoiled = bytes;
    for (let i = random.below(4); i >= 0 && spoiled.length > 0; i--) spoiled = spoilOnce(spoiled, random);
    return spoiled;
  };
  pair.exchange(random);
  for (let round = 0; round < 8 && !listener.connection.isGoing; round++) {
    for (let i = 0; i < 4; i++) {
      pair.unary(random.below(4) === 0 ? '/e.E/Fail' : '/e.E/Unary', Buffer.alloc(random.below(300)), () => {});
    }
    pair.stream(
      '/e.E/Bidi',
      [Buffer.alloc(random.below(5000)), Buffer.alloc(3)],
      () => {},
      () => {},
    );
    pair.exchange(random, ofClient ? spoil : undefined, ofClient ? undefined : spoil);
  }
  pair.close();
  if (pair.open !== 0) throw new Error(`${pair.open} calls have no end`);
  return inputs;
}
