import { confChangeCodec, EntryType } from '@tikv-client/raft';
import type { ConfState, Entry } from '@tikv-client/raft';
import type { Member } from '@tikv-client/replication';
import type { Disk } from '@tikv-client/runtime';
import { createHash } from 'node:crypto';
import type { Hash } from 'node:crypto';
import type { DataDirectory } from '../directory/data-directory.js';
import type { Identity, StoredIdentity } from '../directory/identity-file.js';
import { markUnfinished } from '../directory/member-files.js';
import { RaftLog } from '../log/raft-log.js';
import type { RaftLogDeps } from '../log/raft-log.js';
import type { LogBatch } from '../log/log-record.js';
import { encodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import { Membership } from '../membership/membership.js';
import type { Origin } from '../model/origin.js';
import { snapshotFolder, SnapshotStore } from '../snapshot/snapshot-store.js';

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

/** Writes a member's first state, and returns its identity. It takes effect only once all of it is on disk. */
export async function bootstrapMember(
  plan: BootstrapPlan,
  directory: DataDirectory,
  deps: RaftLogDeps,
): Promise<StoredIdentity> {
  await new SnapshotStore(deps.disk).prepare();
  const { first, origin } = await firstState(plan, deps.disk);
  const identity = { ...plan.identity, origin };
  await directory.prepare(identity);
  const log = await RaftLog.create(first, { ...deps, disk: directory.logDisk });
  await log.close();
  await directory.commit(identity);
  return identity;
}

async function firstState(
  plan: BootstrapPlan,
  disk: Disk,
): Promise<{ readonly first: LogBatch; readonly origin?: Origin }> {
  const installed = { index: 0n, term: 0n };
  if (plan.kind === 'join') return { first: { installed, entries: [] } };
  // The log of a new cluster starts with its members, as if they had been added one by one.
  const entries = plan.members.map((member, at) =>
    memberEntry({ kind: 'add', member, maxLearners: Infinity }, BigInt(at + 1), 1n),
  );
  const commit = BigInt(entries.length);
  const hardState = { term: 1n, vote: 0n, commit };
  if (plan.kind === 'bootstrap') return { first: { installed, entries, hardState } };
  const membership = new Membership();
  for (const member of plan.members) membership.apply({ kind: 'add', member, maxLearners: Infinity }, '');
  const { clusterId } = plan.identity;
  const { term = 1n } = plan;
  const head = { clusterId, index: commit, term, confState: confStateOf(plan.members), membership };
  const hash = createHash('sha256').update(`${term}:`);
  await markUnfinished(disk, snapshotFolder);
  await new SnapshotStore(disk).write(head, hashing(plan.chunks, hash));
  return {
    first: { installed: head, entries: [], hardState: { ...hardState, term } },
    origin: { digest: hash.digest().toString('hex', 0, 8), founders: plan.members.map(({ id }) => id) },
  };
}

async function* hashing(chunks: AsyncIterable<Uint8Array>, hash: Hash): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    hash.update(chunk);
    yield chunk;
  }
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
