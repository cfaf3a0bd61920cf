import { createHash } from 'node:crypto';

/** Passes bytes through and computes their SHA-256. */
export class InfileDigest implements AsyncIterable<Uint8Array> {
  readonly #chunks: AsyncIterable<Uint8Array>;
  readonly #hash = createHash('sha256');

  constructor(chunks: AsyncIterable<Uint8Array>) {
    this.#chunks = chunks;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void> {
    for await (const chunk of this.#chunks) {
      this.#hash.update(chunk);
      yield chunk;
    }
  }

  /** The digest of the bytes read so far. */
  digest(): string {
    return this.#hash.copy().digest('hex');
  }
}
