import { confChangeCodec, EntryType } from '@tikv-client/raft';
import type { ConfState, Entry } from '@tikv-client/raft';
import type { Member } from '@tikv-client/replication';
import type { DataDirectory } from '../directory/data-directory.js';
import type { Identity } from '../directory/identity-file.js';
import { RaftLog } from '../log/raft-log.js';
import type { RaftLogDeps } from '../log/raft-log.js';
import type { LogBatch } from '../log/log-record.js';
import { encodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import { Membership } from '../membership/membership.js';
import { SnapshotStore } from '../snapshot/snapshot-store.js';

/** How a member with an empty data directory gets its first state. */
export type BootstrapPlan =
  /** It forms a new cluster. Every member must be given the same `members`. */
  | { readonly kind: 'bootstrap'; readonly identity: Identity; readonly members: readonly Member[] }
  /** It joins a running cluster that has already added it. */
  | { readonly kind: 'join'; readonly identity: Identity }
  /** It forms a new cluster from a snapshot. Every member must be given the same snapshot and `members`. */
  | {
      readonly kind: 'restore';
      readonly identity: Identity;
      readonly members: readonly Member[];
      readonly chunks: AsyncIterable<Uint8Array>;
      /** The new cluster's first term. Clients of the old cluster avoid members whose term has decreased. @default 1 */
      readonly term?: bigint | undefined;
    };

/** Writes a member's first state. It takes effect only once all of it is on disk. */
export async function bootstrapMember(plan: BootstrapPlan, directory: DataDirectory, deps: RaftLogDeps): Promise<void> {
  const snapshots = new SnapshotStore(deps.disk);
  await snapshots.prepare();
  const first = await firstBatch(plan, snapshots);
  await directory.prepare(plan.identity);
  const log = await RaftLog.create(first, { ...deps, disk: directory.logDisk });
  await log.close();
  await directory.commit(plan.identity);
}

async function firstBatch(plan: BootstrapPlan, snapshots: SnapshotStore): Promise<LogBatch> {
  const origin = { index: 0n, term: 0n };
  if (plan.kind === 'join') return { installed: origin, entries: [] };
  // The log of a new cluster starts with its members, as if they had been added one by one.
  const entries = plan.members.map((member, at) =>
    memberEntry({ kind: 'add', member, maxLearners: Infinity }, BigInt(at + 1), 1n),
  );
  const commit = BigInt(entries.length);
  const hardState = { term: 1n, vote: 0n, commit };
  if (plan.kind === 'bootstrap') return { installed: origin, entries, hardState };
  const membership = new Membership();
  for (const member of plan.members) membership.apply({ kind: 'add', member, maxLearners: Infinity }, '');
  const { clusterId } = plan.identity;
  const { term = 1n } = plan;
  const head = { clusterId, index: commit, term, confState: confStateOf(plan.members), membership };
  await snapshots.write(head, plan.chunks);
  return { installed: head, entries: [], hardState: { ...hardState, term } };
}

/** Creates the entry for a membership change that does not go through Raft. */
export function memberEntry(change: MemberChange, index: bigint, term: bigint): Entry {
  const data = confChangeCodec.encode(encodeMemberChange(change, ''));
  return { type: EntryType.EntryConfChange, term, index, data };
}

function confStateOf(members: readonly Member[]): ConfState {
  const ids = (isLearner: boolean) => members.filter((member) => member.isLearner === isLearner).map(({ id }) => id);
  return { voters: ids(false), learners: ids(true), votersOutgoing: [], learnersNext: [], autoLeave: false };
}
