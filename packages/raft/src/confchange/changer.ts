import { RaftInvariantError } from '../errors.js';
import { ConfChangeType } from '../raftpb/enums.js';
import type { ConfChangeSingle } from '../raftpb/messages.js';
import type { Configuration } from '../tracker/configuration.js';
import type { Inflights } from '../tracker/inflights.js';
import { Progress } from '../tracker/progress.js';
import type { ProgressMap } from '../tracker/tracker.js';

/** A configuration and its members' progress: the input and the result of a change. */
export interface Membership {
  readonly configuration: Configuration;
  readonly progress: ProgressMap;
}

/** The values from which a new member's progress is initialized. */
export interface NewMember {
  readonly lastIndex: bigint;
  readonly newInflights: () => Inflights;
}

/** Thrown for a change that is invalid for the current configuration. */
export class ConfChangeError extends RaftInvariantError {
  override readonly name = 'ConfChangeError';
}

/**
 * Applies changes that add or remove at most one voter. The old and new quorums overlap, so joint consensus is not
 * needed.
 */
export function changeSimply(
  before: Membership,
  changes: readonly ConfChangeSingle[],
  newMember: NewMember,
): Membership {
  const draft = new Draft(before);
  if (draft.outgoing.size > 0) throw new ConfChangeError("can't apply simple config change in joint config");
  draft.apply(changes, newMember);
  if (differences(before.configuration.voters.incoming, draft.incoming) > 1) {
    throw new ConfChangeError('more than one voter changed without entering joint config');
  }
  return draft.finish(false);
}

/** Enters joint consensus: `(1 2 3)` becomes `(changed)&&(1 2 3)`. */
export function enterJoint(
  before: Membership,
  changes: readonly ConfChangeSingle[],
  autoLeave: boolean,
  newMember: NewMember,
): Membership {
  const draft = new Draft(before);
  if (draft.outgoing.size > 0) throw new ConfChangeError('config is already joint');
  if (draft.incoming.size === 0) throw new ConfChangeError("can't make a zero-voter config joint");
  for (const id of draft.incoming) draft.outgoing.add(id);
  draft.apply(changes, newMember);
  return draft.finish(autoLeave);
}

/** Leaves joint consensus: `(new)&&(old)` becomes `(new)`. */
export function leaveJoint(before: Membership): Membership {
  const draft = new Draft(before);
  if (draft.outgoing.size === 0) throw new ConfChangeError("can't leave a non-joint config");
  draft.dropOutgoing();
  return draft.finish(false);
}

/** A mutable copy of a membership. A member keeps its progress when its role changes. */
class Draft {
  readonly incoming: Set<bigint>;
  readonly outgoing: Set<bigint>;
  readonly #learners: Set<bigint>;
  readonly #learnersNext: Set<bigint>;
  readonly #progress = new Map<bigint, Progress>();

  constructor({ configuration, progress }: Membership) {
    this.incoming = new Set(configuration.voters.incoming);
    this.outgoing = new Set(configuration.voters.outgoing);
    this.#learners = new Set(configuration.learners);
    this.#learnersNext = new Set(configuration.learnersNext);
    for (const [id, one] of progress) this.#progress.set(id, one.clone());
  }

  apply(changes: readonly ConfChangeSingle[], newMember: NewMember): void {
    for (const { type, nodeId } of changes) {
      // The application rejects a change by applying it with the ID 0.
      if (nodeId === 0n) continue;
      if (type === ConfChangeType.ConfChangeAddNode) this.#makeVoter(nodeId, newMember);
      else if (type === ConfChangeType.ConfChangeAddLearnerNode) this.#makeLearner(nodeId, newMember);
      else if (type === ConfChangeType.ConfChangeRemoveNode) this.#remove(nodeId);
      else if (type !== ConfChangeType.ConfChangeUpdateNode) {
        throw new ConfChangeError(`unexpected conf type ${String(type)}`);
      }
    }
    if (this.incoming.size === 0) throw new ConfChangeError('removed all voters');
  }

  #makeVoter(id: bigint, newMember: NewMember): void {
    const progress = this.#progress.get(id) ?? this.#add(id, newMember);
    progress.isLearner = false;
    this.#learners.delete(id);
    this.#learnersNext.delete(id);
    this.incoming.add(id);
  }

  /** An outgoing voter cannot be a learner yet. It becomes one when joint consensus ends. */
  #makeLearner(id: bigint, newMember: NewMember): void {
    const progress = this.#progress.get(id) ?? this.#add(id, newMember);
    if (progress.isLearner) return;
    this.incoming.delete(id);
    if (this.outgoing.has(id)) this.#learnersNext.add(id);
    else {
      progress.isLearner = true;
      this.#learners.add(id);
    }
  }

  #remove(id: bigint): void {
    this.incoming.delete(id);
    this.#learners.delete(id);
    this.#learnersNext.delete(id);
    if (!this.outgoing.has(id)) this.#progress.delete(id);
  }

  #add(id: bigint, { lastIndex, newInflights }: NewMember): Progress {
    const progress = new Progress(0n, lastIndex > 0n ? lastIndex : 1n, newInflights(), false);
    // Otherwise a quorum check could make the leader step down before the new member has had time to respond.
    progress.recentActive = true;
    this.#progress.set(id, progress);
    return progress;
  }

  dropOutgoing(): void {
    for (const id of this.#learnersNext) {
      this.#learners.add(id);
      this.#progress.get(id)!.isLearner = true;
    }
    this.#learnersNext.clear();
    for (const id of this.outgoing) {
      if (!this.incoming.has(id) && !this.#learners.has(id)) this.#progress.delete(id);
    }
    this.outgoing.clear();
  }

  finish(autoLeave: boolean): Membership {
    const voters = { incoming: this.incoming, outgoing: this.outgoing };
    return {
      configuration: { voters, learners: this.#learners, learnersNext: this.#learnersNext, autoLeave },
      progress: this.#progress,
    };
  }
}

function differences(left: ReadonlySet<bigint>, right: ReadonlySet<bigint>): number {
  let count = 0;
  for (const id of left) if (!right.has(id)) count++;
  for (const id of right) if (!left.has(id)) count++;
  return count;
}
