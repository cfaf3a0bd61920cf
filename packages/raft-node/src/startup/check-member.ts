import type { Entry, HardState } from '@tikv-client/raft';
import type { Disk } from '@tikv-client/runtime';
import type { StoredIdentity } from '../directory/identity-file.js';
import { namesIn } from '../directory/member-files.js';
import type { LogPosition } from '../log/log-record.js';
import { readLog } from '../log/raft-log.js';
import type { StoredLog } from '../log/raft-log.js';
import type { ResolvedNodeOptions } from '../model/node-options.js';
import { StorageError } from '../model/storage-error.js';
import { snapshotFolder, SnapshotStore } from '../snapshot/snapshot-store.js';
import type { StoredSnapshot } from '../snapshot/snapshot-store.js';

/*
 * A member's state is its newest snapshot, or what its state machine has persisted since, and then every entry of its
 * log. This file checks that those parts join without a gap. It writes nothing, so a rejected directory is unchanged.
 */

/** A member's snapshot and log, which continue each other. */
export interface CheckedMember {
  readonly identity: StoredIdentity;
  readonly snapshot: Pick<StoredSnapshot, 'head' | 'path' | 'size'> | undefined;
  /** The snapshot's position, or entry 0. */
  readonly position: LogPosition;
  readonly log: StoredLog;
  /** The entries after `position`. */
  readonly entries: readonly Entry[];
  readonly hardState: HardState;
}

/** @throws StorageError `corrupt`, `foreign`, `newer-format` */
export async function checkMember(
  identity: StoredIdentity,
  { disk, logDisk }: { readonly disk: Disk; readonly logDisk: Disk },
  options: Pick<ResolvedNodeOptions, 'fsync' | 'extraSnapshots' | 'snapshotCatchUpEntries'>,
): Promise<CheckedMember> {
  const hasSnapshots = (await namesIn(disk, snapshotFolder)).length > 0;
  const snapshot = hasSnapshots ? await new SnapshotStore(disk).newest() : undefined;
  await snapshot?.close();
  const position: LogPosition = snapshot?.head ?? { index: 0n, term: 0n };
  // An extra snapshot can be at the end of the log. Without the entries before it, a follower that lacks only the last
  // one would need the whole snapshot.
  const catchUp = options.extraSnapshots && snapshot?.head.isHeadAlone !== true ? options.snapshotCatchUpEntries : 0;
  const log = await readLog(logDisk, position.index - BigInt(catchUp));
  if (snapshot !== undefined && snapshot.head.clusterId !== identity.clusterId) {
    const message = `snapshots: the snapshot of entry ${position.index} belongs to another cluster, ${snapshot.head.clusterId.toString(16)}`;
    throw new StorageError('foreign', message, { file: 'snapshots' });
  }
  const entries = log.recovered.after(position);
  if (entries === undefined) {
    const message = `log: entries between ${position.index} and its beginning are missing. Put back the newest file of ${snapshotFolder}/, or the segment before ${log.segments[0]!.path}`;
    throw new StorageError('corrupt', message, { file: 'log' });
  }
  const checked = { identity, snapshot, position, log, entries, hardState: hardStateFor(log.recovered, position) };
  const { commit } = checked.hardState;
  if (commit > lastOf(checked).index) {
    throw shortLog(checked, `${commit} entries were committed. It is incomplete, or belongs to another data directory`);
  }
  // Only a leader's snapshot can be ahead of a synced log, and a sole voter has no other leader.
  const voters = snapshot?.head.confState.voters ?? [];
  const isSoleVoter = voters.length === 1 && voters[0] === identity.memberId;
  if (isSoleVoter && options.fsync && log.isSynced && (log.recovered.last?.index ?? 0n) < position.index) {
    throw shortLog(checked, `${snapshot!.path} has entry ${position.index}, so later writes may be lost too`);
  }
  return checked;
}

/**
 * Checks that a member can continue from a state machine that has persisted the entries up to `appliedIndex`.
 * @throws StorageError `corrupt`. Its `file` is `snapshots` if the state machine is too old.
 */
export function checkApplied(checked: CheckedMember, appliedIndex: bigint): void {
  if (appliedIndex > lastOf(checked).index) {
    throw shortLog(checked, `the state machine has applied entry ${appliedIndex}`);
  }
  const head = checked.snapshot?.head;
  if (head?.isHeadAlone !== true || appliedIndex >= head.index) return;
  const message = `the state machine should have persisted entry ${head.index}, but has only applied entry ${appliedIndex}`;
  const remedy = 'Its files are missing or outdated: put them back, or replace the member';
  throw new StorageError('corrupt', `${snapshotFolder}: ${message}. ${remedy}`, { file: snapshotFolder });
}

export function lastOf({ entries, position }: CheckedMember): LogPosition {
  return entries.at(-1) ?? position;
}

function shortLog({ log }: CheckedMember, evidence: string): StorageError {
  const { path, firstIndex } = log.segments.at(-1)!;
  const last = log.recovered.last?.index ?? firstIndex - 1n;
  const message = `log: it ends at entry ${last}, and ${evidence}. Put back the end of ${path}, and any later segment`;
  return new StorageError('corrupt', message, { file: 'log' });
}

/**
 * Raises the stored commit index and term to at least the snapshot's, because a snapshot contains only committed
 * entries.
 */
function hardStateFor({ hardState: stored }: StoredLog['recovered'], { index, term }: LogPosition): HardState {
  const commit = stored.commit > index ? stored.commit : index;
  return stored.term >= term ? { ...stored, commit } : { term, vote: 0n, commit };
}
