import type { KeyString } from '../key-string.js';
import type { StoreSpace } from '../store-space.js';
import type { KeyValueStore } from './key-value-store.js';
import { revisionKey } from './revision.js';

/** Keys looked at, and records removed, between two turns of the event loop. */
const keysPerTurn = 2_000;

/** Removes what a compaction has made unreadable, a part per turn: reads and writes go on meanwhile. */
export async function removeCompacted(
  space: StoreSpace,
  store: KeyValueStore,
  revision: number,
  nextTurn: () => Promise<void>,
  stopped: () => boolean,
): Promise<void> {
  let from: KeyString | undefined;
  do {
    const dropped: Uint8Array[] = [];
    let bytes = 0;
    from = store.index.compact(revision, from, keysPerTurn, (main, sub, tombstone, recordBytes) => {
      const key = revisionKey(main, sub, tombstone);
      dropped.push(key);
      bytes += key.length + recordBytes;
    });
    // One key may have had a million revisions.
    for (let done = 0; done < dropped.length; done += keysPerTurn) {
      const batch = space.batch();
      for (const key of dropped.slice(done, done + keysPerTurn)) batch.delete('key', key);
      await space.write(batch);
      await nextTurn();
    }
    store.records.account(-bytes);
    await nextTurn();
  } while (from !== undefined && !stopped());
}
