import { EtcdStore } from '../store/etcd-store.js';
import type { StoreDeps } from '../store/etcd-store.js';
import { MemoryEstimate } from '../store/memory-estimate.js';
import { snapshotHead, writePairs } from '../store/store-snapshot.js';
import type { SnapshotFile } from './snapshot-file.js';

/**
 * Reads a whole snapshot as a starting member would, and returns the memory that its data needs. The keys and leases
 * are streamed, so they need not fit in the heap. Rejects if the data cannot be loaded.
 */
export async function checkSnapshot(
  file: Pick<SnapshotFile, 'pairs'>,
  clock: StoreDeps['clock'],
  signal: AbortSignal,
): Promise<MemoryEstimate> {
  const estimate = new MemoryEstimate();
  async function* smallTables(): AsyncGenerator<Uint8Array> {
    yield snapshotHead;
    for await (const pairs of file.pairs()) {
      signal.throwIfAborted();
      estimate.add(pairs);
      yield writePairs(pairs.filter(({ family }) => family !== 'key' && family !== 'lease'));
    }
  }
  const store = await EtcdStore.open({ clock });
  try {
    await store.restore(1n, smallTables());
  } finally {
    await store.close();
  }
  return estimate;
}
