import type { Stream } from './stream.js';

const slots = 1024;

/**
 * The open streams by ID. Most streams are short-lived and have sequential IDs, so they fit in a ring indexed by ID. A
 * stream whose slot is taken goes into a map.
 */
export class StreamTable {
  readonly #ring: (Stream | undefined)[] = [];
  readonly #others = new Map<number, Stream>();
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(id: number): Stream | undefined {
    const stream = this.#ring[(id >>> 1) & (slots - 1)];
    if (stream?.id === id) return stream;
    return this.#others.size === 0 ? undefined : this.#others.get(id);
  }

  add(stream: Stream): void {
    const slot = (stream.id >>> 1) & (slots - 1);
    if (this.#ring[slot] === undefined) this.#ring[slot] = stream;
    else this.#others.set(stream.id, stream);
    this.#size += 1;
  }

  delete(stream: Stream): void {
    const slot = (stream.id >>> 1) & (slots - 1);
    if (this.#ring[slot] === stream) this.#ring[slot] = undefined;
    else this.#others.delete(stream.id);
    this.#size -= 1;
  }

  /** Returns a snapshot, so that streams can be removed during iteration. */
  all(): Stream[] {
    return [...this.#ring.filter((stream) => stream !== undefined), ...this.#others.values()];
  }
}
