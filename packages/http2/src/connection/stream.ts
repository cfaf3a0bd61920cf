import type { HeaderBlock } from '../hpack/header-block.js';
import type { HeaderPair, HeaderTemplate } from '../hpack/hpack-encoder.js';

/** Data that waits for the peer's windows or for the socket. */
export interface QueuedData {
  readonly bytes: Buffer;
  /** The last of it has been handed to the socket's side. */
  readonly onSent: () => void;
}

/** How the sending half of a stream ends once its data is out. */
export type StreamEnd =
  | 'plain'
  | { readonly template: HeaderTemplate; readonly extra: readonly HeaderPair[] | undefined };

/** One stream of a connection. The layer above extends it with what it does with headers and data; the fields are the connection's. */
export abstract class Stream {
  /** 0 until the stream is open. */
  id = 0;
  /** Between `open` and the end of both halves, or a reset. */
  isOpen = false;
  /** This side has sent its end. */
  hasSentEnd = false;
  hasReceivedHead = false;
  hasReceivedEnd = false;
  sendWindow = 0;
  receiveWindow = 0;
  /** What `receiveWindow` is brought back to; it grows while the stream brings much. */
  receiveTarget = 0;
  /** Whoever takes the data needs time: the window is not renewed meanwhile. */
  isHeld = false;
  /** Bytes of the body still to come; -1 when no content-length was given. */
  bodyLeft = -1;
  /** Bytes of an unfinished message that the layer above keeps. */
  keptBytes = 0;
  openedAt = 0;
  queue: QueuedData[] | undefined;
  /** Index of the first entry of `queue` that is not out yet. `shift` would copy a long queue for every message. */
  queueStart = 0;
  /** Bytes of that entry that are out. */
  queueOffset = 0;
  /** Set once `finish` was called with data still in the queue. */
  end: StreamEnd | undefined;
  /** It stands in the line of streams that can send. */
  isInLine = false;

  /** A head, or trailers when `isEnd` and there was a head. */
  abstract onHeaders(block: HeaderBlock, isEnd: boolean): void;

  /** Body bytes from `start` to `end`: a view, valid during the call. */
  abstract onData(bytes: Buffer, start: number, end: number, isEnd: boolean): void;

  /**
   * The stream is over before its time: reset by the peer, or for an error of the peer's. `code` is an `ErrorCode`; undefined when
   * the whole connection is gone.
   */
  abstract onReset(code: number | undefined, reason: string): void;
}
