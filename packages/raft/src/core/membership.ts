import { changeSimply, enterJoint, leaveJoint } from '../confchange/changer.js';
import type { Membership } from '../confchange/changer.js';
import { RaftInvariantError } from '../errors.js';
import { entersJoint, leavesJoint } from '../raftpb/conf-change.js';
import type { ConfChangeV2, ConfState } from '../raftpb/messages.js';
import { confStateOf, describeConfiguration } from '../tracker/configuration.js';
import type { Raft } from './raft.js';
import { broadcastAppend, maybeCommit, maybeSendAppend } from './replication.js';

/** Makes a committed change the active configuration. */
export function applyConfChange(raft: Raft, change: ConfChangeV2): ConfState {
  return switchTo(raft, changed(raft, change));
}

function changed(raft: Raft, change: ConfChangeV2): Membership {
  const { tracker, newMember } = raft;
  if (leavesJoint(change)) return leaveJoint(tracker);
  const joint = entersJoint(change);
  return joint === undefined
    ? changeSimply(tracker, change.changes, newMember)
    : enterJoint(tracker, change.changes, joint === 'auto-leave', newMember);
}

/** Switches to the configuration from storage or from a snapshot. */
export function restoreConfState(raft: Raft, state: ConfState): void {
  const result = switchTo(raft, raft.membershipOf(state));
  if (!equivalent(state, result)) {
    throw new RaftInvariantError(`ConfStates not equivalent: ${stringify(state)} became ${stringify(result)}`);
  }
}

function switchTo(raft: Raft, { configuration, progress }: Membership): ConfState {
  const { tracker } = raft;
  tracker.switchTo(configuration, progress);
  raft.logger.info?.(`${raft.name} switched to configuration ${describeConfiguration(configuration)}`);
  const state = confStateOf(configuration);
  if (raft.state !== 'StateLeader') return state;

  const own = tracker.progress.get(raft.id);
  if (own === undefined || own.isLearner) {
    // Without `stepDownOnRemoval`, a leader that is no longer a voter keeps leading until it is replaced.
    if (raft.config.stepDownOnRemoval) raft.becomeFollower(raft.term, 0n);
    return state;
  }
  // A smaller quorum may commit more entries.
  if (maybeCommit(raft)) broadcastAppend(raft);
  else {
    // New members should not wait for the next heartbeat.
    for (const [id, one] of tracker.progress) if (id !== raft.id) maybeSendAppend(raft, id, one, false);
  }
  const { incoming, outgoing } = configuration.voters;
  if (!incoming.has(raft.leadTransferee) && !outgoing.has(raft.leadTransferee)) raft.leadTransferee = 0n;
  return state;
}

/**
 * Returns whether two configurations have the same members in the same roles, in any order, and the same `autoLeave`.
 */
function equivalent(left: ConfState, right: ConfState): boolean {
  const same = (one: readonly bigint[], other: readonly bigint[]): boolean =>
    one.length === other.length && one.every((id) => other.includes(id)) && other.every((id) => one.includes(id));
  return (
    same(left.voters, right.voters) &&
    same(left.learners, right.learners) &&
    same(left.votersOutgoing, right.votersOutgoing) &&
    same(left.learnersNext, right.learnersNext) &&
    left.autoLeave === right.autoLeave
  );
}

function stringify(state: ConfState): string {
  return JSON.stringify(state, (_, value: unknown) => (typeof value === 'bigint' ? String(value) : value));
}
