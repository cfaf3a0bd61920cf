import { readSnapshot, snapshotHead, writePairs } from './store-snapshot.js';
import type { StoredPair } from './store-snapshot.js';
import { decodeStatus, encodeStatus, statusKey } from './store-storage.js';

/**
 * A snapshot whose newest revision is greater by `amount`, and compacted there. Clients that have seen what came after the snapshot find
 * no revision again that meant something else, and watches from before end instead of missing what was undone.
 */
export async function* bumpRevision(chunks: AsyncIterable<Uint8Array>, amount: number): AsyncGenerator<Uint8Array> {
  yield snapshotHead;
  // What a store has that nothing was written to.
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
