import { InvalidArgumentError, checkOptions, checkTimestamp } from '@tikv-client/errors';
import type { CallOptions } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';

/** Options of `TxnClient.locks`. */
export interface LocksOptions extends CallOptions {
  /** Lists only the locks of transactions that began at or before this timestamp. @default now */
  readonly maxTs?: bigint | undefined;
  /** Maximum number of locks, from 1 to the client's `maxScanLimit`. @default maxScanLimit */
  readonly limit?: number | undefined;
}

const names: ReadonlySet<string> = new Set([...callOptionNames, 'maxTs', 'limit']);

export function toLocksOptions(
  options: LocksOptions,
  maxScanLimit: number,
): { readonly maxTs: bigint | undefined; readonly limit: number } {
  checkOptions(options, names);
  const { maxTs, limit = maxScanLimit } = options;
  if (!Number.isInteger(limit) || limit < 1 || limit > maxScanLimit) {
    throw InvalidArgumentError.of('limit', `an integer from 1 to ${maxScanLimit}`, limit);
  }
  return { maxTs: maxTs === undefined ? undefined : checkTimestamp('maxTs', maxTs), limit };
}
