import { crc32c } from './mvcc/crc32c.js';

/**
 * A map from keys to positive 32-bit numbers, for estimates over more keys than the heap holds. It keeps only a hash of
 * each key, outside the heap. Among ten million keys, about one in a thousand is mistaken for an earlier one.
 */
export class KeyStates {
  /** A hash table with linear probing. Each slot is a hash and its number, which is 0 if the slot is free. */
  #slots = new Uint32Array(2 * 1024);
  #size = 0;

  /** Replaces a key's number with the result of `next`, which receives 0 for a new key. */
  update(key: Uint8Array, next: (state: number) => number): void {
    const hash = crc32c(key) >>> 0;
    const at = this.#slotOf(hash);
    const state = this.#slots[at + 1]!;
    this.#slots[at] = hash;
    this.#slots[at + 1] = next(state);
    if (state === 0 && 3 * ++this.#size > this.#slots.length) this.#grow();
  }

  #slotOf(hash: number): number {
    const slots = this.#slots;
    let at = (2 * hash) % slots.length;
    while (slots[at + 1] !== 0 && slots[at] !== hash) at = (at + 2) % slots.length;
    return at;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Uint32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) {
      if (old[at + 1] !== 0) this.#slots.set(old.subarray(at, at + 2), this.#slotOf(old[at]!));
    }
  }
}
