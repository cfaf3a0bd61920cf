import { confChangeOf } from '@tikv-client/raft';
import type { ConfChange, Entry } from '@tikv-client/raft';
import { memberEntry } from './bootstrap-member.js';
import { decodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import { Membership } from '../membership/membership.js';

/**
 * Returns the entries that remove all other members, to be appended after `entries`. `membership` is the state before
 * `entries`. All of `entries` count as committed, because the lost members may have acknowledged them.
 */
export function removeOthers(
  membership: Membership,
  entries: readonly Entry[],
  self: bigint,
  last: { readonly index: bigint; readonly term: bigint },
): Entry[] {
  const members = Membership.decode(membership.encode());
  for (const entry of entries) {
    const change = confChangeOf(entry);
    if (change === undefined) continue;
    const decoded = decodeMemberChange(change as ConfChange);
    members.apply(decoded.change, decoded.request);
  }
  const present = members.get(self);
  if (present === undefined) throw new Error('this member was removed from its cluster, and cannot become a new one');
  const changes: MemberChange[] = present.isLearner ? [{ kind: 'promote', id: self }] : [];
  for (const { id } of members.members) if (id !== self) changes.push({ kind: 'remove', id });
  return changes.map((change, at) => memberEntry(change, last.index + BigInt(at + 1), last.term));
}
