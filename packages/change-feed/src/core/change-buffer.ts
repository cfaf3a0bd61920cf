import { lowerBound } from './lower-bound.js';
import type { StoredChange } from './stored-change.js';
import { compareChanges, sizeOf } from './stored-change.js';

const maxChunkLength = 256;

/**
 * Changes in the order of delivery, without duplicates. They are kept in short sorted chunks, so no operation sorts or
 * moves the whole buffer, and a large buffer does not block the event loop.
 */
export class ChangeBuffer {
  /** No chunk is empty. */
  readonly #chunks: StoredChange[][] = [];
  #bytes = 0;

  /** The memory that the changes occupy. */
  get bytes(): number {
    return this.#bytes;
  }

  get oldestTs(): bigint | undefined {
    return this.#chunks[0]?.[0]?.commitTs;
  }

  get newestTs(): bigint | undefined {
    return this.#chunks.at(-1)?.at(-1)?.commitTs;
  }

  /** Adds a change. A duplicate replaces the stored change: the last write of a key in one raw batch wins. */
  add(change: StoredChange): void {
    const chunks = this.#chunks;
    this.#bytes += sizeOf(change);
    const last = chunks.at(-1);
    if (last === undefined || endsBefore(last, change)) {
      if (last === undefined || last.length >= maxChunkLength) chunks.push([change]);
      else last.push(change);
      return;
    }
    const chunkIndex = lowerBound(chunks, (chunk) => endsBefore(chunk, change));
    const chunk = chunks[chunkIndex] as StoredChange[];
    const index = lowerBound(chunk, (other) => compareChanges(other, change) < 0);
    const next = chunk[index] as StoredChange;
    if (compareChanges(next, change) === 0) {
      this.#bytes -= sizeOf(next);
      chunk[index] = change;
      return;
    }
    chunk.splice(index, 0, change);
    if (chunk.length > maxChunkLength) chunks.splice(chunkIndex + 1, 0, chunk.splice(maxChunkLength / 2));
  }

  /**
   * Removes and returns the oldest changes up to `maxTs`. Once it has taken `maxBytes`, it stops before the next commit
   * timestamp.
   */
  take(maxTs: bigint, maxBytes: number): StoredChange[] {
    const taken: StoredChange[] = [];
    let bytes = 0;
    for (let chunk = this.#chunks[0]; chunk !== undefined; chunk = this.#chunks[0]) {
      let count = 0;
      for (const change of chunk) {
        if (change.commitTs > maxTs || (bytes >= maxBytes && change.commitTs !== taken.at(-1)?.commitTs)) break;
        taken.push(change);
        bytes += sizeOf(change);
        count += 1;
      }
      if (count < chunk.length) {
        chunk.splice(0, count);
        break;
      }
      this.#chunks.shift();
    }
    this.#bytes -= bytes;
    return taken;
  }

  /** Drops all changes that were committed after `timestamp`. */
  dropAfter(timestamp: bigint): void {
    while ((this.newestTs ?? timestamp) > timestamp) {
      const chunk = this.#chunks.at(-1) as StoredChange[];
      this.#bytes -= sizeOf(chunk.pop() as StoredChange);
      if (chunk.length === 0) this.#chunks.pop();
    }
  }

  clear(): void {
    this.#chunks.length = 0;
    this.#bytes = 0;
  }
}

function endsBefore(chunk: readonly StoredChange[], change: StoredChange): boolean {
  return compareChanges(chunk[chunk.length - 1] as StoredChange, change) < 0;
}
