import { createHash } from 'node:crypto';
import { nextKey } from '@tikv-client/codec';
import { TooLargeError } from '@tikv-client/errors';
import { textOf } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import type { State } from './transaction-state.js';

/** Values up to this size are copied, which is faster than hashing them. */
const maxCopiedBytes = 1024;
/** The memory of an entry and of a page, beyond their keys and values. */
const entryBytes = 96;
const pageBytes = 1024;

/** A string that is equal for equal values. The first character of a hash is outside Latin-1, so no copy equals it. */
export function fingerprint(value: Uint8Array): string {
  return value.length <= maxCopiedBytes
    ? textOf(value)
    : `\u0100${createHash('sha256').update(value).digest('binary')}`;
}

/** The scan that a page belongs to. */
interface Scan {
  readonly range: KeyBounds;
  readonly reverse: boolean;
  readonly keyOnly: boolean;
}

interface Pair {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/** A key as Latin-1 text, which sorts like its bytes, and the fingerprint of its value. */
export type ReadEntry = readonly [key: string, value: string];

/** A range that lay in one region, and all that the snapshot held in it, in ascending order. */
export interface RangeRead {
  readonly scan: Scan;
  readonly bounds: KeyBounds;
  readonly entries: readonly ReadEntry[];
}

/** The reads that a commit has to validate. A point read of an absent key has no fingerprint. */
export interface Reads {
  readonly points: Map<string, string | undefined>;
  readonly ranges: readonly RangeRead[];
}

/** One page of a scan, without the transaction's own writes. It counts only as far as the caller has consumed it. */
export class ReadPage {
  readonly #whole: RangeRead;
  #lastKey: string | undefined;
  #isExhausted = false;

  constructor(whole: RangeRead) {
    this.#whole = whole;
  }

  /** Reports a key that the caller receives, which may be the transaction's own write. */
  delivered(key: Uint8Array): void {
    this.#lastKey = textOf(key);
  }

  /** Reports that the caller wanted more than the page has, and so knows that the rest of it is empty. */
  exhausted(): void {
    this.#isExhausted = true;
  }

  /** The part that the caller has seen, if any. */
  get consumed(): RangeRead | undefined {
    if (this.#isExhausted) return this.#whole;
    const last = this.#lastKey;
    if (last === undefined) return undefined;
    const { scan, bounds, entries } = this.#whole;
    const at = Buffer.from(last, 'latin1');
    return scan.reverse
      ? { scan, bounds: { start: at, end: bounds.end }, entries: entries.filter(([key]) => key >= last) }
      : { scan, bounds: { start: bounds.start, end: nextKey(at) }, entries: entries.filter(([key]) => key <= last) };
  }
}

/**
 * The results that a serializable transaction has read from its snapshot. Past its limit it only counts, because a
 * transaction that writes nothing never needs them.
 */
export class ReadSet {
  /** Whether a read has met the lock of another transaction, which may have changed the result since. */
  hasMetLock = false;
  /** After a failed validation, the range that the transaction contends for. See `contendedRange`. */
  contendedRange: KeyBounds | undefined;
  /** Set once a commit has taken the reads, and so validates no later one. It resolves to that commit's result. */
  commit: Promise<State> | undefined;
  /** Resolves `commit`. */
  onCommitEnd: ((state: State) => void) | undefined;
  readonly #maxBytes: number;
  #points = new Map<string, string | undefined>();
  #pages: ReadPage[] = [];
  #bytes = 0;

  constructor(maxBytes: number) {
    this.#maxBytes = maxBytes;
  }

  addPoint(key: Uint8Array, value: Uint8Array | undefined): void {
    const name = textOf(key);
    if (this.#points.has(name) || !this.#fits(sizeOf(key, value))) return;
    this.#points.set(name, value && fingerprint(value));
  }

  /** Adds the snapshot's pairs within `bounds`, in scan order. Returns `undefined` past the limit. */
  addPage(scan: Scan, bounds: KeyBounds, pairs: readonly Pair[]): ReadPage | undefined {
    let bytes = pageBytes + bounds.start.length + bounds.end.length;
    for (const { key, value } of pairs) bytes += sizeOf(key, value);
    if (!this.#fits(bytes)) return undefined;
    const entries = pairs.map(({ key, value }): ReadEntry => [textOf(key), fingerprint(value)]);
    const page = new ReadPage({ scan, bounds, entries: scan.reverse ? entries.reverse() : entries });
    this.#pages.push(page);
    return page;
  }

  /** Hands over the reads so far. Throws `TooLargeError` if they have exceeded the limit. */
  take(): Reads {
    const [size, limit] = [this.#bytes, this.#maxBytes];
    if (size > limit) {
      const message = `the serializable transaction has read too much to validate: ${size} bytes, the limit is ${limit} (txn.maxReadSetBytes)`;
      throw new TooLargeError({ what: 'transaction', size, limit, message });
    }
    const reads = { points: this.#points, ranges: this.#pages.flatMap((page) => page.consumed ?? []) };
    this.#clear();
    this.commit = new Promise((resolve) => (this.onCommitEnd = resolve));
    return reads;
  }

  #fits(bytes: number): boolean {
    this.#bytes += bytes;
    if (this.#bytes > this.#maxBytes) this.#clear();
    return this.#bytes <= this.#maxBytes;
  }

  #clear(): void {
    this.#points = new Map();
    this.#pages = [];
  }
}

function sizeOf(key: Uint8Array, value: Uint8Array | undefined): number {
  const length = value?.length ?? 0;
  return entryBytes + key.length + (length <= maxCopiedBytes ? length : entryBytes);
}
