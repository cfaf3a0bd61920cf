import { BTree } from '../store/b-tree.js';
import type { KeyString } from '../store/key-string.js';

/** All keys of many ranges, which may overlap. A request may name a hundred thousand, so none is looked at for each key. */
export class DeletedKeys {
  /** Ends by starts: ranges that neither overlap nor touch. Most transactions have none. */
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
