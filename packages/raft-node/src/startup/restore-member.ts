import { bootstrapMember } from './bootstrap-member.js';
import { openDataDirectory } from '../directory/data-directory.js';
import { withRestoreMarker } from '../directory/restore-marker.js';
import { identify, assertValid } from './initial-cluster.js';
import type { InitialCluster, InitialClusterDeps } from './initial-cluster.js';
import type { RaftLogDeps } from '../log/raft-log.js';
import type { RaftNodeDeps } from '../model/node-options.js';
import { StorageError } from '../model/storage-error.js';

interface RestoreDeps extends RaftLogDeps, Pick<RaftNodeDeps, 'logDisk'>, Pick<InitialClusterDeps, 'addressOf'> {
  /** Rejects if the state machine has data of its own in the directory, which is locked and holds no member. */
  readonly assertNoState?: () => Promise<void>;
}

/**
 * Writes the first state of a member of a new cluster from a snapshot. All members must be given the same snapshot.
 * Afterwards the member is opened like any other. After an interruption, it cannot be opened until this is repeated.
 * @throws StorageError if the directory is in use or not empty, or InitialClusterError
 */
export async function restoreMember(
  initial: InitialCluster,
  { chunks, term }: { readonly chunks: AsyncIterable<Uint8Array>; readonly term?: bigint | undefined },
  deps: RestoreDeps,
): Promise<void> {
  await assertValid(initial, deps.addressOf);
  const directory = await openDataDirectory(deps.disk, deps.logDisk);
  try {
    if (directory.identity !== undefined) {
      throw new StorageError(
        'in-use',
        'the data directory holds a member already: restore into an empty one, or pass --replace',
      );
    }
    await deps.assertNoState?.();
    const plan = { kind: 'restore', ...identify(initial), chunks, term } as const;
    await withRestoreMarker(deps.disk, () => bootstrapMember(plan, directory, deps));
  } finally {
    await directory.release();
  }
}
