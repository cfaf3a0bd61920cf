import { describeJoint } from '../quorum/joint.js';
import type { JointConfig } from '../quorum/joint.js';
import { describeMajority, sortedIds } from '../quorum/majority.js';
import type { ConfState } from '../raftpb/messages.js';

/** The members and their roles. An incoming or outgoing voter is never also a learner. */
export interface Configuration {
  readonly voters: JointConfig;
  readonly learners: ReadonlySet<bigint>;
  /** The outgoing voters that become learners when joint consensus ends. */
  readonly learnersNext: ReadonlySet<bigint>;
  /** Whether joint consensus is left automatically. */
  readonly autoLeave: boolean;
}

export const emptyConfiguration: Configuration = Object.freeze({
  voters: Object.freeze({ incoming: new Set<bigint>(), outgoing: new Set<bigint>() }),
  learners: new Set<bigint>(),
  learnersNext: new Set<bigint>(),
  autoLeave: false,
});

export function confStateOf({ voters, learners, learnersNext, autoLeave }: Configuration): ConfState {
  return {
    voters: sortedIds(voters.incoming),
    learners: sortedIds(learners),
    votersOutgoing: sortedIds(voters.outgoing),
    learnersNext: sortedIds(learnersNext),
    autoLeave,
  };
}

export function describeConfiguration({ voters, learners, learnersNext, autoLeave }: Configuration): string {
  let text = `voters=${describeJoint(voters)}`;
  if (learners.size > 0) text += ` learners=${describeMajority(learners)}`;
  if (learnersNext.size > 0) text += ` learners_next=${describeMajority(learnersNext)}`;
  if (autoLeave) text += ' autoleave';
  return text;
}
