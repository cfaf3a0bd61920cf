import { types } from 'node:util';
import { InvalidArgumentError } from '@tikv-client/errors';
import type { DeadlineHandle } from '@tikv-client/runtime';
import type { HeaderPair } from '../hpack/hpack-encoder.js';
import { fieldsOfMetadata } from '../grpc/header-metadata.js';
import { Inbox } from '../grpc/inbox.js';
import { frameMessage } from '../grpc/message-stream.js';
import { writeTimeout } from '../grpc/timeout.js';
import { highWaterBytes } from '../protocol/high-water.js';
import type { Metadata } from '../protocol/metadata.js';
import { StatusCode } from '../protocol/status.js';
import { throwLater } from '../protocol/throw-later.js';
import type { Status } from '../protocol/status.js';
import { CallStream } from './call-stream.js';
import type { CallStreamEvents } from './call-stream.js';
import type { ClientStream, RpcOptions, StreamHandlers, UnaryDone } from './channel.js';
import type { ClientSession, SessionCall } from './client-session.js';
import type { Runnable } from './reconnecting-channel.js';

/** The interface of a connection that its calls use. */
export interface CallHost {
  readonly session: ClientSession;
  readonly keepaliveOverdue?: boolean;
  now(): number;
  bytesReceived(): number;
  /**
   * Reports that a call has timed out, so that the connection can check whether the peer is alive. `bytesBefore` is the
   * value of `bytesReceived` when the call started.
   */
  suspect(bytesBefore: number): void;
  /** Returns a call that the server did not process to the channel, for a transparent retry. */
  retry(call: Runnable<CallHost>, options: RpcOptions): void;
}

/** The maximum number of transparent retries of one call. */
const maxRetries = 8;

/** The base of unary and streaming calls. A call has one stream at a time and a deadline, and ends exactly once. */
abstract class ClientCall implements Runnable<CallHost>, SessionCall, CallStreamEvents {
  readonly #path: string;
  protected options: RpcOptions;
  readonly #onOver: (call: Runnable<CallHost>) => void;
  protected stream: CallStream | undefined;
  #host: CallHost | undefined;
  #fields: readonly HeaderPair[] | undefined;
  #deadline: DeadlineHandle | undefined;
  #bytesBefore = 0;
  #retries = 0;

  constructor(path: string, options: RpcOptions, onOver: (call: Runnable<CallHost>) => void) {
    this.#path = path;
    this.options = options;
    this.#onOver = onOver;
  }

  protected abstract readonly isOver: boolean;
  /** Whether the whole call can be sent again. */
  protected abstract readonly isRepeatable: boolean;
  /** Sends the pending messages on a newly opened stream. */
  protected abstract begin(stream: CallStream): void;
  /** Reports the final status to the caller. It is called once. */
  protected abstract report(status: Status): void;
  abstract onMessage(message: Buffer): void;

  get keepaliveOverdue(): boolean {
    return this.#host?.keepaliveOverdue === true;
  }

  run(host: CallHost): void {
    const { metadata, deadline } = this.options;
    if (metadata !== undefined && this.#fields === undefined) this.#fields = fieldsOfMetadata(metadata);
    this.#host = host;
    this.#bytesBefore = host.bytesReceived();
    if (deadline !== Infinity) this.#deadline = host.session.watch(deadline, this);
    host.session.start(this);
  }

  open(session: ClientSession): void {
    const stream = new CallStream(session, this);
    this.stream = stream;
    stream.begin(this.#path, this.#headerFields());
    this.begin(stream);
  }

  end(status: Status): void {
    if (this.isOver) return;
    if (this.stream === undefined) this.#host?.session.forget(this);
    else this.stream.cancel();
    this.finish(status);
  }

  onExpired(): void {
    this.#deadline = undefined;
    this.#host?.suspect(this.#bytesBefore);
    const code = StatusCode.DEADLINE_EXCEEDED;
    if (this.stream === undefined) {
      const open = this.#host?.session.connection.streamCount ?? 0;
      const message = `the deadline passed while the call waited for the server's limit of concurrent streams (open: ${open})`;
      this.end({ code, message, unsent: true });
    } else this.end({ code, message: 'the deadline has passed' });
  }

  onMetadata(read: () => Metadata): void {
    const { onMetadata } = this.options;
    if (onMetadata !== undefined) guarded(() => onMetadata(read()));
  }

  onStatus(status: Status): void {
    const host = this.#host;
    // Servers that know the deadline end an expired call themselves, some with a plain CANCELLED.
    const isLate =
      status.code === StatusCode.CANCELLED && host !== undefined && this.options.deadline <= host.now() + 1;
    this.finish(isLate ? { code: StatusCode.DEADLINE_EXCEEDED, message: 'the deadline has passed' } : status);
  }

  onRefused(reason: string): void {
    const host = this.#host;
    this.#retries += 1;
    if (host === undefined || !this.isRepeatable || this.#retries > maxRetries) {
      this.finish({ code: StatusCode.UNAVAILABLE, message: reason, unsent: true });
      return;
    }
    this.#unwatch();
    this.stream = undefined;
    host.retry(this, this.options);
  }

  protected finish(status: Status): void {
    if (this.isOver) return;
    this.#unwatch();
    this.#onOver(this);
    this.report(status);
  }

  #unwatch(): void {
    if (this.#deadline !== undefined) this.#host?.session.unwatch(this.#deadline);
    this.#deadline = undefined;
  }

  #headerFields(): readonly HeaderPair[] | undefined {
    const { deadline } = this.options;
    if (deadline === Infinity || this.#host === undefined) return this.#fields;
    const timeout: HeaderPair = ['grpc-timeout', writeTimeout(deadline - this.#host.now())];
    return this.#fields === undefined ? [timeout] : [timeout, ...this.#fields];
  }
}

const endedOptions: RpcOptions = { deadline: Infinity };

/** A call with one request and one response. */
export class UnaryCall extends ClientCall {
  /** A copy of the request, because the call may be queued or retried. */
  readonly #request: Buffer;
  #done: UnaryDone | undefined;
  #response: Buffer | undefined;

  constructor(
    path: string,
    request: Uint8Array,
    options: RpcOptions,
    onOver: (call: Runnable<CallHost>) => void,
    done: UnaryDone,
  ) {
    super(path, options, onOver);
    this.#request = frameMessage(request);
    this.#done = done;
  }

  protected get isOver(): boolean {
    return this.#done === undefined;
  }

  protected get isRepeatable(): boolean {
    return true;
  }

  protected begin(stream: CallStream): void {
    stream.sendAll(this.#request);
  }

  onMessage(message: Buffer): void {
    if (this.#response === undefined) this.#response = message;
    else this.end({ code: StatusCode.INTERNAL, message: 'more than one response to a unary call' });
  }

  protected report(status: Status): void {
    const done = this.#done;
    this.#done = undefined;
    const response = this.#response;
    // V8 keeps the discarded tables of a long-lived `Map` or `Set`, and the calls in them, until a full collection. An
    // ended call therefore drops its references, so that the response and the caller's state can be collected young.
    this.#response = undefined;
    this.stream = undefined;
    this.options = endedOptions;
    if (status.code !== StatusCode.OK) guarded(() => done?.(status, undefined));
    else if (response !== undefined) guarded(() => done?.(undefined, response));
    else
      guarded(() =>
        done?.({ ...status, code: StatusCode.INTERNAL, message: 'the response has no message' }, undefined),
      );
  }
}

/**
 * A streaming call buffers the messages that it has sent for a transparent retry, until they exceed this many bytes or
 * the response headers arrive.
 */
const maxKeptBytes = 64 * 1024;
/** The memory overhead of each buffered message, in bytes. */
const messageOverheadBytes = 64;

/** A streaming call of any kind. Messages that are sent before the stream opens are buffered. */
export class StreamCall extends ClientCall implements ClientStream {
  readonly #inbox: Inbox;
  #handlers: StreamHandlers | undefined;
  /** All messages sent so far, or `undefined` once the call can no longer be retried. */
  #kept: Uint8Array[] | undefined = [];
  #keptBytes = 0;
  #queuedBytes = 0;
  #wantsDrain = false;
  #isEnded = false;

  constructor(path: string, options: RpcOptions, onOver: (call: Runnable<CallHost>) => void, handlers: StreamHandlers) {
    super(path, options, onOver);
    this.#handlers = handlers;
    this.#inbox = new Inbox((message) => this.#take(message), {
      hold: () => this.stream?.hold(),
      release: () => this.stream?.release(),
    });
  }

  protected get isOver(): boolean {
    return this.#handlers === undefined;
  }

  protected get isRepeatable(): boolean {
    return this.#kept !== undefined;
  }

  send(message: Uint8Array): boolean {
    if (!types.isUint8Array(message)) throw InvalidArgumentError.of('message', 'a Uint8Array', message);
    if (this.#handlers === undefined || this.#isEnded) return true;
    this.#queuedBytes += message.byteLength;
    this.#keep(message);
    if (this.stream !== undefined) this.#send(this.stream, message);
    if (this.#queuedBytes < highWaterBytes) return true;
    this.#wantsDrain = true;
    return false;
  }

  /** Ends the call with a status. Without a status, only half-closes it. */
  override end(status?: Status): void {
    if (status !== undefined) super.end(status);
    else if (!this.#isEnded) {
      this.#isEnded = true;
      this.stream?.halfClose();
    }
  }

  cancel(reason = 'cancelled by the caller'): void {
    this.end({ code: StatusCode.CANCELLED, message: reason, ...(this.stream === undefined ? { unsent: true } : {}) });
  }

  protected begin(stream: CallStream): void {
    // Messages that were sent on an earlier stream count as queued again.
    this.#queuedBytes = this.#keptBytes;
    for (const message of this.#kept ?? []) this.#send(stream, message);
    this.#forgetIfMany();
    if (this.#isEnded) stream.halfClose();
  }

  override onMetadata(read: () => Metadata): void {
    this.#kept = undefined;
    super.onMetadata(read);
  }

  onMessage(message: Buffer): void {
    this.#inbox.deliver(message);
  }

  /** Delivers the status after all queued messages. */
  override onStatus(status: Status): void {
    this.#inbox.after(() => super.onStatus(status));
  }

  protected report(status: Status): void {
    const handlers = this.#handlers;
    this.#handlers = undefined;
    this.#kept = undefined;
    this.#inbox.clear();
    guarded(() => handlers?.onEnd(status));
  }

  #take(message: Uint8Array): void | Promise<void> {
    try {
      return this.#handlers?.onMessage(message);
    } catch (error) {
      throwLater(error);
      return undefined;
    }
  }

  #keep(message: Uint8Array): void {
    if (this.#kept === undefined) return;
    this.#kept.push(new Uint8Array(message));
    this.#keptBytes += message.byteLength;
    if (this.stream !== undefined) this.#forgetIfMany();
  }

  #forgetIfMany(): void {
    const count = this.#kept?.length ?? 0;
    if (this.#keptBytes + count * messageOverheadBytes > maxKeptBytes) this.#kept = undefined;
  }

  #send(stream: CallStream, message: Uint8Array): void {
    const { byteLength } = message;
    stream.send(message, () => this.#sent(byteLength));
  }

  #sent(bytes: number): void {
    this.#queuedBytes -= bytes;
    if (!this.#wantsDrain || this.#queuedBytes >= highWaterBytes / 2) return;
    this.#wantsDrain = false;
    // Do not call `onDrain` from within `send`, before the caller has seen its result.
    queueMicrotask(() => this.#handlers?.onDrain?.());
  }
}

function guarded(step: () => void): void {
  try {
    step();
  } catch (error) {
    throwLater(error);
  }
}
