import { gzipSync } from 'node:zlib';
import type { Connection } from '../connection/connection.js';
import { Stream } from '../connection/stream.js';
import { readUint32, writeUint32 } from '../frames/frame.js';
import { isHandedOver } from '../protocol/hand-over.js';
import { StatusCode } from '../protocol/status.js';
import { decompressors } from './encodings.js';

/** Before each message: a flag for compression and the length. */
const prefixBytes = 5;
/** A message is not trusted to be as long as it says: memory follows what has come. */
const firstBytes = 4096;
/** Shorter ones get longer with a gzip header, or hardly shorter. */
const worthCompressing = 1024;

const mebibyte = 1024 * 1024;

const nothingBefore = Buffer.alloc(0);
function nothing(): void {}

/** What unfinished messages of one connection may take, in bytes: the longest has to fit in beside others. */
export function keptBytesFor(maxReceiveBytes: number): number {
  return Math.max(256 * mebibyte, maxReceiveBytes + 64 * mebibyte);
}

/** A message with its prefix, not packed: a copy, which is sent as it is. */
export function frameMessage(message: Uint8Array): Buffer {
  const framed = Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = 0;
  writeUint32(framed, 1, message.length);
  framed.set(message, prefixBytes);
  return framed;
}

/** A connection with what its calls share. */
export interface MessageLink {
  readonly connection: Connection;
  /** Longest message accepted, in bytes, unpacked. */
  readonly maxReceiveBytes: number;
  /** Room for one prefix. */
  readonly prefix: Buffer;
}

/** A stream of length-prefixed messages: gRPC's layer between HTTP/2 and calls. */
export abstract class MessageStream extends Stream {
  /** How the peer packs its messages: its `grpc-encoding`. */
  protected encoding: string | undefined;
  /** Messages to the peer are packed with gzip when that makes them shorter. */
  protected isPacking = false;
  #prefix: Buffer | undefined;
  #prefixSeen = 0;
  /** A message of which the end is to come, `#length` bytes long when whole. */
  #message: Buffer | undefined;
  #seen = 0;
  #length = 0;
  #isPacked = false;

  /** A whole message, the receiver's alone. */
  protected abstract onMessage(message: Buffer): void;

  /** What came is no message, or too much: the call is to end with this status. */
  protected abstract onBadMessage(code: StatusCode, text: string): void;

  /** Sends a message; `onSent` is called when it is on its way, perhaps before this returns. */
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
      // A copy: the message is the caller's again as soon as this returns.
      const copy = Buffer.allocUnsafeSlow(prefixBytes + body.length);
      prefix.copy(copy);
      copy.set(body, prefixBytes);
      sender.queue(this, copy, onSent);
    }
    if (isEnd) sender.finish(this, 'plain');
  }

  /** Ends this side of the stream with a message from `frameMessage`, which must not change any more. */
  protected writeLast(link: MessageLink, framed: Buffer): void {
    const { sender } = link.connection;
    if (this.isPacking && framed.length - prefixBytes >= worthCompressing) {
      this.writeMessage(link, framed.subarray(prefixBytes), true, nothing);
    } else if (!sender.data(this, nothingBefore, framed, true)) {
      sender.queue(this, framed, nothing);
      sender.finish(this, 'plain');
    }
  }

  /** Cuts messages out of a piece of the body. */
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

  /** The body ended within a message. */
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
    let room = message;
    if (this.#seen + taken > room.length) {
      room = Buffer.allocUnsafeSlow(Math.min(this.#length, Math.max(room.length * 4, this.#seen + taken)));
      message.copy(room, 0, 0, this.#seen);
      this.#message = room;
    }
    bytes.copy(room, this.#seen, at, at + taken);
    this.#seen += taken;
    if (this.#seen === this.#length) {
      this.#message = undefined;
      link.connection.keep(this, -this.keptBytes);
      this.#deliver(link, room);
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

/** In the words of grpc-go, which programs look for. */
function tooLong(length: number, { maxReceiveBytes }: MessageLink): string {
  return `grpc: received message larger than max (${length} vs. ${maxReceiveBytes})`;
}

/** A copy: what the receiver does with its message must not reach the rest of the read, nor keep all of it alive. */
function copyOf(bytes: Buffer, start: number, end: number): Buffer {
  const copy = Buffer.allocUnsafe(end - start);
  bytes.copy(copy, 0, start, end);
  return copy;
}
