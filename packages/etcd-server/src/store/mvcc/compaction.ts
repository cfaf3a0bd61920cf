import type { KeyString } from '../key-string.js';
import type { StoreSpace } from '../store-space.js';
import type { DroppedRecord } from './key-history.js';
import type { KeyValueStore } from './key-value-store.js';
import { revisionKey } from './revision.js';

/** The number of keys examined, or records removed, per event-loop iteration. */
const keysPerTurn = 2_000;

/**
 * Removes the records (stored revisions of keys) that a compaction has made obsolete. It works in chunks, yielding to
 * the event loop so that reads and writes continue.
 *
 * @returns False if `stopped` ended it before the last key.
 */
export async function removeCompacted(
  space: StoreSpace,
  store: KeyValueStore,
  revision: number,
  nextTurn: () => Promise<void>,
  stopped: () => boolean,
  onDropped?: DroppedRecord,
): Promise<boolean> {
  let from: KeyString | undefined;
  do {
    /**
     * `main`, `sub` and the tombstone flag of each dropped record. The engine keys are built in the loop below, which
     * yields to the event loop.
     */
    const dropped: number[] = [];
    let bytes = 0;
    from = store.index.compact(revision, from, keysPerTurn, (main, sub, tombstone, recordBytes) => {
      dropped.push(main, sub, Number(tombstone));
      bytes += recordBytes;
      onDropped?.(main, sub, tombstone, recordBytes);
    });
    // Delete in several batches, because a single key may have had a million revisions.
    for (let at = 0; at < dropped.length;) {
      const batch = space.batch();
      for (const end = Math.min(dropped.length, at + 3 * keysPerTurn); at < end; at += 3) {
        const key = revisionKey(dropped[at]!, dropped[at + 1]!, dropped[at + 2] === 1);
        batch.delete('key', key);
        bytes += key.length;
      }
      await space.write(batch);
      await nextTurn();
    }
    store.records.account(-bytes);
    await nextTurn();
  } while (from !== undefined && !stopped());
  // The last deletions may still be queued for the disk, where they can fail.
  if (space.isPersistent) await space.write(space.batch(), { durable: true });
  return from === undefined;
}
