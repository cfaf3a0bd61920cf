import { ConnectionError, ErrorCode } from './connection-error.js';
import { FrameFlag, FrameType, frameHeaderBytes, readUint24, readUint31 } from './frame.js';

/** `HTT`, the start of an HTTP/1 response, read as a frame length. */
const httpInText = 0x48_54_54;

/**
 * A parser that splits a byte stream into HTTP/2 frames. DATA is passed on in pieces as it arrives, without buffering.
 * Other frames, and padded DATA, are passed whole. The bytes are views that are valid only during the callback.
 */
export abstract class FrameReader {
  readonly #maxFrameBytes: number;
  /** An incomplete frame or frame header. `#have` bytes have arrived, and `#need` bytes complete it. */
  #partial: Buffer | undefined;
  #have = 0;
  #need = 0;
  #dataLeft = 0;
  #dataStream = 0;
  #dataFlags = 0;
  /** Whether parsing has stopped. Setting it takes effect even in the middle of a chunk. */
  protected stopped = false;

  constructor(maxFrameBytes: number) {
    this.#maxFrameBytes = maxFrameBytes;
  }

  /** Handles a complete frame, whose payload is `bytes` from `start` to `end`. */
  protected abstract onFrame(
    type: number,
    flags: number,
    streamId: number,
    bytes: Buffer,
    start: number,
    end: number,
  ): void;

  /** Handles the next piece of an unpadded DATA frame. `left` bytes of the frame are still to come. */
  protected abstract onData(
    flags: number,
    streamId: number,
    bytes: Buffer,
    start: number,
    end: number,
    left: number,
  ): void;

  /**
   * Parses a chunk from offset `from`. Throws `ConnectionError` for an oversized frame, and any error from the
   * callbacks.
   */
  protected readFrames(chunk: Buffer, from: number): void {
    const size = chunk.length;
    let at = from;
    while (at < size && !this.stopped) {
      if (this.#dataLeft > 0) at = this.#continueData(chunk, at);
      else if (this.#partial !== undefined) at = this.#fill(this.#partial, chunk, at);
      else if (size - at < frameHeaderBytes) {
        this.#keep(Buffer.allocUnsafe(frameHeaderBytes), chunk, at, frameHeaderBytes);
        return;
      } else at = this.#next(chunk, at);
    }
  }

  #next(chunk: Buffer, at: number): number {
    const length = this.#lengthAt(chunk, at);
    const type = chunk[at + 3] as number;
    const flags = chunk[at + 4] as number;
    const streamId = readUint31(chunk, at + 5);
    const start = at + frameHeaderBytes;
    const end = start + length;
    if (end <= chunk.length) {
      if (type === FrameType.DATA && (flags & FrameFlag.PADDED) === 0)
        this.onData(flags, streamId, chunk, start, end, 0);
      else this.onFrame(type, flags, streamId, chunk, start, end);
      return end;
    }
    if (type === FrameType.DATA && (flags & FrameFlag.PADDED) === 0) {
      this.#beginData(flags, streamId, length);
      return start;
    }
    this.#keep(Buffer.allocUnsafe(frameHeaderBytes + length), chunk, at, frameHeaderBytes + length);
    return chunk.length;
  }

  #lengthAt(bytes: Buffer, at: number): number {
    const length = readUint24(bytes, at);
    if (length <= this.#maxFrameBytes) return length;
    if (length === httpInText)
      throw new ConnectionError(ErrorCode.PROTOCOL_ERROR, 'the peer speaks HTTP/1, and gRPC needs HTTP/2');
    throw new ConnectionError(
      ErrorCode.FRAME_SIZE_ERROR,
      `frame of ${length} bytes exceeds the limit of ${this.#maxFrameBytes}`,
    );
  }

  #beginData(flags: number, streamId: number, length: number): void {
    this.#dataFlags = flags;
    this.#dataStream = streamId;
    this.#dataLeft = length;
  }

  #continueData(chunk: Buffer, at: number): number {
    const end = Math.min(chunk.length, at + this.#dataLeft);
    this.#dataLeft -= end - at;
    this.onData(this.#dataFlags, this.#dataStream, chunk, at, end, this.#dataLeft);
    return end;
  }

  #keep(partial: Buffer, chunk: Buffer, at: number, need: number): void {
    this.#partial = partial;
    this.#have = chunk.copy(partial, 0, at);
    this.#need = need;
  }

  #fill(partial: Buffer, chunk: Buffer, at: number): number {
    const taken = chunk.copy(partial, this.#have, at, at + this.#need - this.#have);
    this.#have += taken;
    if (this.#have === this.#need) this.#filled(partial);
    return at + taken;
  }

  #filled(partial: Buffer): void {
    const length = this.#lengthAt(partial, 0);
    const type = partial[3] as number;
    const flags = partial[4] as number;
    const streamId = readUint31(partial, 5);
    const isPlainData = type === FrameType.DATA && (flags & FrameFlag.PADDED) === 0;
    if (this.#need === frameHeaderBytes && length > 0 && !isPlainData) {
      const whole = Buffer.allocUnsafe(frameHeaderBytes + length);
      partial.copy(whole, 0, 0, frameHeaderBytes);
      this.#partial = whole;
      this.#need = whole.length;
      return;
    }
    this.#partial = undefined;
    if (isPlainData && length > 0) this.#beginData(flags, streamId, length);
    else if (isPlainData) this.onData(flags, streamId, partial, frameHeaderBytes, frameHeaderBytes, 0);
    else this.onFrame(type, flags, streamId, partial, frameHeaderBytes, partial.length);
  }
}
