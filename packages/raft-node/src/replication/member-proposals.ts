import type { ConfChange, RawNode } from '@tikv-client/raft';
import { ReplicationError } from '@tikv-client/replication';
import type { ReplicationErrorCode } from '@tikv-client/replication';
import type { PendingCall } from '@tikv-client/replication/internal';
import { encodeMemberChange } from '../membership/member-change.js';
import type { MemberChange } from '../membership/member-change.js';
import type { LeaderTracker } from './leader-tracker.js';
import type { Proposals } from './proposals.js';

interface MemberProposal {
  readonly change: ConfChange;
  readonly call: PendingCall<void>;
  ticks: number;
}

/** The part of `RaftDriver` that this file uses. */
export interface MemberProposalsDriver {
  readonly leader: LeaderTracker;
  readonly proposals: Proposals;
  withRaft(action: (raft: RawNode) => void): void;
}

/** A change that has not been applied after this many ticks is proposed again. */
const retryTicks = 5;

/**
 * The membership changes that this member has proposed. Raft silently drops a change while another one is in progress,
 * so each is proposed repeatedly until it is applied. `Membership` ignores the duplicates.
 */
export class MemberProposals {
  readonly #driver: MemberProposalsDriver;
  readonly #pending = new Map<string, MemberProposal>();

  constructor(driver: MemberProposalsDriver) {
    this.#driver = driver;
  }

  add(change: MemberChange, call: PendingCall<void>): void {
    call.stage = 'queued';
    const { proposals } = this.#driver;
    const request = proposals.session.nameOf(proposals.nextRequest());
    const proposal = { change: encodeMemberChange(change, request), call, ticks: 0 };
    this.#pending.set(request, proposal);
    this.#propose(proposal);
  }

  /** Completes the call of a committed change. `rejection` is the reason why all members rejected the change. */
  complete(request: string, rejection: ReplicationErrorCode | undefined): void {
    const call = this.#pending.get(request)?.call;
    this.#pending.delete(request);
    if (rejection === undefined) call?.resolve();
    else call?.reject(new ReplicationError(rejection, `the membership change was rejected: ${rejection}`));
  }

  tick(): void {
    for (const [request, proposal] of Array.from(this.#pending)) {
      if (proposal.call.isSettled) this.#pending.delete(request);
      else if (++proposal.ticks >= retryTicks) this.#propose(proposal);
    }
  }

  #propose(proposal: MemberProposal): void {
    proposal.ticks = 0;
    if (this.#driver.leader.id === 0n) return;
    proposal.call.stage = 'sent';
    this.#driver.withRaft((raft) => raft.proposeConfChange(proposal.change));
  }
}
