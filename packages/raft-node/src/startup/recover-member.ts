import { MemoryStorage } from '@tikv-client/raft';
import type { ConfState, HardState } from '@tikv-client/raft';
import type { StateMachine } from '@tikv-client/replication';
import { PendingIo } from '@tikv-client/replication/internal';
import type { DataDirectory } from '../directory/data-directory.js';
import type { StoredIdentity } from '../directory/identity-file.js';
import { trackedDisk } from '../directory/tracked-disk.js';
import type { LogPosition } from '../log/log-record.js';
import { RaftLog } from '../log/raft-log.js';
import { Membership } from '../membership/membership.js';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import type { OpenedMember } from '../replication/opened-member.js';
import { SnapshotStore } from '../snapshot/snapshot-store.js';
import type { StoredSnapshot } from '../snapshot/snapshot-store.js';
import { removeOthers } from './force-new-cluster.js';
import { StorageError } from '../model/storage-error.js';

const noMembers: ConfState = { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };

/** Recovers a member from disk. It restores the newest snapshot into the state machine, and loads the log after it. */
export async function recoverMember<Result>(
  stateMachine: StateMachine<Result>,
  identity: StoredIdentity,
  directory: DataDirectory,
  options: ResolvedNodeOptions,
  deps: RaftNodeDeps,
): Promise<OpenedMember<Result>> {
  const io = { log: new PendingIo(), snapshots: new PendingIo() };
  const snapshots = new SnapshotStore(trackedDisk(deps.disk, io.snapshots));
  await snapshots.prepare();
  const newest = await snapshots.newest();
  const position: LogPosition = newest?.head ?? { index: 0n, term: 0n };
  const logDeps = { ...deps, disk: trackedDisk(directory.logDisk, io.log) };
  const { log, recovered } = await RaftLog.open(logDeps, { fsync: options.fsync }, position.index).catch(
    async (error: unknown) => {
      await newest?.close();
      throw error;
    },
  );
  try {
    if (newest !== undefined && newest.head.clusterId !== identity.clusterId) {
      const message = `snapshots: the snapshot of entry ${position.index} belongs to another cluster, ${newest.head.clusterId.toString(16)}`;
      throw new StorageError('foreign', message, { file: 'snapshots' });
    }
    const following = recovered.after(position);
    if (following === undefined) {
      throw new StorageError('corrupt', `log: entries between ${position.index} and its beginning are missing`, {
        file: 'log',
      });
    }
    const entries = Array.from(following);
    const membership = newest?.head.membership ?? new Membership();
    let last: LogPosition = entries.at(-1) ?? position;
    let hardState = hardStateFor(recovered.hardState, position);
    if (stateMachine.appliedIndex > last.index) {
      const message = `log: it ends at entry ${last.index}, and the state machine has applied entry ${stateMachine.appliedIndex}`;
      throw new StorageError('corrupt', message, { file: 'log' });
    }
    // Only committed entries are applied, and the commit index is written lazily.
    if (stateMachine.appliedIndex > hardState.commit) hardState = { ...hardState, commit: stateMachine.appliedIndex };
    if (hardState.commit > last.index) {
      const message = `log: it ends at entry ${last.index}, and ${hardState.commit} entries were committed. It is incomplete, or belongs to another data directory`;
      throw new StorageError('corrupt', message, { file: 'log' });
    }
    // The member crashed after storing a snapshot from the leader, and before recording it in the log. This record
    // discards the log, so it follows every check.
    const isLogOld = entries.length === 0 && !recovered.endsAt(position);
    if (isLogOld) await log.append([{ installed: position, entries: [], hardState }]);
    if (options.forceNewCluster) {
      const changes = removeOthers(membership, entries, identity.memberId, { ...last, term: hardState.term });
      entries.push(...changes);
      last = entries.at(-1) ?? last;
      hardState = { ...hardState, commit: last.index };
      await log.append([{ entries: changes, hardState }]);
    }
    const storage = new MemoryStorage();
    const confState = newest?.head.confState ?? noMembers;
    if (newest !== undefined) {
      storage.applySnapshot({ data: new Uint8Array(), metadata: { ...position, confState } });
      await restoreFrom(newest, stateMachine, snapshots);
    }
    storage.append(entries);
    storage.setHardState(hardState);
    const release = () => directory.release();
    return {
      identity,
      membership,
      confState,
      applied: position.index,
      storage,
      log,
      snapshots,
      io,
      stateMachine,
      release,
      saveOrigin: (origin) => directory.update({ ...identity, origin }),
    };
  } catch (error) {
    await log.close();
    throw error;
  } finally {
    await newest?.close();
  }
}

/** Restores a snapshot unless the state machine is already past it. */
async function restoreFrom(
  { head, chunks }: StoredSnapshot,
  stateMachine: StateMachine<unknown>,
  snapshots: SnapshotStore,
): Promise<void> {
  if (stateMachine.appliedIndex >= head.index) return;
  if (head.isHeadAlone === true) {
    const message = `the state machine should have persisted entry ${head.index}, but has only applied entry ${stateMachine.appliedIndex}`;
    const remedy = 'Its files are missing or outdated: put them back, or replace the member';
    throw new StorageError('corrupt', `snapshots: ${message}. ${remedy}`, { file: 'snapshots' });
  }
  await stateMachine.restore(head.index, chunks);
  if (stateMachine.persist !== undefined) await snapshots.writeHead(head);
}

/**
 * Raises the stored commit index and term to at least the snapshot's, because a snapshot contains only committed
 * entries.
 */
function hardStateFor(stored: HardState, { index, term }: LogPosition): HardState {
  const commit = stored.commit > index ? stored.commit : index;
  return stored.term >= term ? { ...stored, commit } : { term, vote: 0n, commit };
}
