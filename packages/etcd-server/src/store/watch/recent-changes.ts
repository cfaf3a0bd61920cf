import type { Change } from '../mvcc/key-value-store.js';
import { memoryOf } from './watcher.js';

/** The limits of each of the cache's two generations. When the young generation is full, it replaces the old one. */
const maxChanges = 256;
const maxBytes = 512 * 1024;

/** A gapless cache of the changes of the latest revisions. It serves watchers that start, or fall, slightly behind. */
export class RecentChanges {
  #old: readonly Change[] = [];
  #young: Change[] = [];
  /** The memory of the young generation. */
  #bytes = 0;

  /** Adds all changes of the next revision. A revision that exceeds the limits empties the cache. */
  add(changes: readonly Change[]): void {
    const bytes = memoryOf(changes);
    const isTooLarge = changes.length > maxChanges || bytes > maxBytes;
    if (isTooLarge || this.#young.length + changes.length > maxChanges || this.#bytes + bytes > maxBytes) {
      this.#old = isTooLarge ? [] : this.#young;
      this.#young = [];
      this.#bytes = 0;
    }
    if (isTooLarge) return;
    for (const change of changes) this.#young.push(change);
    this.#bytes += bytes;
  }

  clear(): void {
    this.#old = [];
    this.#young = [];
    this.#bytes = 0;
  }

  /** Returns whether the cache has all changes from `revision` on. */
  reaches(revision: number): boolean {
    const first = this.#old[0] ?? this.#young[0];
    return first !== undefined && revision >= first.main;
  }

  /** Returns all changes from `revision` on, in order, or `undefined` if some have been evicted. */
  since(revision: number): readonly Change[] | undefined {
    if (!this.reaches(revision)) return undefined;
    return [...this.#old, ...this.#young].filter(({ main }) => main >= revision);
  }
}
