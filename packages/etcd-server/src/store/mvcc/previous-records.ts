import type { Awaitable } from '@tikv-client/engine';
import { continueWith } from '../continue-with.js';
import type { Change, KeyValueStore } from './key-value-store.js';

/** Returns whether the key existed in the revision before a change, as far as uncompacted history can tell. */
export function mayHavePrevious({ main, created }: Change, compactRevision: number): boolean {
  return created !== main && main - 1 >= compactRevision;
}

/**
 * Returns the record (the encoded `mvccpb.KeyValue`) that each key had before its change.
 * @throws RecordMissing, possibly as a rejection
 */
export function readPreviousRecords(
  { index, records, compactRevision }: KeyValueStore,
  changes: readonly Change[],
): Awaitable<readonly (Uint8Array | undefined)[]> {
  const states = changes.map((change) =>
    mayHavePrevious(change, compactRevision) ? index.at(change.key, change.main - 1) : undefined,
  );
  return continueWith(records.readBytes(states.filter((state) => state !== undefined)), (found) => {
    let next = 0;
    return states.map((state) => (state === undefined ? undefined : found[next++]));
  });
}
