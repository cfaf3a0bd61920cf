import { lowerBound } from './lower-bound.js';

/** Keys from `start` up to but not including `end`, as latin1 strings. An empty `end` means no end. */
export interface Span {
  readonly start: string;
  readonly end: string;
}

/** The backoff state of a part whose region the feed has failed to subscribe to. */
export interface Retry {
  readonly failures: number;
  /** The earliest time of the next attempt, on the monotonic clock. */
  readonly notBefore: number;
  /** The store that the last attempt could not reach. */
  readonly unreachableStoreId?: bigint | undefined;
}

/**
 * A piece of a feed's key range. A registration (a subscription to one region) covers exactly one part, which is then
 * *claimed*.
 */
export interface Part extends Span {
  /** All changes of the part up to this timestamp have been received. */
  resolvedTs: bigint;
  isClaimed: boolean;
  retry: Retry;
}

export const noRetry: Retry = { failures: 0, notBefore: -Infinity };

/** The parts of a feed's range. They are in key order, and cover the range without gaps or overlaps. */
export class RangeTable {
  readonly #range: Span;
  readonly #parts: Part[];

  constructor(range: Span, resolvedTs: bigint) {
    this.#range = range;
    this.#parts = [{ start: range.start, end: range.end, resolvedTs, isClaimed: false, retry: noRetry }];
  }

  get parts(): readonly Part[] {
    return this.#parts;
  }

  /** The timestamp up to which the whole range is complete. Parts without a registration count too. */
  resolvedTs(): bigint {
    return lowestTs(this.#parts);
  }

  /** The first unclaimed part that starts at or after `key` and whose backoff has ended. */
  nextDue(key: string, now: number): Part | undefined {
    const parts = this.#parts;
    for (let i = lowerBound(parts, ({ start }) => start < key); i < parts.length; i += 1) {
      const part = parts[i] as Part;
      if (!part.isClaimed && part.retry.notBefore <= now) return part;
    }
    return undefined;
  }

  /** When the backoff of the next unclaimed part ends; `Infinity` if all parts are claimed. */
  nextDueAt(): number {
    return this.#parts.reduce((at, part) => (part.isClaimed ? at : Math.min(at, part.retry.notBefore)), Infinity);
  }

  /**
   * Makes one claimed part of the keys that the region shares with the range. The pieces of a split part inherit its
   * timestamp, and merged parts take the lowest. Returns undefined, and changes nothing, if a claimed part overlaps.
   */
  claim(region: Span): Part | undefined {
    const start = region.start > this.#range.start ? region.start : this.#range.start;
    const end = endsBefore(region.end, this.#range.end) ? region.end : this.#range.end;
    if (end !== '' && start >= end) return undefined;
    const from = lowerBound(this.#parts, (part) => part.end !== '' && part.end <= start);
    const to = lowerBound(this.#parts, (part) => end === '' || part.start < end);
    const covered = this.#parts.slice(from, to);
    if (covered.some((part) => part.isClaimed)) return undefined;
    const first = covered[0] as Part;
    const last = covered.at(-1) as Part;
    const claimed: Part = { start, end, resolvedTs: lowestTs(covered), isClaimed: true, retry: first.retry };
    const before = first.start < start ? [{ ...first, end: start }] : [];
    const after = endsBefore(end, last.end) ? [{ ...last, start: end }] : [];
    this.#parts.splice(from, to - from, ...before, claimed, ...after);
    return claimed;
  }
}

/** Whether a span includes keys that begin with `r`, which the CDC service takes for raw keys under API v1. */
export function includesRKeys({ start, end }: Span): boolean {
  return start < 's' && (end === '' || end > 'r');
}

function endsBefore(a: string, b: string): boolean {
  return a !== '' && (b === '' || a < b);
}

function lowestTs(parts: readonly Part[]): bigint {
  let lowest = (parts[0] as Part).resolvedTs;
  for (const { resolvedTs } of parts) if (resolvedTs < lowest) lowest = resolvedTs;
  return lowest;
}
