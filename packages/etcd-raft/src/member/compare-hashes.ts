import type { StoreHash } from '@tikv-client/etcd-server/internal';

/** A member's hash of its keys at a revision. */
export interface MemberHash extends StoreHash {
  readonly member: bigint;
}

/** A pseudo member ID that represents all members, for when it is unknown which of them are corrupt. */
export const everyMember = 0n;

/**
 * Returns the members whose hash of one revision differs from the quorum's. If hashes differ and none has a quorum, it
 * returns `everyMember`. Hashes with another compact revision than `own` are not comparable, and are ignored.
 */
export function corruptMembers(own: MemberHash, others: readonly MemberHash[], memberCount: number): readonly bigint[] {
  const byHash = new Map<number, bigint[]>();
  for (const { compactRevision, hash, member } of [own, ...others]) {
    if (compactRevision !== own.compactRevision) continue;
    byHash.set(hash, [...(byHash.get(hash) ?? []), member]);
  }
  if (byHash.size < 2) return [];
  const groups = [...byHash.values()];
  const quorum = groups.find(({ length }) => 2 * length > memberCount);
  return quorum === undefined ? [everyMember] : groups.filter((group) => group !== quorum).flat();
}
