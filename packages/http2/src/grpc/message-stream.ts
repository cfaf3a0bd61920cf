import { gzipSync } from 'node:zlib';
import type { Connection } from '../connection/connection.js';
import { Stream } from '../connection/stream.js';
import { readUint32, writeUint32 } from '../frames/frame.js';
import { isHandedOver } from '../protocol/hand-over.js';
import { StatusCode } from '../protocol/status.js';
import { decompressors } from './encodings.js';

/** The size of a message's prefix: a compression flag and the length. */
const prefixBytes = 5;
/**
 * The initial buffer of an incomplete message. The declared length is not trusted, so the buffer grows as data arrives.
 */
const firstBytes = 4096;
/** The minimum message size to compress. For shorter messages, the gzip header outweighs most of the gain. */
const worthCompressing = 1024;

const mebibyte = 1024 * 1024;

const nothingBefore = Buffer.alloc(0);
function nothing(): void {}

/** Returns the memory limit for a connection's incomplete messages. The largest message must fit alongside others. */
export function keptBytesFor(maxReceiveBytes: number): number {
  return Math.max(256 * mebibyte, maxReceiveBytes + 64 * mebibyte);
}

/** Returns an uncompressed copy of a message with its prefix, ready to send. */
export function frameMessage(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = 0;
  writeUint32(framed, 1, message.length);
  framed.set(message, prefixBytes);
  return framed;
}

/** A connection and the state that its calls share. */
export interface MessageLink {
  readonly connection: Connection;
  /** The maximum size of a received message after decompression, in bytes. */
  readonly maxReceiveBytes: number;
  /** A scratch buffer for one prefix. */
  readonly prefix: Buffer;
}

/** A stream of length-prefixed messages: gRPC's layer between HTTP/2 and calls. */
export abstract class MessageStream extends Stream {
  /** The peer's `grpc-encoding`. */
  protected encoding: string | undefined;
  /** Whether sent messages are compressed with gzip when that makes them shorter. */
  protected isPacking = false;
  #prefix: Buffer | undefined;
  #prefixSeen = 0;
  /** The buffer of an incomplete message, whose full size is `#length`. */
  #message: Buffer | undefined;
  #seen = 0;
  #length = 0;
  #isPacked = false;

  /** Handles a complete message. The receiver owns the buffer. */
  protected abstract onMessage(message: Buffer): void;

  /** Handles a malformed or oversized message. The call must end with this status. */
  protected abstract onBadMessage(code: StatusCode, text: string): void;

  /** Sends a message. `onSent` is called when it has been written to the output, possibly before this returns. */
  protected writeMessage(link: MessageLink, message: Uint8Array, isEnd: boolean, onSent: () => void): void {
    const packed = this.isPacking && message.length >= worthCompressing ? gzipSync(message) : message;
    const isPacked = packed.length < message.length;
    const body = isPacked ? packed : message;
    const { prefix } = link;
    const { sender } = link.connection;
    prefix[0] = isPacked ? 1 : 0;
    writeUint32(prefix, 1, body.length);
    if (sender.data(this, prefix, body, isEnd)) {
      onSent();
      return;
    }
    if (isHandedOver(body)) {
      sender.queue(this, Buffer.from(prefix), nothing);
      sender.queue(this, Buffer.from(body.buffer, body.byteOffset, body.length), onSent);
    } else {
      // Copy the message, because the caller may modify it as soon as this returns.
      const copy = Buffer.allocUnsafeSlow(prefixBytes + body.length);
      prefix.copy(copy);
      copy.set(body, prefixBytes);
      sender.queue(this, copy, onSent);
    }
    if (isEnd) sender.finish(this, 'plain');
  }

  /** Sends a message from `frameMessage` and half-closes the stream. The buffer must not be modified afterwards. */
  protected writeLast(link: MessageLink, framed: Buffer): void {
    const { sender } = link.connection;
    if (this.isPacking && framed.length - prefixBytes >= worthCompressing) {
      this.writeMessage(link, framed.subarray(prefixBytes), true, nothing);
    } else if (!sender.data(this, nothingBefore, framed, true)) {
      sender.queue(this, framed, nothing);
      sender.finish(this, 'plain');
    }
  }

  /** Parses messages from a piece of the body. */
  protected readMessages(link: MessageLink, bytes: Buffer, start: number, end: number): void {
    let at = start;
    while (at < end && this.isOpen) {
      if (this.#message !== undefined) at = this.#fill(link, this.#message, bytes, at, end);
      else if (this.#prefixSeen === 0 && end - at >= prefixBytes) {
        at = this.#begin(link, bytes, at, bytes, at + prefixBytes, end);
      } else {
        this.#prefix ??= Buffer.allocUnsafe(prefixBytes);
        const taken = bytes.copy(
          this.#prefix,
          this.#prefixSeen,
          at,
          Math.min(end, at + prefixBytes - this.#prefixSeen),
        );
        this.#prefixSeen += taken;
        at += taken;
        if (this.#prefixSeen < prefixBytes) return;
        this.#prefixSeen = 0;
        at = this.#begin(link, this.#prefix, 0, bytes, at, end);
      }
    }
  }

  /** Whether a message has been received only in part. */
  protected get isWithinMessage(): boolean {
    return this.#message !== undefined || this.#prefixSeen > 0;
  }

  #begin(link: MessageLink, prefix: Buffer, prefixAt: number, bytes: Buffer, start: number, end: number): number {
    const flag = prefix[prefixAt] as number;
    const length = readUint32(prefix, prefixAt + 1);
    if (flag > 1 || length > link.maxReceiveBytes) {
      if (flag > 1) this.onBadMessage(StatusCode.INTERNAL, `invalid message flags: ${flag}`);
      else this.onBadMessage(StatusCode.RESOURCE_EXHAUSTED, tooLong(length, link));
      return end;
    }
    this.#isPacked = flag === 1;
    if (end - start >= length) {
      this.#deliver(link, copyOf(bytes, start, start + length));
      return start + length;
    }
    this.#message = Buffer.allocUnsafeSlow(Math.min(length, Math.max(firstBytes, end - start)));
    this.#seen = 0;
    this.#length = length;
    return start;
  }

  #fill(link: MessageLink, message: Buffer, bytes: Buffer, at: number, end: number): number {
    const taken = Math.min(this.#length - this.#seen, end - at);
    let buffer = message;
    if (this.#seen + taken > buffer.length) {
      buffer = Buffer.allocUnsafeSlow(Math.min(this.#length, Math.max(buffer.length * 4, this.#seen + taken)));
      message.copy(buffer, 0, 0, this.#seen);
      this.#message = buffer;
    }
    bytes.copy(buffer, this.#seen, at, at + taken);
    this.#seen += taken;
    if (this.#seen === this.#length) {
      this.#message = undefined;
      link.connection.keep(this, -this.keptBytes);
      this.#deliver(link, buffer);
    } else if (!link.connection.keep(this, taken)) {
      this.onBadMessage(StatusCode.RESOURCE_EXHAUSTED, 'the connection has too many unfinished messages');
    }
    return at + taken;
  }

  #deliver(link: MessageLink, message: Buffer): void {
    link.connection.earn();
    if (!this.#isPacked) {
      this.onMessage(message);
      return;
    }
    const decompress = decompressors.get(this.encoding);
    if (decompress === undefined) {
      this.onBadMessage(StatusCode.INTERNAL, 'a message is compressed, but grpc-encoding is missing or unsupported');
      return;
    }
    let unpacked: Buffer;
    try {
      unpacked = decompress(message, { maxOutputLength: Math.max(1, link.maxReceiveBytes) });
    } catch (error) {
      const isTooLong = error instanceof RangeError;
      const code = isTooLong ? StatusCode.RESOURCE_EXHAUSTED : StatusCode.INTERNAL;
      const unpackedTooLong = `grpc: received message after decompression larger than max ${link.maxReceiveBytes}`;
      this.onBadMessage(code, isTooLong ? unpackedTooLong : 'cannot decompress a message');
      return;
    }
    this.onMessage(unpacked);
  }
}

/** Returns grpc-go's error message, which programs match on. */
function tooLong(length: number, { maxReceiveBytes }: MessageLink): string {
  return `grpc: received message larger than max (${length} vs. ${maxReceiveBytes})`;
}

/** Copies a message, so that the receiver can neither modify nor retain the rest of the read buffer. */
function copyOf(bytes: Buffer, start: number, end: number): Buffer {
  const copy = Buffer.allocUnsafe(end - start);
  bytes.copy(copy, 0, start, end);
  return copy;
}
