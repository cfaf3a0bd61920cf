import { packChunks } from '@tikv-client/replication/internal';
import { createHash } from 'node:crypto';
import type { EtcdSnapshot } from '../database/etcd-snapshot.js';

const blobBytes = 32 * 1024;

export interface SnapshotPart {
  readonly remainingBytes: bigint;
  readonly blob: Uint8Array;
}

/**
 * Sends a snapshot as etcd does: blobs with the number of remaining bytes, and then their SHA-256. `send` returns false
 * to stop. The snapshot may not fit in memory, so it is read twice, first to compute its size. It is closed afterwards.
 */
export async function sendSnapshot(
  snapshot: Pick<EtcdSnapshot, 'chunks' | 'close' | 'size'>,
  send: (part: SnapshotPart) => Promise<boolean>,
): Promise<void> {
  try {
    // The size is in whole pages. `etcdctl snapshot save` detects the digest as 32 bytes beyond a multiple of 512.
    let remaining = await snapshot.size();
    const digest = createHash('sha256');
    for await (const blob of packChunks(snapshot.chunks(), blobBytes)) {
      digest.update(blob);
      remaining -= blob.length;
      if (!(await send({ remainingBytes: BigInt(remaining), blob }))) return;
    }
    await send({ remainingBytes: 0n, blob: digest.digest() });
  } finally {
    snapshot.close();
  }
}
