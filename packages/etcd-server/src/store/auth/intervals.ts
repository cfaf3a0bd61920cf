import type { KeyString } from '../key-string.js';

/** The keys from `start` to `end`, exclusive. An `undefined` end means no upper bound. */
interface Interval {
  readonly start: KeyString;
  readonly end: KeyString | undefined;
}

/** A union of key intervals. */
export class Intervals {
  /** The intervals in ascending order, disjoint and not adjacent. */
  readonly #merged: Interval[] = [];

  constructor(intervals: readonly Interval[]) {
    const sorted = intervals.toSorted((a, b) => (a.start < b.start ? -1 : a.start > b.start ? 1 : 0));
    for (const { start, end } of sorted) {
      if (end !== undefined && end <= start) continue;
      const last = this.#merged.at(-1);
      if (last === undefined || (last.end !== undefined && last.end < start)) this.#merged.push({ start, end });
      else if (last.end !== undefined && (end === undefined || end > last.end)) {
        this.#merged[this.#merged.length - 1] = { start: last.start, end };
      }
    }
  }

  /** Returns whether the union contains the whole interval. As in etcd, it must contain the start of an empty one. */
  covers(interval: Interval): boolean {
    return this.reaches(interval) && this.firstGap(interval.start) !== interval.start;
  }

  /** Like `covers`, but also accepts an empty or reversed interval that starts in a gap and ends before that gap. */
  reaches({ start, end }: Interval): boolean {
    const found = this.#lastFrom(start);
    if (found === undefined) return false;
    return found.end === undefined || (end !== undefined && end <= found.end);
  }

  /** Returns the first key from `key` on that the union does not contain, or `undefined` if it contains them all. */
  firstGap(key: KeyString): KeyString | undefined {
    const found = this.#lastFrom(key);
    return found !== undefined && (found.end === undefined || key < found.end) ? found.end : key;
  }

  /** Returns the last interval that starts at or before a key. */
  #lastFrom(start: KeyString): Interval | undefined {
    let low = 0;
    let high = this.#merged.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#merged[middle]!.start <= start) low = middle + 1;
      else high = middle;
    }
    return this.#merged[low - 1];
  }
}
