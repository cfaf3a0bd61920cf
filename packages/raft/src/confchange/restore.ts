import { ConfChangeType } from '../raftpb/enums.js';
import type { ConfChangeSingle, ConfState } from '../raftpb/messages.js';
import { emptyConfiguration } from '../tracker/configuration.js';
import { changeSimply, enterJoint } from './changer.js';
import type { Membership, NewMember } from './changer.js';

/** Builds the membership of a `ConfState` by applying changes to an empty configuration. */
export function restore(state: ConfState, newMember: NewMember): Membership {
  const incoming = [
    ...each(ConfChangeType.ConfChangeAddNode, state.voters),
    ...each(ConfChangeType.ConfChangeAddLearnerNode, state.learners),
    ...each(ConfChangeType.ConfChangeAddLearnerNode, state.learnersNext),
  ];
  let membership: Membership = { configuration: emptyConfiguration, progress: new Map() };
  // Apply changes one at a time, because a change without joint consensus may affect only one voter.
  const simple = (changes: readonly ConfChangeSingle[]): void => {
    for (const change of changes) membership = changeSimply(membership, [change], newMember);
  };
  if (state.votersOutgoing.length === 0) {
    simple(incoming);
    return membership;
  }
  simple(each(ConfChangeType.ConfChangeAddNode, state.votersOutgoing));
  const removed = each(ConfChangeType.ConfChangeRemoveNode, state.votersOutgoing);
  return enterJoint(membership, [...removed, ...incoming], state.autoLeave, newMember);
}

function each(type: ConfChangeType, ids: readonly bigint[]): ConfChangeSingle[] {
  return ids.map((nodeId) => ({ type, nodeId }));
}
