import { textOf } from '../arguments/bytes.js';

/** Each entry's header: the key's length, and the value's length plus one (0 for an absent key), in four bytes each. */
const headBytes = 8;
const smallestChunk = 4096;
const largestChunk = 1024 * 1024;

/** A chunk and how much of it is used. */
interface Chunk {
  readonly packed: Uint8Array;
  used: number;
}

/**
 * Stores copies of keys and values in a few large arrays. With one object per entry, V8's garbage collector would have
 * to move them all.
 */
export class PackedEntries {
  readonly #chunks: Chunk[] = [];
  #last: Chunk = { packed: new Uint8Array(0), used: 0 };

  /**
   * Adds an entry. `value` is `undefined` for an absent key. `many` is the expected number of entries of about this
   * size.
   */
  add(key: Uint8Array, value: Uint8Array | undefined, many: number): void {
    const valueLength = value?.length ?? 0;
    const size = headBytes + key.length + valueLength;
    if (this.#last.used + size > this.#last.packed.length) {
      const expected = Math.max(many * size, 2 * this.#last.packed.length);
      const wanted = Math.min(largestChunk, Math.max(smallestChunk, expected));
      this.#last = { packed: new Uint8Array(Math.max(wanted, size)), used: 0 };
      this.#chunks.push(this.#last);
    }
    const { packed, used: at } = this.#last;
    writeLength(packed, at, key.length);
    writeLength(packed, at + 4, value === undefined ? 0 : valueLength + 1);
    packed.set(key, at + headBytes);
    if (value !== undefined) packed.set(value, at + headBytes + key.length);
    this.#last.used = at + size;
  }

  /** Visits each key and value as Latin-1 strings, in insertion order. */
  visit(each: (key: string, value: string | undefined) => void): void {
    for (const { packed, used } of this.#chunks) {
      const lengths = new DataView(packed.buffer);
      for (let at = 0; at < used;) {
        const from = at + headBytes;
        const middle = from + lengths.getUint32(at, true);
        const valueLength = lengths.getUint32(at + 4, true);
        const end = middle + Math.max(0, valueLength - 1);
        each(textOf(packed, from, middle), valueLength === 0 ? undefined : textOf(packed, middle, end));
        at = end;
      }
    }
  }
}

function writeLength(packed: Uint8Array, at: number, length: number): void {
  packed[at] = length;
  packed[at + 1] = length >>> 8;
  packed[at + 2] = length >>> 16;
  packed[at + 3] = length >>> 24;
}
