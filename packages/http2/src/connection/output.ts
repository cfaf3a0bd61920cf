const firstBytes = 8 * 1024;
const maxBytes = 64 * 1024;

/** Bytes to send. What is written here in one turn of the event loop leaves together. */
export class Output {
  /** Where `reserve` gives room. */
  bytes: Buffer = Buffer.allocUnsafeSlow(firstBytes);
  #start = 0;
  #end = 0;
  #sealed: Buffer[] = [];
  #sealedBytes = 0;

  /** Bytes not taken yet. */
  get length(): number {
    return this.#sealedBytes + this.#end - this.#start;
  }

  /** Room for `length` bytes, which the caller fills now: an offset into `bytes`. */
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

  /** Adds bytes without a copy; they must not change any more. */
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

  /** Everything taken so far has been read and may be written over. */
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
