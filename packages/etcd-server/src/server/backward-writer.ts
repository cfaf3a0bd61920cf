import type { etcdserverpb as rpc } from '@tikv-client/etcd-proto';
import { numberBytes, writeNumber } from './encode-fields.js';
import { maxHeaderBytes, writeHeader } from './encode-header.js';

const delimited = 2;

/**
 * Writes a protobuf message back to front, so that the length of a nested message is known when its prefix is written.
 */
export class BackwardWriter {
  readonly #out: Buffer;
  #position: number;

  /** `maxBytes` is an upper bound of the message's size. */
  constructor(maxBytes: number) {
    // `header` uses the start of the buffer as scratch space.
    this.#out = Buffer.allocUnsafe(maxHeaderBytes + maxBytes);
    this.#position = this.#out.length;
  }

  /** The offset at which the written bytes begin. */
  get position(): number {
    return this.#position;
  }

  finish(): Uint8Array {
    return this.#out.subarray(this.#position);
  }

  /** Writes a safe integer. 0 is omitted, as in proto3. */
  number(field: number, value: number): void {
    if (value > 0) this.#head(field << 3, value);
  }

  bytes(field: number, bytes: Uint8Array): void {
    this.raw(bytes);
    this.#head((field << 3) | delimited, bytes.length);
  }

  /** Writes fields that are already encoded. */
  raw(bytes: Uint8Array): void {
    this.#position -= bytes.length;
    this.#out.set(bytes, this.#position);
  }

  /** Turns everything written since the position was `end` into a nested message. */
  wrap(field: number, end: number): void {
    this.#head((field << 3) | delimited, end - this.#position);
  }

  /** Writes the response header, which is field 1 of every response. */
  header(header: rpc.ResponseHeader): void {
    const length = writeHeader(header, this.#out);
    this.#position -= length;
    this.#out.copyWithin(this.#position, 0, length);
  }

  #head(tag: number, value: number): void {
    this.#position -= numberBytes(value);
    writeNumber(this.#out, this.#position, tag, value);
  }
}
