import { readSnapshot, snapshotHead, writePairs } from './store-snapshot.js';
import type { StoredPair } from './store-snapshot.js';
import { decodeStatus, encodeStatus, statusKey } from './store-storage.js';

/**
 * Raises a snapshot's revision by `amount`, and compacts it at the new revision. Clients that saw writes after the
 * snapshot then never see a revision reused, and their watches fail as compacted instead of missing the rollback.
 */
export async function* bumpRevision(chunks: AsyncIterable<Uint8Array>, amount: number): AsyncGenerator<Uint8Array> {
  yield snapshotHead;
  // The status of an empty store.
  let status = { appliedIndex: 0n, revision: 1, compactRevision: -1 };
  for await (const pairs of readSnapshot(chunks)) {
    const others = pairs.filter((pair) => !isStatus(pair));
    status = decodeStatus(pairs.find(isStatus)?.value) ?? status;
    if (others.length > 0) yield writePairs(others);
  }
  const revision = status.revision + amount;
  const value = encodeStatus({ ...status, revision, compactRevision: revision });
  yield writePairs([{ family: 'meta', key: statusKey, value }]);
}

function isStatus({ family, key }: StoredPair): boolean {
  return family === 'meta' && statusKey.equals(key);
}
