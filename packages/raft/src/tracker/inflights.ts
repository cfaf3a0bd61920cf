import { RaftInvariantError } from '../errors.js';

/**
 * The unacknowledged appends to one follower, each identified by the index of its last entry. It limits their number
 * and total size. One message may exceed the size limit.
 */
export class Inflights {
  readonly #maxCount: number;
  readonly #maxBytes: number;
  /** The appends in flight are those from `#head` on. */
  #indexes: bigint[] = [];
  #sizes: number[] = [];
  #head = 0;
  #bytes = 0;

  constructor(maxCount: number, maxBytes: number) {
    this.#maxCount = maxCount;
    this.#maxBytes = maxBytes;
  }

  get count(): number {
    return this.#indexes.length - this.#head;
  }

  get full(): boolean {
    return this.count === this.#maxCount || this.#bytes >= this.#maxBytes;
  }

  add(index: bigint, bytes: number): void {
    if (this.full) throw new RaftInvariantError('cannot add into a Full inflights');
    this.#indexes.push(index);
    this.#sizes.push(bytes);
    this.#bytes += bytes;
  }

  /** Frees the appends that an acknowledgement of `index` covers. */
  freeTo(index: bigint): void {
    const { length } = this.#indexes;
    while (this.#head < length && this.#indexes[this.#head]! <= index) this.#bytes -= this.#sizes[this.#head++]!;
    if (this.#head === length) this.reset();
    else if (this.#head >= 64 && this.#head * 2 >= length) {
      this.#indexes = this.#indexes.slice(this.#head);
      this.#sizes = this.#sizes.slice(this.#head);
      this.#head = 0;
    }
  }

  reset(): void {
    if (this.#indexes.length > 0) {
      this.#indexes.length = 0;
      this.#sizes.length = 0;
    }
    this.#head = 0;
    this.#bytes = 0;
  }
}
