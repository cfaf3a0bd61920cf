import type { HeaderBlock } from '../hpack/header-block.js';
import type { HeaderPair, HeaderTemplate } from '../hpack/hpack-encoder.js';

/** Data that is waiting for a flow-control window or the socket. */
export interface QueuedData {
  /** The data to send. */
  readonly bytes: Buffer;
  /** Called when the last byte has been written to the output. */
  readonly onSent: () => void;
}

/** How a stream's sending half ends after its data: with END_STREAM on a DATA frame (`'plain'`), or with trailers. */
export type StreamEnd =
  | 'plain'
  | { readonly template: HeaderTemplate; readonly extra: readonly HeaderPair[] | undefined };

/** One stream of a `Connection`. Subclasses handle its headers and data. Only the connection may modify its fields. */
export abstract class Stream {
  /** The stream ID, or 0 until the stream is opened. */
  id = 0;
  /** Whether the stream has been opened and is neither reset nor closed in both directions. */
  isOpen = false;
  /** Whether this side has sent END_STREAM. */
  hasSentEnd = false;
  /** Whether the peer's headers have arrived. */
  hasReceivedHead = false;
  /** Whether the peer has sent END_STREAM. */
  hasReceivedEnd = false;
  /** The bytes that this side may still send. */
  sendWindow = 0;
  /** The bytes that the peer may still send. */
  receiveWindow = 0;
  /** The size to which `receiveWindow` is replenished. It grows on busy streams. */
  receiveTarget = 0;
  /** Whether backpressure is applied, so that the receive window is not replenished. */
  isHeld = false;
  /** The body bytes still expected, or -1 without a content-length. */
  bodyLeft = -1;
  /** The buffered bytes of an incomplete message. */
  keptBytes = 0;
  /** The time at which the stream was opened, in milliseconds. */
  openedAt = 0;
  /** The data waiting to be sent, if any. */
  queue: QueuedData[] | undefined;
  /** The index of the first unsent entry of `queue`. An index avoids `shift`, which would copy a long queue. */
  queueStart = 0;
  /** The bytes of that entry that have been sent. */
  queueOffset = 0;
  /** The pending end of the stream, if `finish` was called while data was queued. */
  end: StreamEnd | undefined;
  /** Whether the stream is in the sender's round-robin queue. */
  isInLine = false;

  /** Handles the headers, or the trailers if `isEnd` is true and headers arrived earlier. */
  abstract onHeaders(block: HeaderBlock, isEnd: boolean): void;

  /** Handles body bytes from `start` to `end`. The view is valid only during the call. */
  abstract onData(bytes: Buffer, start: number, end: number, isEnd: boolean): void;

  /**
   * Handles a reset by the peer or because of the peer's error. `code` is an `ErrorCode`, or `undefined` if the whole
   * connection is lost.
   */
  abstract onReset(code: number | undefined, reason: string): void;
}
