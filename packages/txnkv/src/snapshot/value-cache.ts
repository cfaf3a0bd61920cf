import { copyOf, textOf } from '../arguments/bytes.js';
import { PackedEntries } from './packed-entries.js';
import type { WantedValues } from './wanted-values.js';

/** Approximate memory overhead of one entry. */
const entryBytes = 100;

/**
 * A snapshot's read cache, which includes absent keys. At its byte limit it evicts the oldest entries. Values are
 * copied in and out.
 */
export class ValueCache {
  readonly #limit: number;
  /** Values as Latin-1 strings, which cost the garbage collector far less than thousands of small arrays. */
  readonly #values = new Map<string, string | undefined>();
  /** Batch-get results that have not been indexed yet. Most snapshots read no key twice, and never need the strings. */
  #unsorted: PackedEntries | undefined;
  #unsortedBytes = 0;
  #bytes = 0;
  #hits = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get size(): number {
    return this.#sorted().size;
  }

  get bytes(): number {
    this.#sorted();
    return this.#bytes;
  }

  get hits(): number {
    return this.#hits;
  }

  /** The cached result for a key, or `undefined` on a cache miss. */
  lookup(key: Uint8Array): { readonly value: Uint8Array | undefined } | undefined {
    const known = this.#sorted();
    if (known.size === 0) return undefined;
    const name = textOf(key);
    const value = known.get(name);
    if (value === undefined && !known.has(name)) return undefined;
    this.#hits += 1;
    return { value: value === undefined ? undefined : copyOf(Buffer.from(value, 'latin1')) };
  }

  /** Fills in the cached keys, and marks them as done. */
  lookupAll({ keys, values, done }: WantedValues): void {
    if (this.#sorted().size === 0) return;
    for (const [index, key] of keys.entries()) {
      const known = this.lookup(key);
      if (known === undefined) continue;
      values[index] = known.value;
      done[index] = true;
    }
  }

  /** Caches the result for one key of a batch get of `many` keys. */
  saveOneOfMany(key: Uint8Array, value: Uint8Array | undefined, many: number): void {
    this.#unsorted ??= new PackedEntries();
    this.#unsorted.add(key, value, many);
    this.#unsortedBytes += key.length + (value?.length ?? 0) + entryBytes;
    if (this.#bytes + this.#unsortedBytes > this.#limit) this.#sorted();
  }

  save(key: Uint8Array, value: Uint8Array | undefined): void {
    this.#save(textOf(key), value === undefined ? undefined : textOf(value));
  }

  /** Indexes the pending batch-get results, and returns all entries by key. */
  #sorted(): ReadonlyMap<string, string | undefined> {
    if (this.#unsorted !== undefined) {
      const entries = this.#unsorted;
      this.#unsorted = undefined;
      this.#unsortedBytes = 0;
      entries.visit(this.#save);
    }
    return this.#values;
  }

  readonly #save = (name: string, value: string | undefined): void => {
    const size = sizeOf(name, value);
    if (size > this.#limit || this.#values.has(name)) return;
    this.#values.set(name, value);
    this.#bytes += size;
    if (this.#bytes <= this.#limit) return;
    for (const [oldest, its] of this.#values) {
      this.#values.delete(oldest);
      this.#bytes -= sizeOf(oldest, its);
      if (this.#bytes <= this.#limit) break;
    }
  };

  /** Evicts these keys, or all keys. */
  clear(keys?: readonly Uint8Array[]): void {
    if (keys === undefined) {
      this.#unsorted = undefined;
      this.#unsortedBytes = 0;
      this.#values.clear();
      this.#bytes = 0;
      return;
    }
    const known = this.#sorted();
    for (const key of keys) {
      const name = textOf(key);
      if (!known.has(name)) continue;
      this.#bytes -= sizeOf(name, known.get(name));
      this.#values.delete(name);
    }
  }
}

function sizeOf(key: string, value: string | undefined): number {
  return key.length + (value?.length ?? 0) + entryBytes;
}
