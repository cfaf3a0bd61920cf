/** Heap bytes of a typed array and of the slot or small object that refers to it. */
const viewBytes = 128;

/**
 * Estimates the memory that a queue of byte arrays keeps alive. A view keeps its whole buffer alive, and small Node
 * buffers are views of an 8 KiB pool. A view of the same buffer as the previous one adds only its own length.
 */
export class RetainedBytes {
  #total = 0;
  #lastBuffer: ArrayBufferLike | undefined;

  get total(): number {
    return this.#total;
  }

  add({ buffer, length }: Uint8Array): void {
    this.#total += viewBytes + (buffer === this.#lastBuffer ? length : buffer.byteLength);
    this.#lastBuffer = buffer;
  }

  clear(): void {
    this.#total = 0;
    this.#lastBuffer = undefined;
  }
}
