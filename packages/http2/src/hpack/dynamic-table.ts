import type { HeaderField } from './header-field.js';

/**
 * The dynamic table of one direction (RFC 7541, section 2.3.2). The newest field has index 0, and the oldest is evicted
 * first.
 */
export class DynamicTable {
  readonly #onEvicted: ((field: HeaderField, ordinal: number) => void) | undefined;
  #ring: (HeaderField | undefined)[] = Array.from({ length: 64 }, () => undefined);
  #count = 0;
  #size = 0;
  #capacity: number;
  #inserted = 0;
  #version = 0;

  constructor(capacity: number, onEvicted?: (field: HeaderField, ordinal: number) => void) {
    this.#capacity = capacity;
    this.#onEvicted = onEvicted;
  }

  get count(): number {
    return this.#count;
  }

  /** In bytes, as `HeaderField.size` counts them. */
  get size(): number {
    return this.#size;
  }

  get capacity(): number {
    return this.#capacity;
  }

  /**
   * The number of fields inserted so far. A field's ordinal is the value that this had before the field was inserted.
   */
  get inserted(): number {
    return this.#inserted;
  }

  /** A counter that changes whenever an index may refer to a different field. */
  get version(): number {
    return this.#version;
  }

  at(index: number): HeaderField | undefined {
    return index < this.#count ? this.#ring[(this.#inserted - 1 - index) & (this.#ring.length - 1)] : undefined;
  }

  /** A field larger than the table empties it and is not kept. */
  insert(field: HeaderField): void {
    const { size } = field;
    this.#version += 1;
    this.#shrinkTo(Math.max(0, this.#capacity - size));
    if (size > this.#capacity) return;
    if (this.#count === this.#ring.length) this.#widen();
    this.#ring[this.#inserted & (this.#ring.length - 1)] = field;
    this.#inserted += 1;
    this.#count += 1;
    this.#size += size;
  }

  resize(capacity: number): void {
    this.#version += 1;
    this.#capacity = capacity;
    this.#shrinkTo(capacity);
  }

  #shrinkTo(size: number): void {
    while (this.#size > size) {
      const ordinal = this.#inserted - this.#count;
      const slot = ordinal & (this.#ring.length - 1);
      const oldest = this.#ring[slot] as HeaderField;
      this.#ring[slot] = undefined;
      this.#count -= 1;
      this.#size -= oldest.size;
      this.#onEvicted?.(oldest, ordinal);
    }
  }

  #widen(): void {
    const old = this.#ring;
    const wider: (HeaderField | undefined)[] = Array.from({ length: old.length * 2 }, () => undefined);
    for (let ordinal = this.#inserted - this.#count; ordinal < this.#inserted; ordinal++) {
      wider[ordinal & (wider.length - 1)] = old[ordinal & (old.length - 1)];
    }
    this.#ring = wider;
  }
}
