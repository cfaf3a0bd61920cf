import { describeMajority, majorityCommittedIndex, majorityVoteResult } from './majority.js';
import type { MajorityConfig, VoteResult } from './majority.js';

/**
 * Two sets of voters whose majorities must both agree during a change from `outgoing` to `incoming`. Outside joint
 * consensus, `outgoing` is empty and imposes no constraint.
 */
export interface JointConfig {
  readonly incoming: MajorityConfig;
  readonly outgoing: MajorityConfig;
}

export function jointCommittedIndex(config: JointConfig, acked: (id: bigint) => bigint | undefined): bigint {
  const incoming = majorityCommittedIndex(config.incoming, acked);
  if (config.outgoing.size === 0) return incoming;
  const outgoing = majorityCommittedIndex(config.outgoing, acked);
  return incoming < outgoing ? incoming : outgoing;
}

export function jointVoteResult(config: JointConfig, votes: ReadonlyMap<bigint, boolean>): VoteResult {
  const incoming = majorityVoteResult(config.incoming, votes);
  const outgoing = majorityVoteResult(config.outgoing, votes);
  if (incoming === outgoing) return incoming;
  return incoming === 'VoteLost' || outgoing === 'VoteLost' ? 'VoteLost' : 'VotePending';
}

export function jointIds(config: JointConfig): Set<bigint> {
  return new Set([...config.incoming, ...config.outgoing]);
}

export function describeJoint(config: JointConfig): string {
  const incoming = describeMajority(config.incoming);
  return config.outgoing.size === 0 ? incoming : `${incoming}&&${describeMajority(config.outgoing)}`;
}
