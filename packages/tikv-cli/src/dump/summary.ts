import type { Formats } from '../format/formats.js';
import { describePlace, describeRange } from '../format/place.js';
import { formatCount, formatSize, formatTimestamp } from '../format/quantities.js';
import type { DumpPosition } from './dump-format.js';

/** Describes the contents of a complete dump, for the result of `dump` and `restore`. */
export function describeContents({ header, keys, bytes }: DumpPosition): string {
  const time = formatTimestamp(header!.timestamp);
  return header!.data === 'raw'
    ? `${formatCount(keys, 'raw key')} (${formatSize(bytes)}; not a snapshot) read since ${time}`
    : `${formatCount(keys, 'key')} (${formatSize(bytes)}) as of ${time}`;
}

/** The line that names a dump's cluster, keyspace and range. */
export function describeSource({ header }: DumpPosition, formats: Formats): string {
  return `Source: ${describePlace(header!)}, ${describeRange(header!, formats)}`;
}

/** The facts of `describeContents` and `describeSource`, as JSON fields. */
export function summaryOf({ header, keys, bytes, sha256 }: DumpPosition, formats: Formats): object {
  const { data, clusterId, keyspace, start, end, timestamp } = header!;
  const range = {
    ...(start.length > 0 && formats.keyJson('start', start)),
    ...(end.length > 0 && formats.keyJson('end', end)),
  };
  return { timestamp, keys, bytes, sha256, data, clusterId, keyspace, ...range };
}
