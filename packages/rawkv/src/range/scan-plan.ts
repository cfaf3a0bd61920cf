import { InvalidArgumentError } from '@tikv-client/errors';
import type { KeyBounds, RawRange } from '../arguments/range.js';
import { toRange } from '../arguments/range.js';
import type { RawIterateOptions, RawScanOptions } from '../arguments/raw-types.js';
import { toRoute } from '../arguments/route.js';
import type { RawRoute } from '../arguments/route.js';

/** A scan in one direction. */
export interface ScanPlan {
  readonly range: KeyBounds;
  readonly reverse: boolean;
  readonly keyOnly: boolean;
  readonly columnFamily: string;
  readonly route: RawRoute;
}

/** Throws `InvalidArgumentError`, as the others here. */
export function toScanPlan(
  range: RawRange,
  options: RawIterateOptions | undefined,
  {
    field,
    reverse,
    maxKeyBytes,
    family,
  }: {
    /** What errors call the range. @default 'range' */
    readonly field: string | undefined;
    readonly reverse: boolean;
    readonly maxKeyBytes: number;
    readonly family: string;
  },
): ScanPlan {
  const { start, end } = toRange(range, field);
  const keyOnly: unknown = options?.keyOnly ?? false;
  if (typeof keyOnly !== 'boolean') throw new InvalidArgumentError('keyOnly', 'a boolean', typeof keyOnly);
  // TiKV takes an empty upper bound of a reverse scan for "nothing". Nothing lies above a key longer than any and full of 0xff.
  const last = reverse && end.length === 0 ? new Uint8Array(maxKeyBytes + 1).fill(0xff) : end;
  return { range: { start, end: last }, reverse, keyOnly, columnFamily: family, route: toRoute(options) };
}

/** How many pairs a scan returns at most. */
export function toScanLimit(options: RawScanOptions | undefined, maxScanLimit: number): number {
  const limit: unknown = options?.limit ?? maxScanLimit;
  if (typeof limit !== 'number' || !Number.isInteger(limit) || limit < 1 || limit > maxScanLimit) {
    throw InvalidArgumentError.of('limit', `an integer from 1 to ${maxScanLimit} (raw.maxScanLimit)`, limit);
  }
  return limit;
}

/** The same of an iterator, which may go on to the end of its range. */
export function toMostPairs(options: RawIterateOptions | undefined): number {
  const most: unknown = options?.limit ?? Infinity;
  if (typeof most !== 'number' || !(most === Infinity || Number.isInteger(most)) || most < 1) {
    throw InvalidArgumentError.of('limit', 'an integer of at least 1', most);
  }
  return most;
}
