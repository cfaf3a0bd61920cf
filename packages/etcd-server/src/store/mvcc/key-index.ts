import type { KeyString } from '../key-string.js';
import { KeyHistory } from './key-history.js';
import type { DroppedRecord, KeyRevision, KeyState } from './key-history.js';
import type { KeyRange } from './key-range.js';

/**
 * A leaf of consecutive keys. If it has not changed since the revision that is read, a count uses `live` instead of
 * visiting its keys.
 */
interface Leaf {
  /** Lower bound of the keys. The next leaf's `start` is the upper bound. */
  readonly start: KeyString;
  readonly histories: KeyHistory[];
  /** Number of histories that do not end in a tombstone. */
  live: number;
  /** No key has changed after this revision. */
  modified: number;
}

/** Bounds one part of a long scan. */
interface ScanPart {
  /** The key at which the previous part stopped. */
  readonly after: KeyString | undefined;
  /** Number of histories to examine. */
  readonly most: number;
}

/** Sorts after every latin1 string. */
const aboveAllKeys = '\u0100';

/**
 * The revisions of every key, in key order and in memory, as in etcd. It is a two-level B+ tree: a sorted array of
 * leaves, each a sorted array of histories.
 */
export class KeyIndex {
  readonly #maxLeafKeys: number;
  /** Never empty. The first leaf starts at the empty key. */
  readonly #leaves: Leaf[] = [leafOf('', [])];
  #size = 0;
  #liveKeys = 0;
  #heapBytes = 0;

  constructor(maxLeafKeys = 256) {
    this.#maxLeafKeys = maxLeafKeys;
  }

  /** Number of keys with a history, including deleted ones. */
  get size(): number {
    return this.#size;
  }

  /** Number of keys whose newest revision is not a tombstone. */
  get liveKeys(): number {
    return this.#liveKeys;
  }

  /** An estimate of the heap that the index takes, in bytes. It depends only on the keys and revisions. */
  get heapBytes(): number {
    return this.#heapBytes;
  }

  at(key: KeyString, revision: number): KeyState | undefined {
    const { histories } = this.#leaves[this.#leafAt(key)]!;
    const history = histories[lowerBound(histories, key)];
    return history?.key === key ? history.at(revision) : undefined;
  }

  /** Adds the newest revision of a key. `next` builds it from the key's current state, so that one search does both. */
  append(key: KeyString, next: (current: KeyState | undefined) => KeyRevision): void {
    const leafIndex = this.#leafAt(key);
    const leaf = this.#leaves[leafIndex]!;
    const { histories } = leaf;
    const at = lowerBound(histories, key);
    const history = histories[at]?.key === key ? histories[at] : undefined;
    const current = history?.at(Infinity);
    const revision = next(current);
    const added = Number(revision.version > 0) - Number(current !== undefined);
    leaf.live += added;
    this.#liveKeys += added;
    leaf.modified = Math.max(leaf.modified, revision.main);
    if (history !== undefined) {
      this.#heapBytes -= history.heapBytes;
      history.append(revision);
      this.#heapBytes += history.heapBytes;
      return;
    }
    const created = new KeyHistory(key, revision);
    histories.splice(at, 0, created);
    this.#heapBytes += created.heapBytes;
    this.#size += 1;
    if (histories.length <= this.#maxLeafKeys) return;
    const half = histories.length >>> 1;
    const halves = [leafOf(leaf.start, histories.slice(0, half)), leafOf(histories[half]!.key, histories.slice(half))];
    this.#leaves.splice(leafIndex, 1, ...halves);
  }

  /** Counts the keys that existed at `revision`. */
  count(range: KeyRange, revision: number): number {
    return this.countSome(range, revision, { after: undefined, most: Infinity }).count;
  }

  /** Counts one part of a range. `last` is the key to continue after, or undefined at the end of the range. */
  countSome(
    range: KeyRange,
    revision: number,
    { after, most }: ScanPart,
  ): { readonly count: number; readonly last: KeyString | undefined } {
    if (range.single) return { count: Number(this.at(range.start, revision) !== undefined), last: undefined };
    const start = after === undefined ? range.start : `${after}\0`;
    const end = range.end ?? aboveAllKeys;
    const [first, final] = [this.#leafAt(start), this.#leafAt(end)];
    let [count, examined] = [0, 0];
    for (let leafIndex = first; leafIndex <= final; leafIndex += 1) {
      const { histories, live, modified } = this.#leaves[leafIndex]!;
      const from = leafIndex === first ? lowerBound(histories, start) : 0;
      const to = leafIndex === final ? lowerBound(histories, end) : histories.length;
      if (from >= to) continue;
      if (to - from === histories.length && modified <= revision) {
        count += live;
        examined += 1;
      } else {
        for (let at = from; at < to; at += 1) if (histories[at]!.at(revision) !== undefined) count += 1;
        examined += to - from;
      }
      if (examined >= most) return { count, last: histories[to - 1]!.key };
    }
    return { count, last: undefined };
  }

  /** Visits the keys that existed at `revision`, ascending, until `visit` returns false. */
  visit(range: KeyRange, revision: number, visit: (state: KeyState) => boolean | void): void {
    this.visitSome(range, revision, { after: undefined, most: Infinity }, visit);
  }

  /**
   * Visits one part of a range, descending if `reverse` is set.
   *
   * @returns The key to continue after, or undefined at the end of the range and when `visit` has returned false.
   */
  visitSome(
    range: KeyRange,
    revision: number,
    { after, most, reverse = false }: ScanPart & { readonly reverse?: boolean },
    visit: (state: KeyState) => boolean | void,
  ): KeyString | undefined {
    if (range.single) {
      const state = this.at(range.start, revision);
      if (state !== undefined) visit(state);
      return undefined;
    }
    const start = after === undefined || reverse ? range.start : `${after}\0`;
    const end = (reverse ? after : undefined) ?? range.end ?? aboveAllKeys;
    const [first, final] = [this.#leafAt(start), this.#leafAt(end)];
    const step = reverse ? -1 : 1;
    let examined = 0;
    for (let leafIndex = reverse ? final : first; leafIndex >= first && leafIndex <= final; leafIndex += step) {
      const { histories } = this.#leaves[leafIndex]!;
      const from = leafIndex === first ? lowerBound(histories, start) : 0;
      const to = leafIndex === final ? lowerBound(histories, end) : histories.length;
      for (let at = reverse ? to - 1 : from; at >= from && at < to; at += step) {
        const history = histories[at]!;
        const state = history.at(revision);
        if (state !== undefined && visit(state) === false) return undefined;
        examined += 1;
        if (examined >= most) return history.key;
      }
    }
    return undefined;
  }

  /**
   * Compacts whole leaves, starting at the one that holds `from`, until it has examined `limit` histories.
   *
   * @returns The key to continue from, or undefined at the end.
   */
  compact(revision: number, from: KeyString | undefined, limit: number, dropped: DroppedRecord): KeyString | undefined {
    let leafIndex = this.#leafAt(from ?? '');
    for (let examined = 0; leafIndex < this.#leaves.length && examined < limit;) {
      const leaf = this.#leaves[leafIndex]!;
      const { length } = leaf.histories;
      examined += length;
      this.#compactLeaf(leaf, revision, dropped);
      this.#size -= length - leaf.histories.length;
      const previous = this.#leaves[leafIndex - 1];
      if (previous !== undefined && previous.histories.length + leaf.histories.length <= this.#maxLeafKeys / 2) {
        this.#leaves.splice(leafIndex - 1, 2, leafOf(previous.start, [...previous.histories, ...leaf.histories]));
      } else leafIndex += 1;
    }
    return this.#leaves[leafIndex]?.start;
  }

  #compactLeaf({ histories }: Leaf, revision: number, dropped: DroppedRecord): void {
    let kept = 0;
    for (const history of histories) {
      this.#heapBytes -= history.heapBytes;
      if (!history.compact(revision, dropped)) continue;
      this.#heapBytes += history.heapBytes;
      histories[kept++] = history;
    }
    histories.length = kept;
  }

  /** Returns the index of the leaf whose bounds contain `key`. */
  #leafAt(key: KeyString): number {
    const leaves = this.#leaves;
    let low = 0;
    let high = leaves.length;
    while (low + 1 < high) {
      const middle = (low + high) >>> 1;
      if (leaves[middle]!.start <= key) low = middle;
      else high = middle;
    }
    return low;
  }
}

function leafOf(start: KeyString, histories: KeyHistory[]): Leaf {
  let [live, modified] = [0, 0];
  for (const history of histories) {
    if (history.isLive) live += 1;
    modified = Math.max(modified, history.modified);
  }
  return { start, histories, live, modified };
}

/** Returns the index of the first history whose key is not below `key`. */
function lowerBound(histories: readonly KeyHistory[], key: KeyString): number {
  let low = 0;
  let high = histories.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (histories[middle]!.key < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
