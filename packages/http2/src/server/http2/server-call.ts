import type { DeadlineHandle } from '@tikv-client/runtime';
import { ErrorCode } from '../../frames/connection-error.js';
import { acceptedEncodings, isAcceptedEncoding } from '../../grpc/encodings.js';
import { fieldsOfMetadata, metadataOfBlock } from '../../grpc/header-metadata.js';
import { MessageStream } from '../../grpc/message-stream.js';
import type { MessageLink } from '../../grpc/message-stream.js';
import { encodeStatusText } from '../../grpc/status-text.js';
import type { HeaderBlock } from '../../hpack/header-block.js';
import type { HeaderPair, HeaderTemplate } from '../../hpack/hpack-encoder.js';
import type { Metadata } from '../../protocol/metadata.js';
import { StatusCode } from '../../protocol/status.js';
import type { Status } from '../../protocol/status.js';
import { StreamServing, UnaryServing } from '../serving.js';
import type { ServedCall, ServerWire } from '../serving.js';
import { PlainHttpRequest } from './plain-http-request.js';
import type { PlainHttpHost } from './plain-http-request.js';
import { RequestReading } from './request-reading.js';
import type { Methods } from './request-reading.js';

/** The interface of a connection that its calls use. */
export interface ServerCallHost extends MessageLink, PlainHttpHost {
  readonly peer: string;
  readonly methods: Methods;
  readonly heads: ResponseHeads;
  /** Notes a new request. Returns false if it must be refused. */
  admit(isGrpc: boolean): boolean;
  /** Runs the handler of a unary call, now or once the client has read earlier responses. */
  handle(call: ServerCall): void;
  /** Resets the call with REFUSED_STREAM, so that the client may retry it. */
  refuse(call: ServerCall): void;
  watch(deadline: number, call: ServerCall): DeadlineHandle;
  unwatch(handle: DeadlineHandle): void;
}

/** The header blocks that most responses share. */
export interface ResponseHeads {
  readonly none: HeaderTemplate;
  readonly plain: HeaderTemplate;
  readonly packed: HeaderTemplate;
  readonly ok: HeaderTemplate;
}

/** The server's stream for one gRPC call. It passes messages to the handler, and writes the responses as frames. */
export class ServerCall extends MessageStream implements ServerWire {
  readonly #session: ServerCallHost;
  #block: HeaderBlock | undefined;
  #served: ServedCall | undefined;
  #timer: DeadlineHandle | undefined;
  /** The status for a non-gRPC request on a server without an HTTP handler. It is sent when the request is complete. */
  #httpStatus: number | undefined;
  #httpRequest: PlainHttpRequest | undefined;
  #hasHead = false;
  #isOver = false;
  deadline = Infinity;

  constructor(session: ServerCallHost) {
    super();
    this.#session = session;
  }

  get peer(): string {
    return this.#session.peer;
  }

  get clientName(): string | undefined {
    return this.#session.clientName;
  }

  metadata(): Metadata {
    return this.#block === undefined ? [] : metadataOfBlock(this.#block);
  }

  onHeaders(block: HeaderBlock, isEnd: boolean): void {
    if (this.#block === undefined) {
      this.#block = block;
      this.#begin(RequestReading.of(block, this.#session.methods), block);
    }
    if (isEnd) this.#halfClose();
  }

  onData(bytes: Buffer, start: number, end: number, isEnd: boolean): void {
    if (this.#served !== undefined) this.readMessages(this.#session, bytes, start, end);
    else this.#httpRequest?.add(bytes, start, end);
    if (isEnd) this.#halfClose();
  }

  onReset(): void {
    this.#cancel();
  }

  /** Throws an `Error` for metadata that cannot be sent. */
  sendMetadata(metadata: Metadata): void {
    if (!this.#isOver) this.#sendHead(fieldsOfMetadata(metadata));
  }

  sendMessage(message: Uint8Array, written: () => void): void {
    if (this.#isOver || !this.isOpen) return;
    this.#sendHead(undefined);
    this.writeMessage(this.#session, message, false, written);
  }

  sendStatus(status: Status): void {
    this.#end(status);
  }

  onHandled(): void {
    this.#session.handlerEnded();
  }

  hold(): void {
    this.#session.handlerStarted();
    this.#session.connection.hold(this);
  }

  release(): void {
    this.#session.handlerEnded();
    this.#session.connection.release(this);
  }

  onExpired(): void {
    this.#timer = undefined;
    const hasEnded = this.#isOver;
    // A status queued behind data that the client does not read would never be sent, and the stream would stay open.
    if (this.queue !== undefined) this.#giveUp();
    else this.#end({ code: StatusCode.DEADLINE_EXCEEDED, message: 'the deadline has passed' });
    if (!hasEnded) this.#served?.onCancel();
  }

  /**
   * Called when the stream has closed, for any reason. A stream that sends a response closes only once flow control has
   * let the whole response through.
   */
  onClosed(): void {
    if (this.#timer !== undefined) this.#session.unwatch(this.#timer);
    this.#timer = undefined;
  }

  /** Runs a unary handler that was delayed until the peer had read earlier responses. */
  handle(): void {
    if (!this.#isOver) this.#served?.onHalfClose();
    else this.#session.handlerEnded();
  }

  protected onMessage(message: Buffer): void {
    if (!this.#isOver) this.#served?.onMessage(message);
  }

  protected onBadMessage(code: StatusCode, text: string): void {
    this.#end({ code, message: text });
    this.#served?.onCancel();
  }

  #begin(reading: RequestReading, block: HeaderBlock): void {
    const session = this.#session;
    if (!session.admit(reading.httpStatus === undefined)) {
      session.refuse(this);
      return;
    }
    if (reading.httpStatus !== undefined) {
      const { http } = session.methods;
      if (http === undefined) this.#httpStatus = reading.httpStatus;
      else this.#httpRequest = new PlainHttpRequest(this, session, block, http, session.heads.none);
      return;
    }
    this.encoding = reading.encoding;
    if (reading.refusal !== undefined) {
      this.#end(reading.refusal);
      return;
    }
    const { path, timeoutMs, unary, stream } = reading;
    this.isPacking = reading.encoding === 'gzip';
    if (timeoutMs !== Infinity) {
      this.deadline = session.deps.clock.monotonic() + timeoutMs;
      this.#timer = session.watch(this.deadline, this);
    }
    if (unary !== undefined) this.#served = new UnaryServing(path, this, session.deps, unary);
    else if (session.isFull) session.refuse(this);
    else if (stream !== undefined) {
      const serving = new StreamServing(path, this, session.deps);
      this.#served = serving;
      serving.open(stream);
    }
  }

  #halfClose(): void {
    if (this.#isOver) return;
    if (this.#httpStatus !== undefined) this.#refuseHttp(this.#httpStatus);
    this.#httpRequest?.end();
    if (this.#served === undefined) return;
    if (this.isWithinMessage) this.onBadMessage(StatusCode.INTERNAL, 'the request ended in the middle of a message');
    else if (this.#served instanceof UnaryServing) this.#session.handle(this);
    else this.#served.onHalfClose();
  }

  #sendHead(metadata: readonly HeaderPair[] | undefined): void {
    if (this.#hasHead || !this.isOpen) return;
    this.#hasHead = true;
    const { heads, connection } = this.#session;
    connection.sender.headers(this, this.isPacking ? heads.packed : heads.plain, metadata, false);
  }

  #end({ code, message, metadata }: Status): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (!this.isOpen) return;
    const { heads, connection } = this.#session;
    if (this.#hasHead && code === StatusCode.OK && metadata === undefined) {
      connection.sender.finish(this, { template: heads.ok, extra: undefined });
      return;
    }
    const fields: HeaderPair[] = [['grpc-status', String(code)]];
    if (message !== '' && code !== StatusCode.OK) fields.push(['grpc-message', encodeStatusText(String(message))]);
    if (!isAcceptedEncoding(this.encoding)) fields.push(['grpc-accept-encoding', acceptedEncodings]);
    if (metadata !== undefined) fields.push(...this.#trailersOf(metadata));
    // A call that ends without a message gets a Trailers-Only response.
    const template = this.#hasHead ? heads.none : heads.plain;
    this.#hasHead = true;
    connection.sender.finish(this, { template, extra: fields });
  }

  /** Drops invalid metadata, so that the status is still sent. */
  #trailersOf(metadata: Metadata): readonly HeaderPair[] {
    try {
      return fieldsOfMetadata(metadata);
    } catch (error) {
      this.#session.deps.logger.warn('dropped invalid trailing metadata', { error });
      return [];
    }
  }

  #refuseHttp(status: number): void {
    this.#isOver = true;
    const { sender } = this.#session.connection;
    const text = Buffer.from('This server speaks gRPC: POST with content-type application/grpc.\n');
    const fields: HeaderPair[] = [
      [':status', String(status)],
      ['content-type', 'text/plain; charset=utf-8'],
      ['content-length', String(text.length)],
    ];
    sender.headers(this, this.#session.heads.none, fields, false);
    if (sender.data(this, text, Buffer.alloc(0), true)) return;
    sender.queue(this, text, () => {});
    sender.finish(this, 'plain');
  }

  #cancel(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    this.#served?.onCancel();
    this.#httpRequest?.cancel();
  }

  #giveUp(): void {
    this.#isOver = true;
    this.#session.connection.reset(this, ErrorCode.CANCEL);
  }
}
