import { ErrorCode } from '../frames/connection-error.js';
import type { HeaderBlock } from '../hpack/header-block.js';
import type { HeaderPair } from '../hpack/hpack-encoder.js';
import { metadataOfBlock } from '../grpc/header-metadata.js';
import { MessageStream } from '../grpc/message-stream.js';
import { statusOfReset } from '../grpc/status-text.js';
import type { Metadata } from '../protocol/metadata.js';
import { StatusCode } from '../protocol/status.js';
import type { Status } from '../protocol/status.js';
import type { ClientSession } from './client-session.js';
import { ResponseReading } from './response-reading.js';

/** The events that a stream reports to its call. No event follows `onStatus` or `onRefused`. */
export interface CallStreamEvents {
  onMetadata(read: () => Metadata): void;
  onMessage(message: Buffer): void;
  onStatus(status: Status): void;
  /** Called when the server has not processed the call, so that it is safe to retry. */
  onRefused(reason: string): void;
}

const withoutStatus: Status = { code: StatusCode.INTERNAL, message: 'the call ended without a status' };

/** The client's HTTP/2 stream for one gRPC call. */
export class CallStream extends MessageStream {
  readonly #link: ClientSession;
  readonly #events: CallStreamEvents;
  #head: ResponseReading | undefined;
  #isOver = false;

  constructor(link: ClientSession, events: CallStreamEvents) {
    super();
    this.#link = link;
    this.#events = events;
  }

  begin(path: string, fields: readonly HeaderPair[] | undefined): void {
    this.isPacking = this.#link.isPacking;
    this.#link.connection.open(this);
    this.#link.connection.sender.headers(this, this.#link.headOf(path), fields, false);
  }

  send(message: Uint8Array, onSent: () => void): void {
    if (this.isOpen && !this.hasSentEnd) this.writeMessage(this.#link, message, false, onSent);
  }

  /** Sends the call's only message, as built by `frameMessage`, and half-closes the stream. */
  sendAll(framed: Buffer): void {
    if (this.isOpen) this.writeLast(this.#link, framed);
  }

  halfClose(): void {
    if (this.isOpen && !this.hasSentEnd) this.#link.connection.sender.finish(this, 'plain');
  }

  /** Applies backpressure: the stream's receive window is not replenished until `release`. */
  hold(): void {
    this.#link.connection.hold(this);
  }

  release(): void {
    this.#link.connection.release(this);
  }

  /** Resets the stream without reporting an event. */
  cancel(): void {
    this.#isOver = true;
    this.#link.connection.reset(this, ErrorCode.CANCEL);
  }

  onHeaders(block: HeaderBlock, isEnd: boolean): void {
    const reading = ResponseReading.of(block);
    if (isEnd || !reading.isHead) {
      this.#end(reading.status() ?? withoutStatus);
      return;
    }
    this.#head = reading;
    this.encoding = reading.encoding;
    this.#events.onMetadata(() => metadataOfBlock(block));
  }

  onData(bytes: Buffer, start: number, end: number, isEnd: boolean): void {
    this.readMessages(this.#link, bytes, start, end);
    // Some servers put the status in the headers, and end the stream with a separate DATA frame.
    if (isEnd) this.#end(this.#head?.status() ?? withoutStatus);
  }

  onReset(code: number | undefined, reason: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const message = this.#link.explain(reason);
    if (code === undefined) this.#events.onStatus({ code: StatusCode.UNAVAILABLE, message });
    else if (code === ErrorCode.REFUSED_STREAM) this.#events.onRefused(message);
    else this.#events.onStatus({ code: statusOfReset(code), message: `${message} (HTTP/2 error ${code})` });
  }

  protected onMessage(message: Buffer): void {
    if (!this.#isOver) this.#events.onMessage(message);
  }

  /**
   * Fails the call because of a malformed or oversized response. The server has executed the call. The prefix of the
   * status text distinguishes this case from a server that rejects the request with the same text.
   */
  protected onBadMessage(code: StatusCode, text: string): void {
    this.#end({ code, message: `cannot accept the response: ${text}` });
  }

  #end(status: Status): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const isCut = status.code === StatusCode.OK && this.isWithinMessage;
    // Data that is still in flight in either direction is no longer needed.
    if (!this.hasReceivedEnd || !this.hasSentEnd)
      this.#link.connection.reset(this, this.hasReceivedEnd ? ErrorCode.NO_ERROR : ErrorCode.CANCEL);
    this.#events.onStatus(
      isCut ? { code: StatusCode.INTERNAL, message: 'the response ended in the middle of a message' } : status,
    );
  }
}
