import type { Entry } from './messages.js';

/** Returns the encoded size of an entry in bytes. The size limits of messages and batches use it. */
export function entrySize(entry: Entry): number {
  const { data, type } = entry;
  let size = 2 + bigintSize(entry.term) + bigintSize(entry.index);
  if (type !== 0 || entry.typeIsWritten === true) size += 2;
  if (data.length > 0) size += 1 + varintSize(data.length) + data.length;
  return size;
}

function bigintSize(value: bigint): number {
  const number = Number(value);
  if (number <= Number.MAX_SAFE_INTEGER) return varintSize(number);
  return Math.ceil(value.toString(2).length / 7);
}

function varintSize(value: number): number {
  if (value < 0x80) return 1;
  if (value < 0x4000) return 2;
  let size = 3;
  for (let limit = 0x20_0000; value >= limit; limit *= 0x80) size++;
  return size;
}

export function entriesSize(entries: readonly Entry[]): number {
  let size = 0;
  for (const entry of entries) size += entrySize(entry);
  return size;
}

/** Returns the total payload size, plus `overhead` for each non-empty entry. */
export function payloadSize(entries: readonly Pick<Entry, 'data'>[], overhead = 0): number {
  let size = 0;
  for (const { data } of entries) if (data.length > 0) size += data.length + overhead;
  return size;
}

/** Counts the entries in `[start, end)` that fit in `maxBytes`. The count is at least 1 unless the range is empty. */
export function countWithin(entries: readonly Entry[], start: number, end: number, maxBytes: number): number {
  if (maxBytes === Infinity || end - start <= 1) return end - start;
  let size = 0;
  for (let at = start; at < end; at++) {
    size += entrySize(entries[at]!);
    if (size > maxBytes && at > start) return at - start;
  }
  return end - start;
}
