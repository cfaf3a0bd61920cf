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

/** What a front gives a call to answer through. After `sendStatus` or a cancellation nothing more is sent. */
export interface ServerWire {
  readonly peer: string;
  readonly clientName?: string | undefined;
  /** On the monotonic scale of the clock. */
  readonly deadline: number;
  /** As the caller sent it; asked for only when a handler wants it. */
  metadata(): Metadata;
  sendMetadata(metadata: Metadata): void;
  sendMessage(message: Uint8Array, written: () => void): void;
  sendStatus(status: Status): void;
  /** The handler of a unary call has come to its end, maybe long after its call. */
  onHandled?(): void;
  /** The handler of a streaming call takes its time with a message, maybe beyond the end of its call. */
  hold?(): void;
  release?(): void;
}

export interface ServingDeps {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** A call as its front drives it, whichever front that is. */
export interface ServedCall {
  onMessage(message: Uint8Array): void;
  onHalfClose(): void;
  /** The call is over from outside: cancelled, broken, or past its deadline. */
  onCancel(): void;
}

/** What the two kinds of call share: identity, metadata, the signal and a single end. */
abstract class Serving implements ServerCall {
  readonly path: string;
  readonly #wire: ServerWire;
  readonly #deps: ServingDeps;
  readonly #signal = new CallSignal();
  #trailers: MetadataInit | undefined;
  #metadataSent = false;
  protected ended = false;
  /** Handlers run in it, so that what one call stores in an `AsyncLocalStorage` does not reach others on its connection. */
  protected readonly context: AsyncResource = new AsyncResource('GrpcServerCall');

  constructor(path: string, wire: ServerWire, deps: ServingDeps) {
    this.path = path;
    this.#wire = wire;
    this.#deps = deps;
  }

  get metadata(): Metadata {
    return this.#wire.metadata();
  }

  get peer(): string {
    return this.#wire.peer;
  }

  get clientName(): string | undefined {
    return this.#wire.clientName;
  }

  get deadline(): number {
    return this.#wire.deadline;
  }

  get signal(): AbortSignal {
    return this.#signal.signal;
  }

  sendMetadata(metadata: MetadataInit): void {
    if (this.ended || this.#metadataSent) return;
    this.#metadataSent = true;
    this.#wire.sendMetadata(toMetadata(metadata));
  }

  setTrailers(metadata: MetadataInit): void {
    this.#trailers = metadata;
  }

  protected transmit(message: Uint8Array, written: () => void): void {
    this.#metadataSent = true;
    this.#wire.sendMessage(message, written);
  }

  protected handled(): void {
    this.#wire.onHandled?.();
  }

  protected finish(status: Status): void {
    if (this.ended) return;
    this.ended = true;
    const metadata = status.metadata ?? this.#trailers;
    this.#wire.sendStatus(metadata === undefined ? status : { ...status, metadata: toMetadata(metadata) });
  }

  protected fail(thrown: unknown): void {
    const status = statusOfThrown(thrown);
    if (status.code === StatusCode.UNKNOWN)
      this.#deps.logger.warn('a handler failed', { path: this.path, error: thrown });
    this.finish(status);
  }

  protected breakOff(): void {
    if (this.ended) return;
    this.ended = true;
    const late = this.#wire.deadline <= this.#deps.clock.monotonic() + 1;
    if (late) this.#signal.abort(StatusCode.DEADLINE_EXCEEDED, 'the deadline has passed');
    else this.#signal.abort(StatusCode.CANCELLED, 'the caller has gone');
  }
}

const ok: Status = { code: StatusCode.OK, message: 'OK' };

function nothing(): void {}

/** For handlers in programs without types. */
function notBytes(path: string, answer: unknown): TypeError {
  return new TypeError(`the handler of ${path} must return a Uint8Array, got ${describeValue(answer)}`);
}

export class UnaryServing extends Serving implements ServedCall {
  readonly #handler: UnaryHandler;
  #request: Uint8Array | undefined;

  constructor(path: string, wire: ServerWire, deps: ServingDeps, handler: UnaryHandler) {
    super(path, wire, deps);
    this.#handler = handler;
  }

  onMessage(message: Uint8Array): void {
    if (this.#request === undefined) this.#request = message;
    else this.finish({ code: StatusCode.INTERNAL, message: `${this.path} takes one request message` });
  }

  onHalfClose(): void {
    if (this.ended || this.#request === undefined) {
      this.finish({ code: StatusCode.INTERNAL, message: `${this.path} came without a request message` });
      this.handled();
      return;
    }
    try {
      const answer = this.context.runInAsyncScope(this.#handler, undefined, this.#request, this);
      if (types.isUint8Array(answer)) this.#answer(answer);
      else if (typeof (answer as Promise<Uint8Array> | undefined)?.then !== 'function')
        throw notBytes(this.path, answer);
      else {
        answer
          .then(
            (bytes) => {
              this.handled();
              this.#answer(bytes);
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

  onCancel(): void {
    this.breakOff();
  }

  #answer(bytes: Uint8Array): void {
    if (this.ended) return;
    if (!types.isUint8Array(bytes)) throw notBytes(this.path, bytes);
    this.transmit(bytes, nothing);
    this.finish(ok);
  }
}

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

  /** Runs the handler; what it throws ends the call. */
  open(handler: StreamHandler): void {
    this.#guard(() => {
      const handlers: Partial<ServerStreamHandlers> | undefined = handler(this, this);
      // Else the caller would wait for its deadline.
      if (typeof handlers?.onMessage !== 'function' && !this.ended) {
        throw new TypeError(
          `the handler of ${this.path} must return an object with onMessage, got ${describeValue(handlers)}`,
        );
      }
      this.#handlers = handlers as ServerStreamHandlers;
    });
    // A handler may have ended the call before it gave its callbacks, and then still is owed `onClose`.
    if (this.ended) this.#close();
  }

  onMessage(message: Uint8Array): void {
    if (!this.ended) this.#inbox.deliver(message);
  }

  onHalfClose(): void {
    this.#inbox.after(() => {
      if (!this.ended) this.#guard(() => this.#handlers?.onHalfClose?.());
    });
  }

  onCancel(): void {
    this.breakOff();
    this.#close();
  }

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

  end(status?: Status): void {
    this.finish(status ?? ok);
    if (this.#handlers !== undefined) this.#close();
  }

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
