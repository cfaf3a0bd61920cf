import { compareBytes, prefixNext } from '@tikv-client/codec';
import { CommandError } from '../command-error.js';

export interface RangeFlags {
  readonly prefix?: string;
  readonly start?: string;
  readonly end?: string;
  readonly all?: boolean;
}

/** The keys from `start` up to but excluding `end`. An empty bound is open. */
export interface Range {
  readonly start: Uint8Array;
  readonly end: Uint8Array;
}

/** The part of `Formats` that reads the flags. */
interface KeyParser {
  parseKey(text: string, what: string): Uint8Array;
  parsePrefix(text: string): Range;
}

const open = new Uint8Array(0);
export const allKeys: Range = { start: open, end: open };

/**
 * The range that the flags select, or undefined if no range flag is given. An empty flag value is an error, because it
 * usually comes from an unset shell variable.
 */
export function parseRange({ prefix, start, end, all }: RangeFlags, formats: KeyParser): Range | undefined {
  if (all === true) return allKeys;
  if (prefix !== undefined) return formats.parsePrefix(prefix);
  if (start === undefined && end === undefined) return undefined;
  const range = {
    start: start === undefined ? open : formats.parseKey(start, '--start'),
    end: end === undefined ? open : formats.parseKey(end, '--end'),
  };
  if (range.end.length > 0 && compareBytes(range.start, range.end) >= 0) {
    throw new CommandError('usage', '--end must sort after --start');
  }
  return range;
}

export function rangeOfPrefix(prefix: Uint8Array): Range {
  return { start: prefix, end: prefixNext(prefix) };
}
