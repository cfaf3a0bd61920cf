import type { MemoryUse } from '../engine.js';
import { maxPackedBytes, PackedValues } from './packed-values.js';
import type { Slot } from './packed-values.js';

/**
 * Sorted keys and their values. Only the table whose `#token` equals `owner` may modify the chunk. Cloning gives both
 * tables new tokens, so neither owns the chunks that they share.
 */
interface Chunk {
  readonly keys: string[];
  readonly values: Slot[];
  packed: PackedValues;
  readonly owner: object;
}

/** A callback for each pair of a range. Return `false` to stop. */
type Visit = (key: string, value: Uint8Array) => boolean | void;

const maxChunk = 512;
/** The target size when an oversized chunk is split, which leaves space for later inserts. */
const goodChunk = 384;
const minRecent = 1024;
const maxRecent = 32_768;

/** The heap of one pair besides its key's characters: the string's header, and two slots with spare capacity. */
const pairBytes = 48;
/** The heap of a value that is not packed: a typed array and its `ArrayBuffer`. */
const arrayBytes = 200;

/**
 * An ordered map with string keys, optimized for writes in random order. The data is kept in chunks of consecutive
 * keys. Writes accumulate unsorted in `#recent`, and are merged into the chunks in key order when there are many or
 * when a read needs the order. Inserting each write directly would miss the CPU cache each time. A clone shares the
 * chunks, which are copied on write.
 */
export class KeyTable {
  #chunks: Chunk[] = [];
  /** The first key of each chunk. */
  #firsts: string[] = [];
  #size = 0;
  /** Writes that are not merged yet. An undefined value marks a deletion. */
  readonly #recent = new Map<string, Uint8Array | undefined>();
  #token = {};
  /** Whether short values are copied into one buffer per chunk. */
  readonly #packsValues: boolean;
  /** Calls of `set` and `delete` since the last merge. */
  #recentWrites = 0;
  #heapBytes = 0;
  #externalBytes = 0;

  constructor(from?: KeyTable, packsValues = false) {
    this.#packsValues = packsValues;
    if (from === undefined) return;
    from.#mergeRecent();
    from.#token = {};
    this.#chunks = from.#chunks.slice();
    this.#firsts = from.#firsts.slice();
    this.#size = from.#size;
    this.#heapBytes = from.#heapBytes;
    this.#externalBytes = from.#externalBytes;
  }

  /** The memory of the pairs. A value that was replaced or deleted is held, and counted, until the next merge. */
  get memoryUse(): MemoryUse {
    return { heapBytes: this.#heapBytes, externalBytes: this.#externalBytes };
  }

  /** Releases the values that were replaced or deleted. */
  release(): void {
    this.#mergeRecent();
  }

  get size(): number {
    this.#mergeRecent();
    return this.#size;
  }

  /** An upper bound of `size` that takes constant time. */
  get sizeAtMost(): number {
    return this.#size + this.#recent.size;
  }

  get(key: string): Uint8Array | undefined {
    if (this.#recent.size > 0) {
      const value = this.#recent.get(key);
      if (value !== undefined || this.#recent.has(key)) return value;
    }
    const chunk = this.#chunks[floorIndex(this.#firsts, key)];
    if (chunk === undefined) return undefined;
    const at = lowerBound(chunk.keys, key, 0);
    return chunk.keys[at] === key ? chunk.packed.read(chunk.values[at]!) : undefined;
  }

  set(key: string, value: Uint8Array): void {
    this.#record(key, value);
  }

  delete(key: string): void {
    this.#record(key, undefined);
  }

  /** Deletes the keys in `[start, end)`. */
  deleteRange(start: string, end: string): void {
    this.#mergeRecent();
    if (start >= end) return;
    const from = Math.max(0, floorIndex(this.#firsts, start));
    const to = lowerBound(this.#firsts, end, from);
    const kept: Chunk[] = [];
    for (let i = from; i < to; i += 1) {
      const chunk = this.#chunks[i]!;
      const { keys } = chunk;
      const low = lowerBound(keys, start, 0);
      const high = lowerBound(keys, end, low);
      this.#size -= high - low;
      for (let at = low; at < high; at += 1) this.#account(-1, keys[at]!, chunk.packed.lengthOf(chunk.values[at]!));
      if (low > 0) kept.push(this.#part(chunk, 0, low));
      if (high < keys.length) kept.push(this.#part(chunk, high, keys.length));
    }
    this.#replace(from, to, kept);
  }

  /** Visits the keys in `[start, end)` in ascending order, until `visit` returns false. */
  forRange(start: string, end: string, visit: Visit): void {
    this.#mergeRecent();
    const chunks = this.#chunks;
    for (let i = Math.max(0, floorIndex(this.#firsts, start)); i < chunks.length; i += 1) {
      const { keys, values, packed } = chunks[i]!;
      for (let at = lowerBound(keys, start, 0); at < keys.length; at += 1) {
        if (keys[at]! >= end || visit(keys[at]!, packed.read(values[at]!)) === false) return;
      }
    }
  }

  /** Visits the keys in `[start, end)` in descending order, until `visit` returns false. */
  forRangeReversed(start: string, end: string, visit: Visit): void {
    this.#mergeRecent();
    const chunks = this.#chunks;
    for (let i = lowerBound(this.#firsts, end, 0) - 1; i >= 0; i -= 1) {
      const { keys, values, packed } = chunks[i]!;
      for (let at = lowerBound(keys, end, 0) - 1; at >= 0; at -= 1) {
        if (keys[at]! < start || visit(keys[at]!, packed.read(values[at]!)) === false) return;
      }
    }
  }

  count(start: string, end: string): number {
    this.#mergeRecent();
    if (start >= end) return 0;
    let count = 0;
    const to = lowerBound(this.#firsts, end, 0);
    for (let i = Math.max(0, floorIndex(this.#firsts, start)); i < to; i += 1) {
      const { keys } = this.#chunks[i]!;
      count += lowerBound(keys, end, 0) - lowerBound(keys, start, 0);
    }
    return count;
  }

  #account(sign: 1 | -1, key: string, valueBytes: number): void {
    const isPacked = this.#packsValues && valueBytes <= maxPackedBytes;
    this.#heapBytes += sign * (pairBytes + key.length + (isPacked ? 0 : arrayBytes));
    this.#externalBytes += sign * valueBytes;
  }

  #record(key: string, value: Uint8Array | undefined): void {
    const unmerged = this.#recent.get(key);
    if (unmerged !== undefined) this.#account(-1, key, unmerged.length);
    if (value !== undefined) this.#account(1, key, value.length);
    this.#recent.set(key, value);
    // A table that packs values merges more often. Packing copies the values, so a long merge would stall the event
    // loop. Frequent merges also let V8 free the original buffers while they are still in its young generation.
    const isDue = this.#packsValues
      ? ++this.#recentWrites >= minRecent
      : this.#recent.size >= Math.max(minRecent, Math.min(maxRecent, this.#size >> 3));
    if (isDue) this.#mergeRecent();
  }

  /**
   * Merges recent writes into the chunks, last chunk first, so that splitting or removing one shifts no unprocessed
   * chunk.
   */
  #mergeRecent(): void {
    if (this.#recent.size === 0) return;
    const run = [...this.#recent.keys()].sort();
    if (this.#chunks.length === 0)
      this.#replace(0, 0, [{ keys: [], values: [], packed: PackedValues.empty, owner: this.#token }]);
    for (let to = run.length; to > 0;) {
      const index = Math.max(0, floorIndex(this.#firsts, run[to - 1]!));
      const from = index === 0 ? 0 : lowerBound(run, this.#firsts[index]!, 0);
      const chunk = this.#writable(index);
      this.#merge(chunk, run, from, to);
      const { length } = chunk.keys;
      if (length === 0 || length > maxChunk) this.#replace(index, index + 1, this.#cut(chunk));
      else this.#firsts[index] = this.#repacked(chunk).keys[0]!;
      to = from;
    }
    this.#recent.clear();
    this.#recentWrites = 0;
  }

  /** Merges `run[from..to)` into one chunk, in place. */
  #merge({ keys, values, packed }: Chunk, run: readonly string[], from: number, to: number): void {
    const before = keys.length;
    const fresh: string[] = [];
    let places: number[] = [];
    const gone = new Set<number>();
    for (let i = from, at = 0; i < to; i += 1) {
      const key = run[i]!;
      at = gallop(keys, key, at);
      const value = this.#recent.get(key);
      if (keys[at] !== key) {
        if (value === undefined) continue;
        fresh.push(key);
        places.push(at);
        continue;
      }
      this.#account(-1, key, packed.lengthOf(values[at]!));
      if (value === undefined) gone.add(at);
      else values[at] = value;
    }
    if (gone.size > 0) {
      keep(keys, gone);
      keep(values, gone);
      places = fresh.map((key) => lowerBound(keys, key, 0));
    }
    let end = keys.length;
    for (const key of fresh) {
      keys.push(key);
      values.push(this.#recent.get(key)!);
    }
    // Go backwards, so that each entry moves once. Use the saved positions, since comparing keys would miss the CPU
    // cache.
    for (let i = fresh.length - 1; i >= 0; i -= 1) {
      const place = places[i]!;
      for (let old = end - 1; old >= place; old -= 1) {
        keys[old + i + 1] = keys[old]!;
        values[old + i + 1] = values[old]!;
      }
      keys[place + i] = fresh[i]!;
      values[place + i] = this.#recent.get(fresh[i]!)!;
      end = place;
    }
    this.#size += keys.length - before;
  }

  /** Splits an oversized chunk into parts. An empty chunk gives none. */
  #cut(chunk: Chunk): Chunk[] {
    const { keys } = chunk;
    const parts = Math.ceil(keys.length / goodChunk);
    return Array.from({ length: parts }, (_, part) => {
      const from = Math.floor((keys.length * part) / parts);
      const to = Math.floor((keys.length * (part + 1)) / parts);
      return this.#part(chunk, from, to);
    });
  }

  /** Copies a part of a chunk into one that this table owns. */
  #part({ keys, values, packed }: Chunk, from: number, to: number): Chunk {
    return this.#repacked({ keys: keys.slice(from, to), values: values.slice(from, to), packed, owner: this.#token });
  }

  #repacked(chunk: Chunk): Chunk {
    if (this.#packsValues) chunk.packed = chunk.packed.repack(chunk.values);
    return chunk;
  }

  #writable(index: number): Chunk {
    let chunk = this.#chunks[index]!;
    if (chunk.owner !== this.#token) {
      chunk = this.#part(chunk, 0, chunk.keys.length);
      this.#chunks[index] = chunk;
    }
    return chunk;
  }

  #replace(from: number, to: number, chunks: readonly Chunk[]): void {
    this.#chunks.splice(from, to - from, ...chunks);
    this.#firsts.splice(from, to - from, ...chunks.map(({ keys }) => keys[0] ?? ''));
  }
}

/** Removes the entries at these indexes, in place. */
function keep(entries: unknown[], without: ReadonlySet<number>): void {
  let at = 0;
  for (let i = 0; i < entries.length; i += 1) {
    if (!without.has(i)) entries[at++] = entries[i];
  }
  entries.length = at;
}

/** The first index at or after `from` whose key is not below `key`. */
function lowerBound(keys: readonly string[], key: string, from: number, to = keys.length): number {
  let low = from;
  let high = to;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! < key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Like `lowerBound`, but uses exponential search for an index that is probably near `from`. */
function gallop(keys: readonly string[], key: string, from: number): number {
  let low = from;
  let step = 1;
  while (low + step < keys.length && keys[low + step]! < key) {
    low += step;
    step *= 2;
  }
  return lowerBound(keys, key, low, Math.min(keys.length, low + step));
}

/** The last index whose key is not above `key`; -1 if there is none. */
function floorIndex(keys: readonly string[], key: string): number {
  const at = lowerBound(keys, key, 0);
  return keys[at] === key ? at : at - 1;
}
