import { PdError, TimestampFallbackError } from '@tikv-client/errors';

const logicalBits = 18n;
const logicalEnd = 1n << logicalBits;

/** PD's response to `Tso{count}`: the last of `count` timestamps. */
export interface TsoResult {
  readonly physical: bigint;
  readonly logical: bigint;
  /** Number of low bits of `logical` that identify the allocator. It is 0 in current PD. */
  readonly suffixBits: number;
  readonly count: number;
}

/** `count` timestamps that start at `first` and are `step` apart. */
export interface TimestampRange {
  readonly first: bigint;
  readonly step: bigint;
  readonly count: number;
}

/**
 * Accepts only timestamps above all that it accepted before, whichever member issued them. Each stream has a guard. A
 * timestamp that goes backwards would let a transaction miss earlier commits.
 */
export class TimestampGuard {
  #last = 0n;

  /** The highest timestamp accepted so far. */
  get last(): bigint {
    return this.#last;
  }

  /**
   * Validates and accepts a response. Throws `TimestampFallbackError`, or `PdError` for a malformed response, and in
   * that case leaves the guard unchanged.
   * @param floor The highest timestamp from any stream when the request was sent. The response must also exceed that.
   */
  accept(result: TsoResult, floor = 0n): TimestampRange {
    const { physical, logical, suffixBits, count } = result;
    const step = 1n << BigInt(suffixBits);
    const firstLogical = logical - BigInt(count - 1) * step;
    // A logical part beyond 18 bits would overlap another millisecond, whose timestamps PD issues to other clients.
    if (physical <= 0n || firstLogical < 0n || logical >= logicalEnd) {
      const message = `timestamp out of range: physical ${physical}, logical ${logical}, count ${count}`;
      throw new PdError({ kind: 'malformedResponse', message });
    }
    const first = (physical << logicalBits) + firstLogical;
    const lowerBound = floor > this.#last ? floor : this.#last;
    if (first <= lowerBound) throw new TimestampFallbackError(lowerBound, first);
    this.#last = (physical << logicalBits) + logical;
    return { first, step, count };
  }
}
