import { MemoryStorage } from '@tikv-client/raft';
import type { ConfState, Entry } from '@tikv-client/raft';
import type { StateMachine } from '@tikv-client/replication';
import { PendingIo } from '@tikv-client/replication/internal';
import type { DataDirectory } from '../directory/data-directory.js';
import { trackedDisk } from '../directory/tracked-disk.js';
import { RaftLog } from '../log/raft-log.js';
import { Membership } from '../membership/membership.js';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import type { OpenedMember } from '../replication/opened-member.js';
import { maxLogBytes } from '../replication/snapshot-exchange.js';
import { SnapshotStore } from '../snapshot/snapshot-store.js';
import { checkApplied, lastOf } from './check-member.js';
import type { CheckedMember } from './check-member.js';
import { removeOthers } from './force-new-cluster.js';

const noMembers: ConfState = { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };

/** Restores a checked member's snapshot into the state machine, and opens its log for writing. */
export async function recoverMember<Result>(
  stateMachine: StateMachine<Result>,
  checked: CheckedMember,
  directory: DataDirectory,
  options: ResolvedNodeOptions,
  deps: RaftNodeDeps,
): Promise<OpenedMember<Result>> {
  const { identity, position, snapshot } = checked;
  const { appliedIndex } = stateMachine;
  checkApplied(checked, appliedIndex);
  const io = { log: new PendingIo(), snapshots: new PendingIo() };
  const snapshots = new SnapshotStore(trackedDisk(deps.disk, io.snapshots));
  // Reading the snapshot verifies its checksums, so it precedes every change to the log.
  if (appliedIndex < position.index) await restoreNewest(snapshots, stateMachine);
  await snapshots.prepare();
  const log = await RaftLog.resume(checked.log, { ...deps, disk: trackedDisk(directory.logDisk, io.log) }, options);
  try {
    const entries = Array.from(checked.entries);
    const membership = snapshot?.head.membership ?? new Membership();
    let { hardState } = checked;
    // Only committed entries are applied, and the commit index is written lazily.
    if (appliedIndex > hardState.commit) hardState = { ...hardState, commit: appliedIndex };
    // The member crashed after storing a snapshot from the leader, and before recording it in the log.
    const isLogOld = entries.length === 0 && !checked.log.recovered.endsAt(position);
    if (isLogOld) await log.append([{ installed: position, entries: [], hardState }]);
    if (options.forceNewCluster) {
      const { index } = lastOf(checked);
      const changes = removeOthers(membership, entries, identity.memberId, { index, term: hardState.term });
      entries.push(...changes);
      hardState = { ...hardState, commit: changes.at(-1)?.index ?? index };
      await log.append([{ entries: changes, hardState }]);
    }
    const storage = new MemoryStorage();
    const confState = snapshot?.head.confState ?? noMembers;
    const covered = isLogOld ? [] : catchUpEntries(checked);
    const { index, term } = covered[0] ?? position;
    if (snapshot !== undefined) storage.applySnapshot({ data: new Uint8Array(), metadata: { index, term, confState } });
    storage.append([...covered.slice(1), ...entries]);
    if (index < position.index) storage.createSnapshot(position.index, confState, new Uint8Array());
    storage.setHardState(hardState);
    return {
      identity,
      membership,
      confState,
      applied: position.index,
      storage,
      log,
      snapshots,
      snapshotBytes: stateMachine.persist === undefined ? (snapshot?.size ?? 0) : 0,
      io,
      stateMachine,
      release: () => directory.release(),
      saveOrigin: (origin) => directory.update({ ...identity, origin }),
    };
  } catch (error) {
    await log.close();
    throw error;
  }
}

/** The entries up to the snapshot that stay in memory for followers. They are copies, which keep no segment alive. */
function catchUpEntries({ log, position }: CheckedMember): Entry[] {
  const kept: Entry[] = [];
  let bytes = 0;
  for (const entry of log.recovered.entries.toReversed()) {
    if (entry.index > position.index) continue;
    bytes += entry.data.length;
    if (bytes > maxLogBytes) break;
    kept.push({ ...entry, data: new Uint8Array(entry.data) });
  }
  return kept.toReversed();
}

async function restoreNewest(snapshots: SnapshotStore, stateMachine: StateMachine<unknown>): Promise<void> {
  const snapshot = (await snapshots.newest())!;
  try {
    await stateMachine.restore(snapshot.head.index, snapshot.chunks);
  } finally {
    await snapshot.close();
  }
  if (stateMachine.persist !== undefined) await snapshots.writeHead(snapshot.head);
}
