import { compareBytes, compareEndKeys, copyBytes, nextKey } from '@tikv-client/codec';
import type { KeyBounds } from '../../arguments/key-bounds.js';
import type { MemBuffer } from './mem-buffer.js';

/** At this many ranges, all are dropped. Scans then just read those ranges again. */
const maxRanges = 1024;

const nothing = new Uint8Array(0);

/**
 * Key ranges in which a transaction has overwritten or deleted every key of its snapshot. Only its own writes are
 * visible there, so a later scan needs no request. Without this, a transaction that pops entries off a queue would
 * reread all the entries that it has deleted on every scan.
 */
export class CoveredRanges {
  readonly #buffer: MemBuffer;
  /** Disjoint and not adjacent, in ascending order. */
  #ranges: KeyBounds[] = [];
  /** The buffer's revert count. A revert invalidates the ranges, because it may undo writes that covered them. */
  #reverts = 0;

  constructor(buffer: MemBuffer) {
    this.#buffer = buffer;
  }

  /**
   * Returns the key at which a scan from `cursor` must query a store again. That is `undefined` if the cursor is not
   * covered, and empty if the rest of the key space is. In a reverse scan, `cursor` is an exclusive upper bound.
   */
  pass(cursor: Uint8Array, reverse: boolean): Uint8Array | undefined {
    this.#forgetReverted();
    const part = this.#ranges.find(({ start, end }) =>
      reverse
        ? compareBytes(start, cursor) < 0 && compareEndKeys(cursor, end) <= 0
        : compareBytes(start, cursor) <= 0 && (end.length === 0 || compareBytes(cursor, end) < 0),
    );
    if (part !== undefined) return reverse ? part.start : part.end;
    // The transaction may have written the key at which the last scan stopped, which then is covered too. A reverse
    // cursor is exclusive, and the key just below `k\0` is `k`.
    const key = reverse ? (cursor.at(-1) === 0 ? cursor.subarray(0, -1) : nothing) : cursor;
    if (this.#buffer.get(key)?.value === undefined) return undefined;
    this.#add(key, nextKey(key));
    return this.pass(cursor, reverse);
  }

  /** Records that a scan from `cursor` to `end` found only `keys`, which are in scan order. */
  learn(cursor: Uint8Array, keys: Iterable<Uint8Array>, end: Uint8Array, reverse: boolean): void {
    this.#forgetReverted();
    let to = end;
    for (const key of keys) {
      if (this.#buffer.get(key)?.value !== undefined) continue;
      // Copy the key, because the caller may change it.
      to = reverse ? nextKey(key) : copyBytes(key);
      break;
    }
    if (reverse) this.#add(to, cursor);
    else this.#add(cursor, to);
  }

  #add(from: Uint8Array, to: Uint8Array): void {
    if (to.length > 0 && compareBytes(from, to) >= 0) return;
    let start = from;
    let end = to;
    const apart: KeyBounds[] = [];
    let at = 0;
    for (const one of this.#ranges) {
      if (leavesGap(one.end, start)) {
        apart.push(one);
        at = apart.length;
      } else if (leavesGap(end, one.start)) {
        apart.push(one);
      } else {
        if (compareBytes(one.start, start) < 0) start = one.start;
        if (compareEndKeys(one.end, end) > 0) end = one.end;
      }
    }
    if (apart.length >= maxRanges) apart.length = at = 0;
    apart.splice(at, 0, { start, end });
    this.#ranges = apart;
  }

  #forgetReverted(): void {
    if (this.#reverts === this.#buffer.reverts) return;
    this.#reverts = this.#buffer.reverts;
    this.#ranges = [];
  }
}

/** Whether there is a gap between a range that ends at `end` and one that begins at `start`. */
function leavesGap(end: Uint8Array, start: Uint8Array): boolean {
  return end.length > 0 && compareBytes(end, start) < 0;
}
