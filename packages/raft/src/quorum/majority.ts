/** A set of voters that decides by majority. */
export type MajorityConfig = ReadonlySet<bigint>;

export type VoteResult = 'VotePending' | 'VoteLost' | 'VoteWon';

/** The committed index of an empty set of voters, which imposes no limit. */
export const unlimitedIndex = 0xffff_ffff_ffff_ffffn;

/**
 * Returns the highest index that a majority has acknowledged. `acked` returns `undefined` for a voter that has not
 * responded.
 */
export function majorityCommittedIndex(voters: MajorityConfig, acked: (id: bigint) => bigint | undefined): bigint {
  // An empty half of a joint configuration leaves the decision to the other one.
  if (voters.size === 0) return unlimitedIndex;
  const descending: bigint[] = [];
  for (const id of voters) {
    const index = acked(id) ?? 0n;
    let at = descending.length;
    while (at > 0 && descending[at - 1]! < index) {
      descending[at] = descending[at - 1]!;
      at--;
    }
    descending[at] = index;
  }
  return descending[voters.size >> 1]!;
}

export function majorityVoteResult(voters: MajorityConfig, votes: ReadonlyMap<bigint, boolean>): VoteResult {
  if (voters.size === 0) return 'VoteWon';
  let granted = 0;
  let missing = 0;
  for (const id of voters) {
    const vote = votes.get(id);
    if (vote === undefined) missing++;
    else if (vote) granted++;
  }
  const needed = (voters.size >> 1) + 1;
  if (granted >= needed) return 'VoteWon';
  return granted + missing >= needed ? 'VotePending' : 'VoteLost';
}

export function describeMajority(voters: MajorityConfig): string {
  return `(${sortedIds(voters)
    .map((id) => id.toString(16))
    .join(' ')})`;
}

export function sortedIds(ids: Iterable<bigint>): bigint[] {
  return [...ids].sort((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}
