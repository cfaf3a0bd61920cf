import { compareBytes, nextKey } from '@tikv-client/codec';
import { copyOf } from '../arguments/bytes.js';
import type { KeyBounds } from '../arguments/key-bounds.js';
import type { TxnPair } from './snapshot-options.js';
import { tombstone } from '../state/membuffer/mem-buffer.js';
import type { MemBuffer, MemEntry } from '../state/membuffer/mem-buffer.js';

/**
 * Merges a page of snapshot pairs with the transaction's own writes in `part`, in scan order. Deleted keys are omitted.
 * Writes made during the iteration are visible ahead of its position.
 */
export function* mergePage(
  buffer: MemBuffer,
  part: KeyBounds,
  pairs: readonly TxnPair[],
  scan: { readonly reverse: boolean; readonly keyOnly: boolean },
): Generator<TxnPair, void, undefined> {
  const { reverse, keyOnly } = scan;
  let position = 0;
  let last: Uint8Array | undefined;
  let version = -1;
  let entries: Generator<MemEntry, void, undefined> | undefined;
  let head: MemEntry | undefined;
  for (;;) {
    if (entries === undefined || version !== buffer.version) {
      version = buffer.version;
      entries = buffer.iterate(restOf(part, last, reverse), reverse);
      head = entries.next().value ?? undefined;
    }
    const pair = pairs[position];
    if (head === undefined && pair === undefined) return;
    const order = head === undefined || pair === undefined ? undefined : compareBytes(head.key, pair.key);
    const written = order === undefined ? head !== undefined : reverse ? order >= 0 : order <= 0;
    if (written && head !== undefined) {
      const { key, value } = head;
      head = entries.next().value ?? undefined;
      // The write was reverted after it was looked up, and only its lock remains. The snapshot's value applies.
      if (value === undefined) continue;
      last = key;
      if (order === 0) position += 1;
      // Yield copies, so that the caller cannot change the buffered writes.
      if (value !== tombstone) yield { key: copyOf(key), value: keyOnly ? new Uint8Array(0) : copyOf(value) };
    } else if (pair !== undefined) {
      // Copy the key, because the caller may change the pair.
      last = copyOf(pair.key);
      position += 1;
      yield pair;
    }
  }
}

function restOf(part: KeyBounds, last: Uint8Array | undefined, reverse: boolean): KeyBounds {
  if (last === undefined) return part;
  return reverse ? { start: part.start, end: last } : { start: nextKey(last), end: part.end };
}
