import { formatCount, formatSize, formatTimestamp } from '../format/quantities.js';
import type { DumpPosition } from './dump-format.js';

/** Describes a complete dump, for the result of `dump` and `restore`. */
export function describeContents({ header, keys, bytes }: DumpPosition): string {
  return `${formatCount(keys, 'key')} (${formatSize(bytes)}) as of ${formatTimestamp(header?.timestamp ?? 0n)}`;
}

/** The same facts as JSON fields. */
export function summaryOf({ header, keys, bytes, sha256 }: DumpPosition): object {
  return { timestamp: header?.timestamp, keys, bytes, sha256 };
}
