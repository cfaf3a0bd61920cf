import { confChangeCodec, EntryType } from '@tikv-client/raft';
import type { ConfState, Entry } from '@tikv-client/raft';
import type { DataDirectory } from '../directory/data-directory.js';
import type { Identity } from '../directory/identity-file.js';
import { RaftLog } from '../log/raft-log.js';
import type { RaftLogDeps } from '../log/raft-log.js';
import type { LogBatch } from '../log/log-record.js';
import type { Member } from '../model/member.js';
import { encodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import { Membership } from '../membership/membership.js';
import { SnapshotStore } from '../snapshot/snapshot-store.js';

/** How a member with an empty data directory begins. */
export type Beginning =
  /** Together with all others, in a new cluster: every one of them is given the same `members`. */
  | { readonly kind: 'bootstrap'; readonly identity: Identity; readonly members: readonly Member[] }
  /** As one that a running cluster has added. */
  | { readonly kind: 'join'; readonly identity: Identity }
  /** As `bootstrap`, with the state of a snapshot: every member is given the same one. */
  | {
      readonly kind: 'restore';
      readonly identity: Identity;
      readonly members: readonly Member[];
      readonly chunks: AsyncIterable<Uint8Array>;
      /** The first one of the new cluster: clients that knew the old one turn from members that have gone back. @default 1 */
      readonly term?: bigint | undefined;
    };

/** Writes the first state of a member. It counts when all of it is on disk. */
export async function beginMember(beginning: Beginning, directory: DataDirectory, deps: RaftLogDeps): Promise<void> {
  const snapshots = new SnapshotStore(deps.disk);
  await snapshots.prepare();
  const first = await firstBatch(beginning, snapshots);
  await directory.prepare(beginning.identity);
  const log = await RaftLog.create(first, { ...deps, disk: directory.logDisk });
  await log.close();
  await directory.establish(beginning.identity);
}

async function firstBatch(beginning: Beginning, snapshots: SnapshotStore): Promise<LogBatch> {
  const origin = { index: 0n, term: 0n };
  if (beginning.kind === 'join') return { installed: origin, entries: [] };
  // The log of a new cluster begins with its members, as if they had been added one by one.
  const entries = beginning.members.map((member, at) =>
    memberEntry({ kind: 'add', member, maxLearners: Infinity }, BigInt(at + 1), 1n),
  );
  const commit = BigInt(entries.length);
  const hardState = { term: 1n, vote: 0n, commit };
  if (beginning.kind === 'bootstrap') return { installed: origin, entries, hardState };
  const membership = new Membership();
  for (const member of beginning.members) membership.apply({ kind: 'add', member, maxLearners: Infinity }, '');
  const { clusterId } = beginning.identity;
  const { term = 1n } = beginning;
  const head = { clusterId, index: commit, term, confState: confStateOf(beginning.members), membership };
  await snapshots.write(head, beginning.chunks);
  return { installed: head, entries: [], hardState: { ...hardState, term } };
}

/** The entry for a change of members that is decided without raft. */
export function memberEntry(change: MemberChange, index: bigint, term: bigint): Entry {
  const data = confChangeCodec.encode(encodeMemberChange(change, ''));
  return { type: EntryType.EntryConfChange, term, index, data };
}

function confStateOf(members: readonly Member[]): ConfState {
  const ids = (isLearner: boolean) => members.filter((member) => member.isLearner === isLearner).map(({ id }) => id);
  return { voters: ids(false), learners: ids(true), votersOutgoing: [], learnersNext: [], autoLeave: false };
}
