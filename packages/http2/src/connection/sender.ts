import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { FrameFlag, FrameType, frameHeaderBytes, writeFrameHeader, writeUint32 } from '../frames/frame.js';
import { HpackEncoder } from '../hpack/hpack-encoder.js';
import type { HeaderPair, HeaderTemplate } from '../hpack/hpack-encoder.js';
import { DeferredBdpAcks } from './deferred-bdp-acks.js';
import { Output } from './output.js';
import type { Stream, StreamEnd } from './stream.js';

/** The defaults that apply until the peer's SETTINGS arrive (RFC 9113, section 6.5.2). */
const defaultWindow = 65_535;
const defaultFrameBytes = 16_384;
const largestWindow = 2 ** 31 - 1;

/** The size limit of the output buffer. Further data stays queued in its streams, where backpressure applies. */
const outputBytes = 256 * 1024;
/** Queued data longer than this many bytes is referenced by the output buffer instead of copied into it. */
const copiedBytes = 2048;

export interface SenderEvents {
  /** Called when there is output. It is not called again until `take` has collected it. */
  onOutput(): void;
  /** Called when this side has sent END_STREAM. */
  onSentEnd(stream: Stream): void;
}

/**
 * The sending side of a connection. It writes frames, tracks the peer's flow-control windows, and schedules streams
 * round-robin when those are exhausted.
 */
export class Sender {
  readonly #events: SenderEvents;
  readonly #output = new Output();
  readonly #encoder = new HpackEncoder();
  readonly #pings = new DeferredBdpAcks();
  #window = defaultWindow;
  #streamWindow = defaultWindow;
  #maxFrameBytes = defaultFrameBytes;
  #isOutputPending = false;
  /** Whether the socket's buffer is full. */
  #isBlocked = false;
  #ready: Stream[] = [];
  #readyStart = 0;
  #queuedBytes = 0;
  #dataFrames = 0;
  #isPumping = false;
  /** The ID of the newest stream, and the ID of the newest stream whose output `take` has collected. */
  #newestId = 0;
  #takenId = 0;

  constructor(events: SenderEvents) {
    this.#events = events;
  }

  /** The output buffer, into which the offset returned by `frame` points. */
  get bytes(): Buffer {
    return this.#output.bytes;
  }

  /** The bytes queued in streams, waiting for a flow-control window or the socket. */
  get queuedBytes(): number {
    return this.#queuedBytes;
  }

  /** Returns the number of DATA frames sent since the previous call. */
  takeDataFrames(): number {
    const frames = this.#dataFrames;
    this.#dataFrames = 0;
    return frames;
  }

  /** Initializes the send window of a new stream. */
  openStream(stream: Stream): void {
    this.#newestId = stream.id;
    stream.sendWindow = this.#streamWindow;
  }

  /** Writes a frame header and reserves its payload. Returns the payload's offset in `bytes`. */
  frame(type: number, flags: number, streamId: number, length: number): number {
    const at = this.#output.reserve(frameHeaderBytes + length);
    writeFrameHeader(this.#output.bytes, at, length, type, flags, streamId);
    if (!this.#isOutputPending) {
      this.#isOutputPending = true;
      this.#events.onOutput();
    }
    return at + frameHeaderBytes;
  }

  /**
   * Defers the ack of a BDP (bandwidth-delay product) ping whose payload begins at `start`. Returns false if the ping
   * must be acknowledged now.
   */
  owePing(bytes: Buffer, start: number): boolean {
    return this.#pings.defer(bytes, start);
  }

  /** Sends the ack that `owePing` deferred, unless it has already been sent with data. */
  answerOwedPing(): void {
    const payload = this.#pings.take();
    if (payload === undefined) return;
    const at = this.frame(FrameType.PING, FrameFlag.ACK, 0, 8);
    writeUint32(this.#output.bytes, at, payload[0]);
    writeUint32(this.#output.bytes, at + 4, payload[1]);
  }

  /** Writes a control frame whose payload is one 32-bit number. */
  numberFrame(type: number, streamId: number, value: number): void {
    const at = this.frame(type, 0, streamId, 4);
    writeUint32(this.#output.bytes, at, value);
  }

  /** Writes bytes without framing, such as the connection preface. */
  raw(bytes: Buffer): void {
    const at = this.#output.reserve(bytes.length);
    bytes.copy(this.#output.bytes, at);
  }

  /** Writes a header block, as HEADERS and any CONTINUATION frames. */
  headers(stream: Stream, template: HeaderTemplate, extra: readonly HeaderPair[] | undefined, isEnd: boolean): void {
    const length = this.#encoder.encode(template, extra);
    const block = this.#encoder.bytes;
    const endFlag = isEnd ? FrameFlag.END_STREAM : 0;
    let sent = Math.min(length, this.#maxFrameBytes);
    const flags = endFlag | (sent === length ? FrameFlag.END_HEADERS : 0);
    const at = this.frame(FrameType.HEADERS, flags, stream.id, sent);
    const { bytes } = this.#output;
    if (sent <= 32) for (let i = 0; i < sent; i++) bytes[at + i] = block[i] as number;
    else block.copy(bytes, at, 0, sent);
    while (sent < length) {
      const next = Math.min(length, sent + this.#maxFrameBytes);
      const more = this.frame(
        FrameType.CONTINUATION,
        next === length ? FrameFlag.END_HEADERS : 0,
        stream.id,
        next - sent,
      );
      block.copy(this.#output.bytes, more, sent, next);
      sent = next;
    }
    if (isEnd) this.#sentEnd(stream);
  }

  /**
   * Writes `head` and `body` as one DATA frame. Returns false if the data must be queued instead: it exceeds the 16 KiB
   * that every peer accepts in a frame, the stream already has a queue, or a window or the socket is full.
   */
  data(stream: Stream, head: Buffer, body: Uint8Array, isEnd: boolean): boolean {
    const length = head.length + body.length;
    const isFree = stream.queue === undefined && length <= defaultFrameBytes && !this.#isFull();
    if (!isFree || length > stream.sendWindow || length > this.#window) return false;
    this.#spend(stream, length);
    const at = this.frame(FrameType.DATA, isEnd ? FrameFlag.END_STREAM : 0, stream.id, length);
    const { bytes } = this.#output;
    for (let i = 0; i < head.length; i++) bytes[at + i] = head[i] as number;
    bytes.set(body, at + head.length);
    if (isEnd) this.#sentEnd(stream);
    return true;
  }

  /** Queues non-empty data, which must not be modified afterwards. `onSent` may be called before this returns. */
  queue(stream: Stream, bytes: Buffer, onSent: () => void): void {
    this.#queuedBytes += bytes.length;
    if (stream.queue === undefined) stream.queue = [{ bytes, onSent }];
    else stream.queue.push({ bytes, onSent });
    this.#enqueue(stream);
    this.#pump();
  }

  /** Ends this side of the stream after its queued data. */
  finish(stream: Stream, end: StreamEnd): void {
    if (stream.queue !== undefined) stream.end = end;
    else if (end === 'plain') {
      this.frame(FrameType.DATA, FrameFlag.END_STREAM, stream.id, 0);
      this.#sentEnd(stream);
    } else this.headers(stream, end.template, end.extra, true);
  }

  /** Discards the stream's queued data. */
  drop(stream: Stream): void {
    if (stream.queue === undefined) return;
    for (const { bytes } of stream.queue.slice(stream.queueStart)) this.#queuedBytes -= bytes.length;
    this.#queuedBytes += stream.queueOffset;
    stream.queue = undefined;
    stream.queueStart = 0;
    stream.queueOffset = 0;
  }

  /** Applies the peer's SETTINGS_HEADER_TABLE_SIZE. */
  limitHeaderTable(bytes: number): void {
    this.#encoder.limitTable(bytes);
  }

  /** Applies the peer's SETTINGS_MAX_FRAME_SIZE. */
  limitFrames(bytes: number): void {
    this.#maxFrameBytes = bytes;
  }

  /** Applies the peer's SETTINGS_INITIAL_WINDOW_SIZE, also to open streams. Returns false if a window overflows. */
  resizeStreamWindows(bytes: number, streams: readonly Stream[]): boolean {
    const change = bytes - this.#streamWindow;
    this.#streamWindow = bytes;
    let isLegal = true;
    for (const stream of streams) isLegal = this.widenStream(stream, change) && isLegal;
    return isLegal;
  }

  /** Increases the connection's send window. Returns false if it overflows. */
  widen(bytes: number): boolean {
    this.#window += bytes;
    this.#pump();
    return this.#window <= largestWindow;
  }

  /** Increases a stream's send window. Returns false if it overflows. */
  widenStream(stream: Stream, bytes: number): boolean {
    stream.sendWindow += bytes;
    if (stream.queue !== undefined && stream.sendWindow > 0) {
      this.#enqueue(stream);
      this.#pump();
    }
    return stream.sendWindow <= largestWindow;
  }

  /** Returns whether any frame of a local stream has been collected by `take`. */
  hasLeft(stream: Stream): boolean {
    return stream.id <= this.#takenId;
  }

  /** Returns the pending output, to be written to the socket. */
  take(): Buffer[] {
    this.#isOutputPending = false;
    this.#takenId = this.#newestId;
    return this.#output.take();
  }

  /** Discards the pending output. */
  discard(): void {
    this.#output.take();
  }

  /** Reports that the collected output was passed to the socket. `isBlocked` is true if the socket's buffer is full. */
  taken(isBlocked: boolean): void {
    this.#isBlocked = isBlocked;
    if (!isBlocked) this.#pump();
  }

  /** Reports that all collected output has been written, so that its memory can be reused. */
  reuse(): void {
    this.#output.reuse();
  }

  #isFull(): boolean {
    return this.#isBlocked || this.#output.length >= outputBytes;
  }

  #sentEnd(stream: Stream): void {
    stream.hasSentEnd = true;
    this.#events.onSentEnd(stream);
  }

  #spend(stream: Stream, bytes: number): void {
    stream.sendWindow -= bytes;
    this.#window -= bytes;
    this.#dataFrames += 1;
    if (this.#pings.sending(bytes)) this.answerOwedPing();
  }

  #enqueue(stream: Stream): void {
    if (stream.isInLine) return;
    stream.isInLine = true;
    this.#ready.push(stream);
  }

  /** Sends queued data round-robin, one frame per stream. */
  #pump(): void {
    // A callback may queue more data re-entrantly. The running loop sends that too.
    if (this.#isPumping) return;
    this.#isPumping = true;
    try {
      this.#sendRoundRobin();
    } finally {
      this.#isPumping = false;
    }
  }

  #sendRoundRobin(): void {
    while (this.#readyStart < this.#ready.length && this.#window > 0 && !this.#isFull()) {
      const stream = this.#ready[this.#readyStart++] as Stream;
      if (this.#readyStart === this.#ready.length || this.#readyStart >= 1024) {
        this.#ready = this.#ready.slice(this.#readyStart);
        this.#readyStart = 0;
      }
      stream.isInLine = false;
      if (stream.queue !== undefined && stream.sendWindow > 0) this.#sendNext(stream, stream.queue);
    }
  }

  #sendNext(stream: Stream, queue: QueuedDataList): void {
    const first = queue[stream.queueStart];
    if (first === undefined)
      throw new ConnectionError(ErrorCode.INTERNAL_ERROR, "a stream's send queue is unexpectedly empty");
    const start = stream.queueOffset;
    const end = Math.min(first.bytes.length, start + Math.min(this.#maxFrameBytes, stream.sendWindow, this.#window));
    const isSent = end === first.bytes.length;
    const isLast = isSent && stream.queueStart === queue.length - 1;
    const closes = isLast && stream.end === 'plain';
    this.#spend(stream, end - start);
    this.#queuedBytes -= end - start;
    this.#dataFrame(stream, first.bytes, start, end, closes);
    stream.queueOffset = isSent ? 0 : end;
    if (isSent) queue[stream.queueStart++] = sent;
    if (2 * stream.queueStart >= queue.length) {
      queue.splice(0, stream.queueStart);
      stream.queueStart = 0;
    }
    if (isLast) stream.queue = undefined;
    else this.#enqueue(stream);
    if (closes) this.#sentEnd(stream);
    else if (isLast && stream.end !== undefined) this.finish(stream, stream.end);
    if (isSent) first.onSent();
  }

  #dataFrame(stream: Stream, data: Buffer, start: number, end: number, closes: boolean): void {
    const length = end - start;
    const isCopied = length <= copiedBytes;
    const at = this.frame(FrameType.DATA, closes ? FrameFlag.END_STREAM : 0, stream.id, isCopied ? length : 0);
    if (isCopied) {
      data.copy(this.#output.bytes, at, start, end);
      return;
    }
    // Rewrite the header with the length of the payload that is appended next.
    writeFrameHeader(
      this.#output.bytes,
      at - frameHeaderBytes,
      length,
      FrameType.DATA,
      closes ? FrameFlag.END_STREAM : 0,
      stream.id,
    );
    this.#output.append(data.subarray(start, end));
  }
}

/** The placeholder for a queue entry that has been sent, so that its bytes can be garbage collected. */
const sent = { bytes: Buffer.alloc(0), onSent(): void {} };

type QueuedDataList = NonNullable<Stream['queue']>;
