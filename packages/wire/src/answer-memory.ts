import { markAsUntransferable } from 'node:worker_threads';

/**
 * The maximum length of a byte string that shares a buffer (a chunk) with its neighbours. For longer strings, a
 * separate buffer adds little overhead.
 */
const maxSharedBytes = 512;
/** The size of a shared chunk, which is the most memory that one retained short array keeps alive. */
const chunkBytes = 2048;

/**
 * Copies byte strings out of one response. Long strings get a separate buffer, and short ones share copied chunks of
 * the message. A separate buffer costs V8 twice the objects and, from 65 bytes on, a `malloc`.
 *
 * The arrays do not overlap, so the caller may modify them. Transferring a chunk to another thread would detach the
 * neighbouring arrays, so chunks are marked untransferable, like Node's buffer pool. Node 20 ignores that mark when a
 * byte stream takes the buffer.
 */
export class AnswerMemory {
  readonly #message: Uint8Array;
  #chunk: ArrayBuffer = noChunk;
  /** The chunk's range in the message. */
  #from = 0;
  #to = 0;
  /**
   * Whether the previous string was long. If so, the next short string, usually a key between two long values, starts
   * no new chunk, because it would be alone in that chunk.
   */
  #wasLong = false;

  constructor(message: Uint8Array) {
    // Wrap the message in a plain `Uint8Array`, whose `slice` copies. A Buffer's `slice` would return a view.
    this.#message = new Uint8Array(message.buffer, message.byteOffset, message.length);
  }

  /** Copies the bytes from `start` to `end`. Ranges must be requested in ascending order. */
  copy(start: number, end: number): Uint8Array {
    const length = end - start;
    const isLong = length > maxSharedBytes;
    // The message's last string would fill a new chunk, which would look like a separate buffer but not be transferable.
    if (isLong || (end > this.#to && (this.#wasLong || end === this.#message.length))) {
      this.#wasLong = isLong;
      return this.#message.slice(start, end);
    }
    if (end > this.#to) {
      const chunk = this.#message.slice(start, start + chunkBytes);
      this.#chunk = chunk.buffer as ArrayBuffer;
      this.#from = start;
      this.#to = start + chunk.length;
      markAsUntransferable(this.#chunk);
    }
    return new Uint8Array(this.#chunk, start - this.#from, length);
  }
}

const noChunk = new ArrayBuffer(0);
