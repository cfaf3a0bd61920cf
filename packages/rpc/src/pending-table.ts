/** An entry, to which the table assigns an id. */
export interface Identified {
  id: number;
}

const smallest = 64;

/**
 * One stream's requests that are waiting for a response. It is a ring array indexed by `id & mask`, and a lookup checks
 * the full id. Ids only increase and are never reused. An id whose slot still holds a much older request is skipped, so
 * the array's size depends on the number of pending requests, not on the range of their ids.
 */
export class PendingTable<Entry extends Identified> {
  #slots: (Entry | undefined)[] = emptySlots<Entry>(smallest);
  #mask = smallest - 1;
  #nextId = 1;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** Slots allocated now. */
  get capacity(): number {
    return this.#mask + 1;
  }

  /** Gives the entry a fresh id and keeps it until `take`. */
  add(entry: Entry): void {
    // Keep half of the slots free, so that the search for a free one is short.
    if (this.#size * 2 > this.#mask) this.#resize((this.#mask + 1) * 2);
    let id = this.#nextId;
    while (this.#slots[id & this.#mask] !== undefined) id++;
    this.#nextId = id + 1;
    entry.id = id;
    this.#slots[id & this.#mask] = entry;
    this.#size++;
  }

  /** Removes and returns the entry with this id, or `undefined` if there is none. */
  take(id: number): Entry | undefined {
    const slot = id & this.#mask;
    const entry = this.#slots[slot];
    if (entry === undefined || entry.id !== id) return undefined;
    this.#slots[slot] = undefined;
    this.#size--;
    return entry;
  }

  /** Removes and returns all entries, oldest first. The array shrinks to its initial size. */
  drain(): Entry[] {
    const all: Entry[] = [];
    for (const entry of this.#slots) {
      if (entry !== undefined) all.push(entry);
    }
    all.sort((a, b) => a.id - b.id);
    this.#slots = emptySlots<Entry>(smallest);
    this.#mask = smallest - 1;
    this.#size = 0;
    return all;
  }

  #resize(capacity: number): void {
    const old = this.#slots;
    this.#slots = emptySlots<Entry>(capacity);
    this.#mask = capacity - 1;
    // Ids that differ modulo the old capacity also differ modulo its double, so no entries collide.
    for (const entry of old) {
      if (entry !== undefined) this.#slots[entry.id & this.#mask] = entry;
    }
  }
}

function emptySlots<Entry>(count: number): (Entry | undefined)[] {
  return Array.from({ length: count }, () => undefined);
}
