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

/** Validates a scan's arguments. Throws `InvalidArgumentError`, like the other functions in this file. */
export function toScanPlan(
  range: RawRange,
  options: RawIterateOptions | undefined,
  {
    field,
    reverse,
    maxKeyBytes,
    family,
  }: {
    /** The range's name in errors. @default 'range' */
    readonly field: string | undefined;
    readonly reverse: boolean;
    readonly maxKeyBytes: number;
    readonly family: string;
  },
): ScanPlan {
  const { start, end } = toRange(range, field);
  const keyOnly: unknown = options?.keyOnly ?? false;
  if (typeof keyOnly !== 'boolean') throw new InvalidArgumentError('keyOnly', 'a boolean', typeof keyOnly);
  // TiKV treats a reverse scan with an empty upper bound as empty, so use a key that sorts above every valid key.
  const last = reverse && end.length === 0 ? new Uint8Array(maxKeyBytes + 1).fill(0xff) : end;
  return { range: { start, end: last }, reverse, keyOnly, columnFamily: family, route: toRoute(options) };
}

/** Validates the `limit` of a scan. */
export function toScanLimit(options: RawScanOptions | undefined, maxScanLimit: number): number {
  const limit: unknown = options?.limit ?? maxScanLimit;
  if (typeof limit !== 'number' || !Number.isInteger(limit) || limit < 1 || limit > maxScanLimit) {
    throw InvalidArgumentError.of('limit', `an integer from 1 to ${maxScanLimit} (raw.maxScanLimit)`, limit);
  }
  return limit;
}

/** Validates the `limit` of an iterator, which is unlimited by default. */
export function toIterationLimit(options: RawIterateOptions | undefined): number {
  const maxPairs: unknown = options?.limit ?? Infinity;
  if (typeof maxPairs !== 'number' || !(maxPairs === Infinity || Number.isInteger(maxPairs)) || maxPairs < 1) {
    throw InvalidArgumentError.of('limit', 'an integer of at least 1', maxPairs);
  }
  return maxPairs;
}
