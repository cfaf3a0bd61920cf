import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { FrameType } from '../frames/frame.js';
import { FieldRole } from '../hpack/header-field.js';
import type { HeaderBlock } from '../hpack/header-block.js';
import type { ReceiveWindows } from './receive-windows.js';
import type { Sender } from './sender.js';
import { StreamTable } from './stream-table.js';
import type { Stream } from './stream.js';

/** The number of locally reset streams to remember, because their frames may still be in flight. */
const maxRemembered = 4096;
export const largestStreamId = 2 ** 31 - 1;

export interface StreamsOptions {
  readonly isServer: boolean;
  /** The maximum number of streams that the peer may have open. */
  readonly maxConcurrentStreams: number;
  readonly firstStreamId: number;
  /** Creates the object for a stream that the peer opens. */
  readonly accept: () => Stream;
  /** Called when a stream has closed, for any reason. */
  readonly onOver: (stream: Stream) => void;
  /** Called when the peer causes useless work. Throws if that happens too often. */
  readonly onWaste: () => void;
}

/** The streams of a connection and their state transitions (RFC 9113, sections 5 and 8.1). */
export class Streams {
  readonly #options: StreamsOptions;
  readonly #sender: Sender;
  readonly #windows: ReceiveWindows;
  readonly #table = new StreamTable();
  readonly #remembered = new Set<number>();
  #nextId: number;
  #lastPeerId = 0;
  /** The last stream ID announced in our GOAWAY. The peer's later streams are ignored. */
  refusedAbove = largestStreamId;

  constructor(options: StreamsOptions, sender: Sender, windows: ReceiveWindows) {
    this.#options = options;
    this.#sender = sender;
    this.#windows = windows;
    this.#nextId = options.firstStreamId;
  }

  get size(): number {
    return this.#table.size;
  }

  /** The newest stream that the peer opened. */
  get lastPeerId(): number {
    return this.#lastPeerId;
  }

  /** Whether stream IDs are left. They cannot be reused, so about a billion streams exhaust a connection. */
  get hasIds(): boolean {
    return this.#nextId <= largestStreamId;
  }

  all(): Stream[] {
    return this.#table.all();
  }

  open(stream: Stream, now: number): void {
    stream.id = this.#nextId;
    this.#nextId += 2;
    this.#add(stream, now);
  }

  /** Resets a stream in both directions. It receives no further callbacks. */
  reset(stream: Stream, code: number): void {
    if (!stream.isOpen) return;
    if (!stream.hasReceivedEnd) this.#remember(stream.id);
    this.#sender.numberFrame(FrameType.RST_STREAM, stream.id, code);
    this.remove(stream);
  }

  remove(stream: Stream): void {
    if (!stream.isOpen) return;
    stream.isOpen = false;
    this.#table.delete(stream);
    this.#sender.drop(stream);
    this.#windows.close(stream);
    this.#options.onOver(stream);
  }

  onSentEnd(stream: Stream): void {
    if (stream.hasReceivedEnd) this.remove(stream);
    // The response is complete, so the client need not send the rest of the request.
    else if (this.#options.isServer) this.reset(stream, ErrorCode.NO_ERROR);
  }

  onHeaders(streamId: number, block: HeaderBlock, isEnd: boolean, now: number): void {
    const stream = this.#table.get(streamId);
    if (stream !== undefined) this.#onBlock(stream, block, isEnd);
    else if (this.#options.isServer) this.#onRequest(streamId, block, isEnd, now);
    else this.#refuseIdle(streamId, 'headers');
  }

  /** Handles a piece of a body. `counted` is its flow-control size, which includes padding. */
  onData(streamId: number, bytes: Buffer, start: number, end: number, counted: number, isEnd: boolean): void {
    const stream = this.#table.get(streamId);
    if (stream === undefined) {
      this.#onLateData(streamId);
      return;
    }
    const problem = this.#receive(stream, end - start, counted, isEnd);
    if (problem !== undefined) {
      this.#break(stream, problem[0], problem[1]);
      return;
    }
    stream.hasReceivedEnd = isEnd;
    stream.onData(bytes, start, end, isEnd);
    if (isEnd) this.#onReceivedEnd(stream);
    else this.#windows.renew(stream);
  }

  /** Handles the peer's RST_STREAM. */
  onReset(streamId: number, code: number): void {
    const stream = this.#table.get(streamId);
    if (stream === undefined) {
      this.#refuseIdle(streamId, 'RST_STREAM');
      return;
    }
    this.remove(stream);
    stream.onReset(code, 'reset by the peer');
  }

  onWindowUpdate(streamId: number, increment: number): void {
    const stream = this.#table.get(streamId);
    if (stream === undefined) this.#refuseIdle(streamId, 'WINDOW_UPDATE');
    else if (increment === 0) this.#break(stream, ErrorCode.PROTOCOL_ERROR, 'WINDOW_UPDATE with an increment of 0');
    else if (!this.#sender.widenStream(stream, increment)) {
      this.#break(stream, ErrorCode.FLOW_CONTROL_ERROR, 'flow-control window exceeds 2^31 - 1');
    }
  }

  /** Returns when a stream was opened, or `undefined` if it is not open. */
  openedAt(streamId: number): number | undefined {
    return this.#table.get(streamId)?.openedAt;
  }

  /** Refuses the streams above `lastId`, which the peer has not processed. */
  onGoaway(lastId: number): void {
    for (const stream of this.#table.all()) {
      if (stream.id <= lastId || !stream.isOpen) continue;
      this.remove(stream);
      stream.onReset(ErrorCode.REFUSED_STREAM, 'the peer sent GOAWAY before processing the stream');
    }
  }

  /**
   * Resets all streams of a lost connection. A client's unsent streams count as refused, so that they can be retried.
   */
  abandon(reason: string): void {
    for (const stream of this.#table.all()) {
      if (!stream.isOpen) continue;
      const isUnsent = !this.#options.isServer && !this.#sender.hasLeft(stream);
      this.remove(stream);
      stream.onReset(isUnsent ? ErrorCode.REFUSED_STREAM : undefined, reason);
    }
  }

  #add(stream: Stream, now: number): void {
    stream.isOpen = true;
    stream.openedAt = now;
    this.#sender.openStream(stream);
    this.#windows.open(stream);
    this.#table.add(stream);
  }

  #remember(streamId: number): void {
    this.#remembered.add(streamId);
    if (this.#remembered.size <= maxRemembered) return;
    const [oldest] = this.#remembered;
    if (oldest !== undefined) this.#remembered.delete(oldest);
  }

  /** Resets a stream because of the peer's stream error. */
  #break(stream: Stream, code: number, reason: string): void {
    this.reset(stream, code);
    stream.onReset(code, reason);
  }

  /** Throws if the stream was never opened. Frames for a closed stream are ignored. */
  #refuseIdle(streamId: number, what: string): void {
    const isPeers = (streamId % 2 === 1) === this.#options.isServer;
    const isIdle = streamId === 0 || (isPeers ? streamId > this.#lastPeerId : streamId >= this.#nextId);
    if (isIdle) throw protocolError(`${what} for idle stream ${streamId}`);
  }

  #onReceivedEnd(stream: Stream): void {
    if (stream.hasSentEnd) this.remove(stream);
  }

  #receive(stream: Stream, bytes: number, counted: number, isEnd: boolean): readonly [number, string] | undefined {
    if (stream.hasReceivedEnd) return [ErrorCode.STREAM_CLOSED, 'DATA after END_STREAM'];
    if (!stream.hasReceivedHead) return [ErrorCode.PROTOCOL_ERROR, 'DATA before HEADERS'];
    if (!this.#windows.receiveOn(stream, counted)) {
      return [ErrorCode.FLOW_CONTROL_ERROR, "DATA exceeds the stream's flow-control window"];
    }
    if (stream.bodyLeft < 0) return undefined;
    stream.bodyLeft -= bytes;
    const fits = isEnd ? stream.bodyLeft === 0 : stream.bodyLeft >= 0;
    return fits ? undefined : [ErrorCode.PROTOCOL_ERROR, 'the body length does not match content-length'];
  }

  #onLateData(streamId: number): void {
    this.#refuseIdle(streamId, 'data');
    if (this.#remembered.has(streamId) || !this.#options.isServer) return;
    this.#options.onWaste();
    this.#sender.numberFrame(FrameType.RST_STREAM, streamId, ErrorCode.STREAM_CLOSED);
  }

  #onRequest(streamId: number, block: HeaderBlock, isEnd: boolean, now: number): void {
    if (streamId % 2 === 0) throw protocolError('a client opened a stream with an even id');
    if (streamId <= this.#lastPeerId) {
      if (this.#remembered.has(streamId)) return;
      throw new ConnectionError(ErrorCode.STREAM_CLOSED, 'HEADERS on a closed stream');
    }
    this.#lastPeerId = streamId;
    if (streamId > this.refusedAbove) return;
    const isFull = this.#table.size >= this.#options.maxConcurrentStreams;
    if (isFull || !isRequest(block)) {
      this.#options.onWaste();
      this.#remember(streamId);
      const code = isFull ? ErrorCode.REFUSED_STREAM : ErrorCode.PROTOCOL_ERROR;
      this.#sender.numberFrame(FrameType.RST_STREAM, streamId, code);
      return;
    }
    const stream = this.#options.accept();
    stream.id = streamId;
    this.#add(stream, now);
    this.#onHead(stream, block, isEnd);
  }

  #onBlock(stream: Stream, block: HeaderBlock, isEnd: boolean): void {
    if (stream.hasReceivedEnd) this.#break(stream, ErrorCode.STREAM_CLOSED, 'HEADERS after END_STREAM');
    else if (stream.hasReceivedHead) {
      const isTrailers = isEnd && block.isWellFormed && block.pseudo === 0;
      if (isTrailers) this.#deliver(stream, block, isEnd);
      else this.#break(stream, ErrorCode.PROTOCOL_ERROR, 'malformed trailers');
    } else if (!isResponse(block)) this.#break(stream, ErrorCode.PROTOCOL_ERROR, 'malformed headers');
    else if (!isInformational(block)) this.#onHead(stream, block, isEnd);
    else if (isEnd) this.#break(stream, ErrorCode.PROTOCOL_ERROR, 'an informational response with END_STREAM');
  }

  #onHead(stream: Stream, block: HeaderBlock, isEnd: boolean): void {
    stream.hasReceivedHead = true;
    stream.bodyLeft = block.contentLength;
    this.#deliver(stream, block, isEnd);
  }

  #deliver(stream: Stream, block: HeaderBlock, isEnd: boolean): void {
    stream.hasReceivedEnd = isEnd;
    if (isEnd && stream.bodyLeft > 0) {
      this.#break(stream, ErrorCode.PROTOCOL_ERROR, 'the body is shorter than content-length');
      return;
    }
    stream.onHeaders(block, isEnd);
    if (isEnd) this.#onReceivedEnd(stream);
  }
}

/**
 * Whether a header block is a valid request. An oversized block has lost its fields, but is accepted so that the gRPC
 * layer can respond with an error.
 */
function isRequest(block: HeaderBlock): boolean {
  const needed = FieldRole.method | FieldRole.scheme | FieldRole.path;
  return block.isTooLarge || (block.isWellFormed && (block.pseudo & ~FieldRole.authority) === needed);
}

function isResponse(block: HeaderBlock): boolean {
  return block.isTooLarge || (block.isWellFormed && block.pseudo === FieldRole.status);
}

/** Whether a response has a 1xx status. `:status` is its only pseudo-header field, and therefore its first field. */
function isInformational(block: HeaderBlock): boolean {
  return block.fields[0]?.value.startsWith('1') === true;
}

function protocolError(message: string): ConnectionError {
  return new ConnectionError(ErrorCode.PROTOCOL_ERROR, message);
}
