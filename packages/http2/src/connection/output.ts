const firstBytes = 8 * 1024;
const maxBytes = 64 * 1024;

/**
 * The output buffer of a connection. It accumulates frames until `take` collects them, so that they are sent together.
 */
export class Output {
  /** The buffer in which `reserve` allocates. */
  bytes: Buffer = Buffer.allocUnsafeSlow(firstBytes);
  #start = 0;
  #end = 0;
  #sealed: Buffer[] = [];
  #sealedBytes = 0;

  /** The number of bytes that `take` has not collected yet. */
  get length(): number {
    return this.#sealedBytes + this.#end - this.#start;
  }

  /** Reserves `length` bytes, and returns their offset in `bytes`. The caller must fill them immediately. */
  reserve(length: number): number {
    if (this.#end + length > this.bytes.length) {
      this.#seal();
      this.bytes = Buffer.allocUnsafeSlow(Math.max(length, Math.min(maxBytes, this.bytes.length * 2)));
      this.#start = 0;
      this.#end = 0;
    }
    const at = this.#end;
    this.#end += length;
    return at;
  }

  /** Appends bytes without copying. They must not be modified afterwards. */
  append(piece: Buffer): void {
    this.#seal();
    this.#sealed.push(piece);
    this.#sealedBytes += piece.length;
  }

  take(): Buffer[] {
    this.#seal();
    const taken = this.#sealed;
    this.#sealed = [];
    this.#sealedBytes = 0;
    return taken;
  }

  /** Reuses the buffer. Call it only when all collected bytes have been written. */
  reuse(): void {
    if (this.length > 0) return;
    this.#start = 0;
    this.#end = 0;
  }

  #seal(): void {
    if (this.#end === this.#start) return;
    this.#sealed.push(this.bytes.subarray(this.#start, this.#end));
    this.#sealedBytes += this.#end - this.#start;
    this.#start = this.#end;
  }
}
