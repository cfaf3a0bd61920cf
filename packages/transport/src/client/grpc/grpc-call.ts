import type { Channel as GrpcChannel, StatusObject } from '@grpc/grpc-js';
import { StatusCode } from '@tikv-client/http2';
import type { ClientStream, RpcOptions, Status, StreamHandlers, UnaryDone } from '@tikv-client/http2';
import { Inbox, highWaterBytes, statusCodeOf } from '@tikv-client/http2/building-blocks';
import type { OnOver, Runnable } from '@tikv-client/http2/building-blocks';
import type { Connection } from './connection.js';
import { Reading } from '../../protocol/reading.js';
import { fromGrpcMetadata } from '../../protocol/grpc-metadata.js';

type GrpcCall = ReturnType<GrpcChannel['createCall']>;

const noWrite = {};

/** A call with one request and one response. `onOver` is called exactly once, right before `done`. */
export class UnaryCall implements Runnable<Connection> {
  readonly #path: string;
  readonly #request: Buffer;
  readonly #options: RpcOptions;
  readonly #onOver: OnOver<Connection>;
  #done: UnaryDone | undefined;
  #call: GrpcCall | undefined;
  #response: Uint8Array | undefined;

  constructor(path: string, request: Uint8Array, options: RpcOptions, onOver: OnOver<Connection>, done: UnaryDone) {
    this.#path = path;
    this.#request = Buffer.from(request);
    this.#options = options;
    this.#onOver = onOver;
    this.#done = done;
  }

  run(connection: Connection): void {
    const bytesBefore = connection.bytesReceived();
    const call = connection.createCall(this.#path, this.#options.deadline);
    this.#call = call;
    connection.startCall(call, this.#options.metadata, {
      onReceiveMetadata: (metadata) => {
        if (this.#done !== undefined) this.#options.onMetadata?.(fromGrpcMetadata(metadata));
      },
      onReceiveMessage: (message: Buffer) => {
        if (this.#response !== undefined) {
          call.cancelWithStatus(StatusCode.INTERNAL, `${this.#path}: more than one response`);
          return;
        }
        this.#response = message;
        call.startRead();
      },
      onReceiveStatus: (status) => this.#finish(finalStatus(status, connection, bytesBefore)),
    });
    call.startRead();
    call.sendMessageWithContext(noWrite, this.#request);
    call.halfClose();
  }

  end(status: Status): void {
    if (this.#done === undefined) return;
    this.#finish(status);
    this.#call?.cancelWithStatus(StatusCode.CANCELLED, status.message);
  }

  #finish(status: Status): void {
    const done = this.#done;
    if (done === undefined) return;
    this.#done = undefined;
    this.#onOver(this);
    if (status.code !== StatusCode.OK) done(status, undefined);
    else if (this.#response === undefined)
      done({ ...status, code: StatusCode.INTERNAL, message: 'the response has no message' }, undefined);
    else done(undefined, this.#response);
  }
}

/** A streaming call of any kind. Messages that are sent before there is a connection are buffered. */
export class StreamCall implements Runnable<Connection>, ClientStream {
  readonly #path: string;
  readonly #options: RpcOptions;
  readonly #onOver: OnOver<Connection>;
  #handlers: StreamHandlers | undefined;
  #call: GrpcCall | undefined;
  /**
   * Messages that wait for a connection, or for the first message to be written. grpc-js buffers only one message until
   * the call has an HTTP/2 stream.
   */
  #held: Buffer[] = [];
  #opened = false;
  #inFlight: number[] = [];
  #firstInFlight = 0;
  #queuedBytes = 0;
  #wantsDrain = false;
  #ended = false;
  readonly #onWritten: { readonly callback: () => void };

  constructor(path: string, options: RpcOptions, onOver: OnOver<Connection>, handlers: StreamHandlers) {
    this.#path = path;
    this.#options = options;
    this.#onOver = onOver;
    this.#handlers = handlers;
    this.#onWritten = { callback: () => this.#written() };
  }

  run(connection: Connection): void {
    const bytesBefore = connection.bytesReceived();
    const call = connection.createCall(this.#path, this.#options.deadline);
    this.#call = call;
    const reading = new Reading(call);
    const inbox = new Inbox((message) => this.#handlers?.onMessage(message), reading);
    connection.startCall(call, this.#options.metadata, {
      onReceiveMetadata: (metadata) => {
        if (this.#handlers !== undefined) this.#options.onMetadata?.(fromGrpcMetadata(metadata));
      },
      onReceiveMessage: (message: Buffer) => {
        inbox.deliver(message);
        reading.next();
      },
      onReceiveStatus: (received) => {
        const status = finalStatus(received, connection, bytesBefore);
        inbox.after(() => this.#finish(status));
      },
    });
    reading.next();
    const first = this.#held.shift();
    if (first !== undefined) this.#write(call, first);
    else if (this.#ended) call.halfClose();
  }

  send(message: Uint8Array): boolean {
    if (this.#handlers === undefined || this.#ended) return true;
    this.#queuedBytes += message.byteLength;
    const call = this.#call;
    // Copy the message, because grpc-js writes later and the caller may modify it as soon as this returns.
    const copy = Buffer.from(message);
    if (call === undefined || (!this.#opened && this.#inFlight.length > 0)) this.#held.push(copy);
    else this.#write(call, copy);
    if (this.#queuedBytes < highWaterBytes) return true;
    this.#wantsDrain = true;
    return false;
  }

  end(status?: Status): void {
    if (this.#handlers === undefined) return;
    if (status !== undefined) {
      this.#finish(status);
      this.#call?.cancelWithStatus(StatusCode.CANCELLED, status.message);
      return;
    }
    if (this.#ended) return;
    this.#ended = true;
    this.#halfCloseWhenWritten();
  }

  cancel(reason = 'cancelled by the caller'): void {
    this.end({ code: StatusCode.CANCELLED, message: reason, ...(this.#call === undefined ? { unsent: true } : {}) });
  }

  #write(call: GrpcCall, message: Buffer): void {
    this.#inFlight.push(message.byteLength);
    call.sendMessageWithContext(this.#onWritten, message);
  }

  #written(): void {
    const call = this.#call;
    if (call === undefined || this.#handlers === undefined) return;
    this.#queuedBytes -= this.#inFlight[this.#firstInFlight] ?? 0;
    this.#firstInFlight += 1;
    if (this.#firstInFlight === this.#inFlight.length) {
      this.#inFlight = [];
      this.#firstInFlight = 0;
    }
    if (!this.#opened) {
      this.#opened = true;
      const held = this.#held;
      this.#held = [];
      for (const message of held) this.#write(call, message);
    }
    this.#halfCloseWhenWritten();
    if (this.#wantsDrain && this.#queuedBytes < highWaterBytes / 2) {
      this.#wantsDrain = false;
      this.#handlers.onDrain?.();
    }
  }

  /**
   * Half-closes only after all messages are written, because grpc-js lets a half-close overtake messages that its
   * filters still hold.
   */
  #halfCloseWhenWritten(): void {
    if (this.#ended && this.#inFlight.length === 0 && this.#held.length === 0) this.#call?.halfClose();
  }

  #finish(status: Status): void {
    const handlers = this.#handlers;
    if (handlers === undefined) return;
    this.#handlers = undefined;
    this.#held = [];
    this.#onOver(this);
    handlers.onEnd(status);
  }
}

/** Converts a call's final status, and reports timeouts and broken sessions to the connection. */
function finalStatus(status: StatusObject, connection: Connection, bytesBefore: number): Status {
  if (status.code === StatusCode.DEADLINE_EXCEEDED) connection.suspect(bytesBefore);
  else if (status.code === StatusCode.UNAVAILABLE && brokenSession.test(status.details)) connection.distrust();
  const { givenUp } = connection;
  return givenUp !== undefined && status.code === StatusCode.UNAVAILABLE
    ? { code: StatusCode.UNAVAILABLE, message: givenUp }
    : fromGrpcStatus(status);
}

/**
 * grpc-js's status messages for calls whose HTTP/2 session broke. If a server sends the same text, the false match only
 * costs a reconnection.
 */
const brokenSession = /^(?:Stream refused by server|Connection dropped|Write (?:error|failed))|ECONNRESET|ETIMEDOUT/;

function fromGrpcStatus(status: StatusObject): Status {
  const metadata = fromGrpcMetadata(status.metadata);
  const code = statusCodeOf(status.code);
  return metadata.length === 0 ? { code, message: status.details } : { code, message: status.details, metadata };
}
