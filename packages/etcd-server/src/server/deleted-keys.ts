import { BTree } from '../store/b-tree.js';
import type { KeyString } from '../store/key-string.js';

/** A union of key ranges with logarithmic lookup. A request may have 100,000 ranges, too many to scan for each key. */
export class DeletedKeys {
  /**
   * Maps starts to ends of disjoint, non-adjacent ranges. It is created lazily, because most transactions delete
   * nothing.
   */
  #ends: InstanceType<typeof BTree<KeyString, KeyString>> | undefined;

  /** `end` is exclusive. */
  add(start: KeyString, end: KeyString): void {
    if (end <= start) return;
    const ends = (this.#ends ??= new BTree<KeyString, KeyString>());
    let [from, to] = [start, end];
    const before = ends.getPairOrNextLower(start);
    if (before !== undefined && before[1] >= start) {
      if (before[1] >= end) return;
      [from] = before;
    }
    for (let next = ends.nextHigherPair(from); next !== undefined && next[0] <= to; next = ends.nextHigherPair(from)) {
      if (next[1] > to) [, to] = next;
      ends.delete(next[0]);
    }
    ends.set(from, to);
  }

  addAll(other: DeletedKeys): void {
    other.#ends?.forEachPair((start, end) => this.add(start, end));
  }

  has(key: KeyString): boolean {
    const before = this.#ends?.getPairOrNextLower(key);
    return before !== undefined && key < before[1];
  }
}
