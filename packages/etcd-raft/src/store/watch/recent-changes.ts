import type { Change } from '../mvcc/key-value-store.js';
import { memoryOf } from './watcher.js';

/** Changes, and bytes of memory, in each of two generations. */
const mostChanges = 256;
const mostBytes = 512 * 1024;

/** The changes of the newest revisions, without a gap: who watches from a moment ago, or fell behind for one, wants no others. */
export class RecentChanges {
  #old: readonly Change[] = [];
  #young: Change[] = [];
  /** Of the young generation. */
  #bytes = 0;

  /** All changes of the next revision. After one that is too large there is nothing here. */
  add(changes: readonly Change[]): void {
    const bytes = memoryOf(changes);
    const isTooLarge = changes.length > mostChanges || bytes > mostBytes;
    if (isTooLarge || this.#young.length + changes.length > mostChanges || this.#bytes + bytes > mostBytes) {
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

  /** Whether all changes from a revision on are here. */
  reaches(revision: number): boolean {
    const first = this.#old[0] ?? this.#young[0];
    return first !== undefined && revision >= first.main;
  }

  /** All changes from a revision on, in their order; undefined when some of them are not here any more. */
  since(revision: number): readonly Change[] | undefined {
    if (!this.reaches(revision)) return undefined;
    return [...this.#old, ...this.#young].filter(({ main }) => main >= revision);
  }
}
