import { Connection, HeaderTemplate, Stream } from '../src/core.js';
import type { ConnectionError, ConnectionOptions, HeaderBlock } from '../src/core.js';

const requestHead = new HeaderTemplate([
  [':method', 'POST'],
  [':scheme', 'http'],
  [':path', '/echo'],
]);
const responseHead = new HeaderTemplate([[':status', '200']]);
const trailers = new HeaderTemplate([['x-end', 'yes']]);
const noHead = Buffer.alloc(0);

function send(connection: Connection, stream: Stream, bytes: Buffer): void {
  if (bytes.length > 0 && !connection.sender.data(stream, noHead, bytes, false)) {
    connection.sender.queue(stream, bytes, () => {});
  }
}

/** Echoes the body in pieces of a few thousand bytes, and then sends trailers. */
class EchoStream extends Stream {
  readonly #connection: Connection;
  #held: Buffer[] = [];
  #heldBytes = 0;

  constructor(connection: Connection) {
    super();
    this.#connection = connection;
  }

  onHeaders(_block: HeaderBlock, isEnd: boolean): void {
    if (!this.hasSentEnd) this.#connection.sender.headers(this, responseHead, undefined, false);
    if (isEnd) this.#connection.sender.finish(this, { template: trailers, extra: undefined });
  }

  onData(bytes: Buffer, start: number, end: number, isEnd: boolean): void {
    this.#held.push(Buffer.from(bytes.subarray(start, end)));
    this.#heldBytes += end - start;
    if (!isEnd && this.#heldBytes < 4000) return;
    send(this.#connection, this, Buffer.concat(this.#held));
    this.#held = [];
    this.#heldBytes = 0;
    if (isEnd) this.#connection.sender.finish(this, { template: trailers, extra: undefined });
  }

  onReset(): void {}
}

/** Accepts everything and never responds. */
export class SilentStream extends Stream {
  onHeaders(_block: HeaderBlock, _isEnd: boolean): void {}
  onData(): void {}
  onReset(): void {}
}

/** Sends a body and records the response. */
export class Exchange extends Stream {
  readonly received: Buffer[] = [];
  /** `trailers`, or the reason why the stream was reset. */
  outcome: string | undefined;

  begin(connection: Connection, body: readonly Buffer[]): void {
    connection.open(this);
    connection.sender.headers(this, requestHead, [['x-id', String(this.id)]], false);
    for (const part of body) send(connection, this, part);
    connection.sender.finish(this, 'plain');
  }

  onHeaders(block: HeaderBlock, isEnd: boolean): void {
    if (isEnd) this.#end(block.get('x-end') === 'yes' ? 'trailers' : 'an end without trailers');
  }

  onData(bytes: Buffer, start: number, end: number, isEnd: boolean): void {
    this.received.push(Buffer.from(bytes.subarray(start, end)));
    if (isEnd) this.#end('an end without trailers');
  }

  onReset(code: number | undefined, reason: string): void {
    this.#end(`${code ?? 'gone'}: ${reason}`);
  }

  #end(outcome: string): void {
    if (this.outcome !== undefined) throw new Error(`a stream ended twice: ${this.outcome}, ${outcome}`);
    this.outcome = outcome;
  }
}

/** A side of a connection without a socket. */
export class RawPeer {
  readonly connection: Connection;
  error: ConnectionError | undefined;
  isReady = false;

  constructor(
    isServer: boolean,
    options: Partial<ConnectionOptions> = {},
    accept: () => Stream = () => new EchoStream(this.connection),
  ) {
    this.connection = new Connection(
      {
        isServer,
        windowBytes: 1024 * 1024,
        keptBytes: 1024 * 1024,
        maxConcurrentStreams: 1000,
        maxHeaderListBytes: 65_536,
        now: 0,
        ...options,
      },
      {
        onOutput: () => {},
        onSettings: () => {
          this.isReady = true;
        },
        accept,
        onGoaway: () => {},
        onError: (error) => {
          this.error = error;
        },
        onStreamOver: () => {},
      },
    );
  }

  /** Returns this side's pending output. */
  take(): Buffer {
    const bytes = Buffer.concat(this.connection.sender.take());
    this.connection.sender.reuse();
    this.connection.sender.taken(false);
    return bytes;
  }
}
