import { confChangeOf } from '@tikv-client/raft';
import type { ConfChange, Entry } from '@tikv-client/raft';
import { decodeMemberChange } from '../membership/member-change.js';
import { Membership } from '../membership/membership.js';
import type { MemberAttributes } from '../membership/membership.js';
import { fromJson } from '../model/bigint-json.js';
import { kindOf, payloadOf } from '../replication/proposal-format.js';
import type { SnapshotHead } from '../snapshot/snapshot-head.js';

/** Whether a member is its cluster's only voter, or other members vote. */
export type Voters = 'sole' | 'others' | 'unknown';

/** Follows the membership from a snapshot through a log that may have gaps. */
export class KnownVoters {
  readonly #membership: Membership;
  readonly #self: bigint | undefined;
  #index: bigint;
  #hasGap = false;
  /** Whether a member that was added inside a gap has published its attributes. */
  #hasStranger = false;

  constructor(head: Pick<SnapshotHead, 'index' | 'membership'> | undefined, self: bigint | undefined) {
    this.#membership = head === undefined ? new Membership() : Membership.decode(head.membership.encode());
    this.#index = head?.index ?? 0n;
    this.#self = self;
  }

  get voters(): Voters {
    const { members } = this.#membership;
    const [voter, second] = members.filter(({ isLearner }) => !isLearner);
    if (voter === undefined) return 'unknown';
    // The other voters may have been removed inside a gap.
    if (second !== undefined || voter.id !== (this.#self ?? voter.id)) return this.#hasGap ? 'unknown' : 'others';
    // A learner may have been promoted inside a gap, or may be this member.
    const isUnsure = members.length > 1 && (this.#hasGap || this.#self === undefined);
    return isUnsure || this.#hasStranger ? 'unknown' : 'sole';
  }

  /** Continues after `index`, although entries up to it may be missing. */
  skipTo(index: bigint): void {
    if (index <= this.#index) return;
    this.#hasGap = true;
    this.#index = index;
  }

  apply(entry: Entry): void {
    if (entry.index <= this.#index) return;
    this.skipTo(entry.index - 1n);
    this.#index = entry.index;
    const confChange = confChangeOf(entry);
    if (confChange !== undefined) {
      const { change, request } = decodeMemberChange(confChange as ConfChange);
      this.#membership.apply(change, request);
    } else if (this.#hasGap && entry.data.length > 0 && kindOf(entry.data) === 'attributes') {
      const { id } = fromJson(Buffer.from(payloadOf(entry.data)).toString()) as MemberAttributes;
      if (this.#membership.get(id) === undefined) this.#hasStranger = true;
    }
  }
}
