import { compareBytes, prefixNext } from '@tikv-client/codec';
import { InvalidArgumentError, checkNames, isRecord } from '@tikv-client/errors';
import type { KeyBounds } from './key-bounds.js';
import type { Bytes } from './bytes.js';
import { toBytes } from './bytes.js';

/**
 * A key range: from `start` (inclusive) to `end` (exclusive), or all keys that begin with `prefix`. An omitted or empty
 * bound is open.
 */
export type TxnRange =
  | { readonly start?: Bytes | undefined; readonly end?: Bytes | undefined }
  | { readonly prefix: Bytes; readonly start?: never; readonly end?: never };

const none = new Uint8Array(0);

/** Validates a `TxnRange` and converts it to byte bounds. @throws InvalidArgumentError for an invalid range */
export function toRange(range: unknown): KeyBounds {
  if (!isRecord(range)) throw InvalidArgumentError.of('range', 'an object with start and end, or with prefix', range);
  if ('prefix' in range && Object.keys(range).length === 1) {
    const prefix = toBytes(range['prefix'], 'range.prefix');
    return { start: prefix, end: prefixNext(prefix) };
  }
  checkNames(range, ['start', 'end'], 'range', () => 'a range has start and end, or only prefix');
  const given: { readonly start?: unknown; readonly end?: unknown } = range;
  const start = given.start === undefined ? none : toBytes(given.start, 'range.start');
  const end = given.end === undefined ? none : toBytes(given.end, 'range.end');
  if (end.length > 0 && compareBytes(start, end) > 0) {
    throw new InvalidArgumentError('range.end', 'at or after range.start');
  }
  return { start, end };
}
