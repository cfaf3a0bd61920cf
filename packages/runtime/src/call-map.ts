/** A map is copied after this many deletions plus four per entry, so a deletion takes amortized constant time. */
const minDeletions = 128;

/**
 * A long-lived map of short-lived entries, such as the calls in flight. It behaves like a `Map`, also when entries are
 * added or deleted during an iteration.
 *
 * V8 replaces the table of a `Map` every few insertions. Once one table is in the old generation, all later ones are
 * too, and each keeps its entries alive until a full collection. Regular copies keep this map in the young generation.
 */
export class CallMap<K, V> {
  #map = new Map<K, V>();
  #deletions = 0;
  /** An iteration would not follow the entries to a copy, so it postpones the copying. */
  #iterations = 0;

  /** The number of entries. */
  get size(): number {
    return this.#map.size;
  }

  /** Whether the key has an entry. */
  has(key: K): boolean {
    return this.#map.has(key);
  }

  /** Returns the key's value, or `undefined` if it has no entry. */
  get(key: K): V | undefined {
    return this.#map.get(key);
  }

  /** Adds an entry, or replaces its value. */
  set(key: K, value: V): void {
    this.#map.set(key, value);
  }

  /** Deletes an entry, and returns whether it existed. */
  delete(key: K): boolean {
    if (!this.#map.delete(key)) return false;
    this.#deletions += 1;
    if (this.#deletions > minDeletions + 4 * this.#map.size && this.#iterations === 0) {
      this.#deletions = 0;
      this.#map = new Map(this.#map);
    }
    return true;
  }

  /** Deletes all entries. */
  clear(): void {
    this.#map.clear();
  }

  /** Iterates over the entries in insertion order. */
  *entries(): IterableIterator<[K, V]> {
    this.#iterations += 1;
    try {
      yield* this.#map;
    } finally {
      this.#iterations -= 1;
    }
  }

  /** Iterates over the keys in insertion order. */
  *keys(): IterableIterator<K> {
    for (const entry of this.entries()) yield entry[0];
  }

  /** Iterates over the values in insertion order. */
  *values(): IterableIterator<V> {
    for (const entry of this.entries()) yield entry[1];
  }
}

/** A long-lived set of short-lived items. See `CallMap`. */
export class CallSet<T> extends CallMap<T, T> {
  /** Adds an item, unless the set has it. */
  add(item: T): void {
    this.set(item, item);
  }

  /** Iterates over the items in insertion order. */
  [Symbol.iterator](): IterableIterator<T> {
    return this.keys();
  }
}
