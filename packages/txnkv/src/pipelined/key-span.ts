import { compareBytes, nextKey } from '@tikv-client/codec';
import type { KeyBounds } from '../arguments/key-bounds.js';

/** The lowest and the highest of a set of keys that is too large to keep. */
export class KeySpan {
  #ends: { first: Uint8Array; last: Uint8Array } | undefined;

  /** The smallest range that contains all keys, or `undefined` if there are none. */
  get bounds(): KeyBounds | undefined {
    return this.#ends === undefined ? undefined : { start: this.#ends.first, end: nextKey(this.#ends.last) };
  }

  add(key: Uint8Array): void {
    const ends = (this.#ends ??= { first: key, last: key });
    if (compareBytes(key, ends.first) < 0) ends.first = key;
    if (compareBytes(key, ends.last) > 0) ends.last = key;
  }

  /** False if the key was certainly not added. */
  mayHave(key: Uint8Array): boolean {
    const ends = this.#ends;
    return ends !== undefined && compareBytes(ends.first, key) <= 0 && compareBytes(key, ends.last) <= 0;
  }
}
