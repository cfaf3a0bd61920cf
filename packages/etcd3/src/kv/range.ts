import { prefixNext } from '@tikv-client/codec';
import { toBuffer } from '../rpc/fields.js';

/** A range, a single key, the bounds of a range, or a prefix. */
export type Rangable =
  | Range
  | string
  | Buffer
  | { start: string | Buffer; end: string | Buffer }
  | { prefix: string | Buffer };

/** The keys from `start`, inclusive, to `end`, exclusive. In a request, an empty `end` selects only `start`. */
export class Range {
  /** The first key. */
  readonly start: Buffer;
  /** The first key after the range. A single zero byte means that the range is unbounded. */
  readonly end: Buffer;

  constructor(start: Buffer | string, end: Buffer | string = '') {
    this.start = toBuffer(start);
    this.end = toBuffer(end);
  }

  /** Returns the range of the keys that begin with `prefix`. An empty prefix selects all keys. */
  static prefix(prefix: string | Buffer): Range {
    const start = toBuffer(prefix);
    const end = prefixNext(start);
    return new Range(start.length === 0 ? '\0' : start, end.length === 0 ? '\0' : Buffer.from(end));
  }

  /** Converts any description of a range. */
  static from(range: Rangable): Range {
    if (range instanceof Range) return range;
    if (typeof range === 'string' || Buffer.isBuffer(range)) return new Range(range);
    return 'prefix' in range ? Range.prefix(range.prefix) : new Range(range.start, range.end);
  }

  /** Returns whether a key is in the range. As in `etcd3`, an empty `end` counts as unbounded here. */
  includes(key: string | Buffer): boolean {
    const bytes = toBuffer(key);
    return this.start.compare(bytes) <= 0 && !this.#endsBy(bytes);
  }

  /** Returns -1 if this range is before `other`, 1 if it is after it, and 0 if they overlap. */
  compare(other: Range): number {
    if (this.#endsBy(other.start)) return -1;
    return other.#endsBy(this.start) ? 1 : 0;
  }

  #endsBy(key: Buffer): boolean {
    return this.end.length > 0 && !isUnbounded(this.end) && this.end.compare(key) <= 0;
  }
}

/** Returns whether a range end selects all keys from the start on. */
export function isUnbounded(end: Buffer): boolean {
  return end.length === 1 && end[0] === 0;
}
