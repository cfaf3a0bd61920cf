import { packChunks } from '@tikv-client/replication/internal';
import { createHash } from 'node:crypto';
import type { EtcdSnapshot } from '../database/etcd-snapshot.js';

const blobBytes = 32 * 1024;

export interface SnapshotPart {
  readonly remainingBytes: bigint;
  readonly blob: Uint8Array;
}

/**
 * Sends a snapshot as etcd sends its own: blobs with the number of bytes still to come, then the SHA-256 of all of them. `send` answers
 * false when nobody wants more. The snapshot is read twice, the first time to count its bytes, which may be more than fit into memory; then
 * it is closed.
 */
export async function sendSnapshot(
  snapshot: Pick<EtcdSnapshot, 'chunks' | 'close' | 'size'>,
  send: (part: SnapshotPart) => Promise<boolean>,
): Promise<void> {
  try {
    // Whole pages: `etcdctl snapshot save` knows a file with its digest by 32 bytes beyond a multiple of 512.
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
