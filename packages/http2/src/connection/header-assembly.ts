import { ConnectionError, ErrorCode } from '../frames/connection-error.js';
import { FrameFlag, readUint31 } from '../frames/frame.js';
import type { HeaderBlock } from '../hpack/header-block.js';
import { HpackDecoder } from '../hpack/hpack-decoder.js';
import { withoutPadding } from './padding.js';

const headerTableBytes = 4096;

/** Reassembles header blocks from HEADERS and CONTINUATION frames, and decodes them in order. */
export class HeaderAssembly {
  readonly #maxBytes: number;
  readonly #decoder: HpackDecoder;
  readonly #onBlock: (streamId: number, block: HeaderBlock, isEnd: boolean) => void;
  #streamId = 0;
  #isEnd = false;
  #parts: Buffer[] = [];
  #bytes = 0;

  /** `maxListBytes` is SETTINGS_MAX_HEADER_LIST_SIZE. An encoded block may exceed it by at most one frame. */
  constructor(
    maxListBytes: number,
    maxFrameBytes: number,
    onBlock: (streamId: number, block: HeaderBlock, isEnd: boolean) => void,
  ) {
    this.#maxBytes = maxListBytes + maxFrameBytes;
    this.#decoder = new HpackDecoder(headerTableBytes, maxListBytes);
    this.#onBlock = onBlock;
  }

  /** The stream with an incomplete block, or 0. Only a CONTINUATION of that stream may come next. */
  get streamId(): number {
    return this.#streamId;
  }

  onHeaders(flags: number, streamId: number, bytes: Buffer, start: number, end: number): void {
    if (streamId === 0) throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'HEADERS on stream 0');
    const isPadded = (flags & FrameFlag.PADDED) !== 0;
    const to = isPadded ? withoutPadding(bytes, start, end) : end;
    let from = isPadded ? start + 1 : start;
    if ((flags & FrameFlag.PRIORITY) !== 0) {
      if (to - from < 5)
        throw new ConnectionError(ErrorCode.FRAME_SIZE_ERROR, 'HEADERS too short for the priority fields');
      if (readUint31(bytes, from) === streamId) {
        throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'a stream depends on itself');
      }
      from += 5;
    }
    const isEnd = (flags & FrameFlag.END_STREAM) !== 0;
    if ((flags & FrameFlag.END_HEADERS) !== 0) {
      this.#onBlock(streamId, this.#decoder.decode(bytes, from, to), isEnd);
      return;
    }
    this.#streamId = streamId;
    this.#isEnd = isEnd;
    this.#bytes = to - from;
    this.#parts = [Buffer.from(bytes.subarray(from, to))];
  }

  onContinuation(flags: number, bytes: Buffer, start: number, end: number): void {
    const streamId = this.#streamId;
    if (streamId === 0)
      throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'CONTINUATION without a preceding HEADERS frame');
    this.#bytes += end - start;
    if (this.#bytes > this.#maxBytes) {
      throw new ConnectionError(ErrorCode.ENHANCE_YOUR_CALM, `header block exceeds ${this.#maxBytes} bytes`);
    }
    this.#parts.push(Buffer.from(bytes.subarray(start, end)));
    if ((flags & FrameFlag.END_HEADERS) === 0) return;
    const whole = Buffer.concat(this.#parts);
    this.#parts = [];
    this.#streamId = 0;
    this.#onBlock(streamId, this.#decoder.decode(whole, 0, whole.length), this.#isEnd);
  }
}
