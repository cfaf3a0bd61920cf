import { describeValue } from '@tikv-client/errors';
import { AsyncResource } from 'node:async_hooks';
import { types } from 'node:util';
import type { Clock, Logger } from '@tikv-client/runtime';
import { Inbox } from '../grpc/inbox.js';
import { CallSignal } from './call-signal.js';
import { toMetadata } from '../protocol/metadata.js';
import type { Metadata, MetadataInit } from '../protocol/metadata.js';
import { highWaterBytes, queuedSize } from '../protocol/high-water.js';
import type { ServerCall, ServerStream, ServerStreamHandlers, StreamHandler, UnaryHandler } from './server.js';
import { statusOfThrown } from '../protocol/status-error.js';
import { StatusCode } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';

/**
 * The transport's side of a call on a server: an HTTP/2 stream, a grpc-js call or an in-memory call. Nothing is sent
 * after `sendStatus` or a cancellation.
 */
export interface ServerWire {
  /** The client's address. */
  readonly peer: string;
  /** The common name of the client's verified certificate, if any. */
  readonly clientName?: string | undefined;
  /** The absolute deadline on the monotonic scale of the server's clock, or `Infinity` if the call has none. */
  readonly deadline: number;
  /** Returns the request metadata. It is called only if a handler reads the metadata. */
  metadata(): Metadata;
  /** Sends the initial metadata. */
  sendMetadata(metadata: Metadata): void;
  /** Sends a message, and calls `written` when it has left the send queue. */
  sendMessage(message: Uint8Array, written: () => void): void;
  /** Sends the final status. */
  sendStatus(status: Status): void;
  /** Called when a unary handler has finished, which can be long after its call ended. */
  onHandled?(): void;
  /** Called when a streaming handler is busy with a message, possibly beyond the end of its call. */
  hold?(): void;
  /** Called when the handler is no longer busy, after `hold`. */
  release?(): void;
}

/** Dependencies of served calls. */
export interface ServingDeps {
  /** The clock that deadlines refer to. */
  readonly clock: Clock;
  /** The logger for failed handlers. */
  readonly logger: Logger;
}

/** A call on a server, as driven by an HTTP/2 implementation or the in-memory network. */
export interface ServedCall {
  /** Receives a request message. */
  onMessage(message: Uint8Array): void;
  /** Signals that the client has finished sending. */
  onHalfClose(): void;
  /** Signals that the call was cancelled, lost its connection or passed its deadline. */
  onCancel(): void;
}

/**
 * The base of unary and streaming calls on a server. It holds the metadata and the signal, and ends the call exactly
 * once.
 */
abstract class Serving implements ServerCall {
  /** The full method path, such as `/tikvpb.Tikv/RawGet`. */
  readonly path: string;
  readonly #wire: ServerWire;
  readonly #deps: ServingDeps;
  readonly #signal = new CallSignal();
  #trailers: MetadataInit | undefined;
  #metadataSent = false;
  /** Whether the call has ended. */
  protected ended = false;
  /**
   * The async context of the handlers. It keeps one call's `AsyncLocalStorage` values from other calls on the
   * connection.
   */
  protected readonly context: AsyncResource = new AsyncResource('GrpcServerCall');

  constructor(path: string, wire: ServerWire, deps: ServingDeps) {
    this.path = path;
    this.#wire = wire;
    this.#deps = deps;
  }

  /** The request metadata. */
  get metadata(): Metadata {
    return this.#wire.metadata();
  }

  /** The client's address. */
  get peer(): string {
    return this.#wire.peer;
  }

  /** The common name of the client's verified certificate, if any. */
  get clientName(): string | undefined {
    return this.#wire.clientName;
  }

  /** The absolute deadline on the monotonic scale of the server's clock, or `Infinity` if the call has none. */
  get deadline(): number {
    return this.#wire.deadline;
  }

  /** A signal that aborts when the client cancels, the deadline passes, the connection breaks or the server closes. */
  get signal(): AbortSignal {
    return this.#signal.signal;
  }

  /** Sends the initial metadata. Does nothing if the metadata or a message has already been sent. */
  sendMetadata(metadata: MetadataInit): void {
    if (this.ended || this.#metadataSent) return;
    this.#metadataSent = true;
    this.#wire.sendMetadata(toMetadata(metadata));
  }

  /** Sets the trailing metadata. Metadata in the final status takes precedence. */
  setTrailers(metadata: MetadataInit): void {
    this.#trailers = metadata;
  }

  /** Sends a response message. */
  protected transmit(message: Uint8Array, written: () => void): void {
    this.#metadataSent = true;
    this.#wire.sendMessage(message, written);
  }

  /** Reports to the transport that the handler has finished. */
  protected handled(): void {
    this.#wire.onHandled?.();
  }

  /** Ends the call with a status and the trailers, unless it has already ended. */
  protected finish(status: Status): void {
    if (this.ended) return;
    this.ended = true;
    const metadata = status.metadata ?? this.#trailers;
    this.#wire.sendStatus(metadata === undefined ? status : { ...status, metadata: toMetadata(metadata) });
  }

  /** Ends the call with the status for a thrown error, and logs unexpected errors. */
  protected fail(thrown: unknown): void {
    const status = statusOfThrown(thrown);
    if (status.code === StatusCode.UNKNOWN)
      this.#deps.logger.warn('a handler failed', { path: this.path, error: thrown });
    this.finish(status);
  }

  /** Ends the call without sending a status, and aborts its signal. */
  protected breakOff(): void {
    if (this.ended) return;
    this.ended = true;
    const late = this.#wire.deadline <= this.#deps.clock.monotonic() + 1;
    if (late) this.#signal.abort(StatusCode.DEADLINE_EXCEEDED, 'the deadline has passed');
    else this.#signal.abort(StatusCode.CANCELLED, 'the caller cancelled the call or disconnected');
  }
}

const ok: Status = { code: StatusCode.OK, message: 'OK' };

function nothing(): void {}

/** Creates the error for a handler, in plain JavaScript, that returns the wrong type. */
function notBytes(path: string, response: unknown): TypeError {
  return new TypeError(`the handler of ${path} must return a Uint8Array, got ${describeValue(response)}`);
}

/** A unary call on a server. */
export class UnaryServing extends Serving implements ServedCall {
  readonly #handler: UnaryHandler;
  #request: Uint8Array | undefined;

  constructor(path: string, wire: ServerWire, deps: ServingDeps, handler: UnaryHandler) {
    super(path, wire, deps);
    this.#handler = handler;
  }

  /** Receives a request message. */
  onMessage(message: Uint8Array): void {
    if (this.#request === undefined) this.#request = message;
    else this.finish({ code: StatusCode.INTERNAL, message: `${this.path} takes one request message` });
  }

  /** Runs the handler, now that the request is complete. */
  onHalfClose(): void {
    if (this.ended || this.#request === undefined) {
      this.finish({ code: StatusCode.INTERNAL, message: `${this.path} was called without a request message` });
      this.handled();
      return;
    }
    try {
      const response = this.context.runInAsyncScope(this.#handler, undefined, this.#request, this);
      if (types.isUint8Array(response)) this.#respond(response);
      else if (typeof (response as Promise<Uint8Array> | undefined)?.then !== 'function')
        throw notBytes(this.path, response);
      else {
        response
          .then(
            (bytes) => {
              this.handled();
              this.#respond(bytes);
            },
            (error: unknown) => {
              this.handled();
              this.fail(error);
            },
          )
          .catch((error: unknown) => this.fail(error));
        return;
      }
    } catch (error) {
      this.fail(error);
    }
    this.handled();
  }

  /** Signals that the call was cancelled, lost its connection or passed its deadline. */
  onCancel(): void {
    this.breakOff();
  }

  #respond(bytes: Uint8Array): void {
    if (this.ended) return;
    if (!types.isUint8Array(bytes)) throw notBytes(this.path, bytes);
    this.transmit(bytes, nothing);
    this.finish(ok);
  }
}

/** A streaming call on a server. */
export class StreamServing extends Serving implements ServerStream, ServedCall {
  readonly #inbox: Inbox;
  #handlers: ServerStreamHandlers | undefined;
  #queuedBytes = 0;
  #wantsDrain = false;
  #closed = false;

  constructor(path: string, wire: ServerWire, deps: ServingDeps) {
    super(path, wire, deps);
    this.#inbox = new Inbox(
      (message) => this.#take(message),
      wire,
      (error) => this.fail(error),
    );
  }

  /** Runs the handler. If it throws, the call fails. */
  open(handler: StreamHandler): void {
    this.#guard(() => {
      const handlers: Partial<ServerStreamHandlers> | undefined = handler(this, this);
      // Without this error, the caller would wait until its deadline.
      if (typeof handlers?.onMessage !== 'function' && !this.ended) {
        throw new TypeError(
          `the handler of ${this.path} must return an object with onMessage, got ${describeValue(handlers)}`,
        );
      }
      this.#handlers = handlers as ServerStreamHandlers;
    });
    // A handler that ended the call before returning its callbacks must still receive `onClose`.
    if (this.ended) this.#close();
  }

  /** Receives a request message. */
  onMessage(message: Uint8Array): void {
    if (!this.ended) this.#inbox.deliver(message);
  }

  /** Signals that the client has finished sending. */
  onHalfClose(): void {
    this.#inbox.after(() => {
      if (!this.ended) this.#guard(() => this.#handlers?.onHalfClose?.());
    });
  }

  /** Signals that the call was cancelled, lost its connection or passed its deadline. */
  onCancel(): void {
    this.breakOff();
    this.#close();
  }

  /**
   * Queues a message. Returns false if the handler should wait for `onDrain` before sending more. Does nothing after
   * the call has ended.
   */
  send(message: Uint8Array): boolean {
    if (this.ended) return true;
    if (!types.isUint8Array(message)) {
      throw new TypeError(`a message must be a Uint8Array, got ${describeValue(message)}`);
    }
    const size = queuedSize(message);
    this.#queuedBytes += size;
    this.transmit(message, () => this.#written(size));
    if (this.#queuedBytes < highWaterBytes) return true;
    this.#wantsDrain = true;
    return false;
  }

  /** Ends the call with a status, by default OK. */
  end(status?: Status): void {
    this.finish(status ?? ok);
    if (this.#handlers !== undefined) this.#close();
  }

  /** Ends the call with the status for a thrown error, and logs unexpected errors. */
  protected override fail(thrown: unknown): void {
    super.fail(thrown);
    if (this.#handlers !== undefined) this.#close();
  }

  #take(message: Uint8Array): void | Promise<void> {
    if (this.ended) return undefined;
    try {
      return this.context.runInAsyncScope(() => this.#handlers?.onMessage(message));
    } catch (error) {
      this.fail(error);
      return undefined;
    }
  }

  #written(bytes: number): void {
    this.#queuedBytes -= bytes;
    if (!this.#wantsDrain || this.ended || this.#queuedBytes >= highWaterBytes / 2) return;
    this.#wantsDrain = false;
    this.#guard(() => this.#handlers?.onDrain?.());
  }

  #close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#inbox.clear();
    this.#guard(() => this.#handlers?.onClose?.());
  }

  #guard(step: () => void): void {
    try {
      this.context.runInAsyncScope(step);
    } catch (error) {
      this.fail(error);
    }
  }
}
