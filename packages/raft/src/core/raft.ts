import { noBytes } from '@tikv-client/wire';
import type { ResolvedConfig } from '../config.js';
import { restore } from '../confchange/restore.js';
import type { Membership, NewMember } from '../confchange/changer.js';
import { RaftError, RaftInvariantError } from '../errors.js';
import { payloadSize } from '../raftpb/entry-size.js';
import { RaftLog } from '../log/raft-log.js';
import type { RaftLogger } from '../logger.js';
import { EntryType, MessageType, nameOf } from '../raftpb/enums.js';
import { createMessage, draft } from '../raftpb/messages.js';
import type { ConfState, Draft, Entry, HardState, Message } from '../raftpb/messages.js';
import { ProgressTracker } from '../tracker/tracker.js';
import { ReadOnly } from './read-only.js';

/** A member's role. */
export type StateType = 'StateFollower' | 'StatePreCandidate' | 'StateCandidate' | 'StateLeader';

/** The result of `readIndex`. Once `index` is applied, the state is at least as new as when the read was requested. */
export interface ReadState {
  /** The index that must be applied before the read is served. */
  readonly index: bigint;
  /** The context that `readIndex` was called with. */
  readonly requestContext: Uint8Array;
}

/**
 * The state of one member, and its role transitions. `step.ts` dispatches messages, and `leader.ts`, `follower.ts` and
 * `candidate.ts` handle them.
 */
export class Raft {
  readonly id: bigint;
  /** The ID in hexadecimal, for log lines. */
  readonly name: string;
  readonly config: ResolvedConfig;
  readonly logger: RaftLogger;
  readonly log: RaftLog;
  tracker: ProgressTracker;

  term = 0n;
  vote = 0n;
  state: StateType = 'StateFollower';
  /** The leader of this term, or 0 if it is unknown. */
  lead = 0n;
  /** The target of the leadership transfer in progress, or 0. */
  leadTransferee = 0n;

  /** Messages that may be sent immediately. */
  messages: Message[] = [];
  /** Messages that may be sent only once the pending writes are durable. Some are addressed to this node. */
  messagesAfterAppend: Message[] = [];
  readStates: ReadState[] = [];
  readOnly = new ReadOnly();
  /** Reads that arrived before this leader had committed an entry in its term. */
  pendingReadIndexMessages: Message[] = [];

  /**
   * The index of the last entry that may be a configuration change. Further changes are rejected until it is applied.
   */
  pendingConfIndex = 0n;
  /** On a leader, the estimated payload size of the uncommitted entries. */
  uncommittedSize = 0;

  /** Ticks since the election timer was reset. A follower resets it on each message from its leader. */
  electionElapsed = 0;
  heartbeatElapsed = 0;
  #electionTimeout = 0;

  constructor(config: ResolvedConfig) {
    this.id = config.id;
    this.name = config.id.toString(16);
    this.config = config;
    this.logger = config.logger;
    this.log = new RaftLog(config.storage, config.logger, config.maxCommittedSizePerReady);
    this.tracker = this.#newTracker();
  }

  #newTracker(): ProgressTracker {
    return new ProgressTracker(this.config.maxInflightMsgs, this.config.maxInflightBytes);
  }

  get softState(): { readonly lead: bigint; readonly raftState: StateType } {
    return { lead: this.lead, raftState: this.state };
  }

  get hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.committed };
  }

  /** The values from which the progress of a member that joins now is initialized. */
  get newMember(): NewMember {
    return { lastIndex: this.log.lastIndex(), newInflights: () => this.tracker.newInflights() };
  }

  /** Resets the tracker, and returns the membership of a stored configuration with fresh progress. */
  membershipOf(state: ConfState): Membership {
    this.tracker = this.#newTracker();
    return restore(state, this.newMember);
  }

  /**
   * Loads the persisted state. Entries that were applied or compacted count as committed even if the stored commit
   * index is lower, because a change of only the commit index is not synced.
   */
  loadState(state: HardState): void {
    const { log } = this;
    const { applied } = this.config;
    const last = log.lastIndex();
    if (applied > 0n && (applied < log.applied || applied > last)) {
      const text = `applied must be in the log or just before it, from ${log.applied}n to ${last}n, not ${applied}n`;
      throw new RaftInvariantError(text);
    }
    if (state.commit > last) {
      throw new RaftInvariantError(
        `${this.name} state.commit ${state.commit} is out of range [${log.committed}, ${last}]`,
      );
    }
    for (const index of [applied, state.commit]) log.commitTo(index);
    if (applied > 0n) log.appliedTo(applied, 0);
    this.term = state.term;
    this.vote = state.vote;
  }

  /** Whether this member may become leader. */
  get promotable(): boolean {
    const progress = this.tracker.progress.get(this.id);
    return progress !== undefined && !progress.isLearner && this.log.unstable.snapshot === undefined;
  }

  get pastElectionTimeout(): boolean {
    return this.electionElapsed >= (this.config.electionTimeout?.() ?? this.#electionTimeout);
  }

  /** Sends a message from this node. Its term defaults to the current one. */
  send(fields: Partial<Message> & Pick<Message, 'type' | 'to'>): void {
    this.sendDraft(createMessage(fields));
  }

  /** Acknowledges that this node's log matches the leader's up to `index`. */
  acknowledge(to: bigint, index: bigint): void {
    const message = draft(MessageType.MsgAppResp, to);
    message.index = index;
    this.sendDraft(message);
  }

  /** Like `send`, for a message built with `draft`. */
  sendDraft(message: Draft): void {
    const { type } = message;
    if (message.from === 0n) message.from = this.id;
    // Forwarded proposals and reads carry no term.
    if (message.term === 0n && type !== MessageType.MsgProp && type !== MessageType.MsgReadIndex) {
      message.term = this.term;
    }
    // Votes and acknowledgements must wait until the state that they report is durable.
    if (type === MessageType.MsgAppResp || type === MessageType.MsgVoteResp || type === MessageType.MsgPreVoteResp) {
      this.messagesAfterAppend.push(message);
      return;
    }
    if (message.to === this.id) {
      throw new RaftInvariantError(`message should not be self-addressed when sending ${nameOf(MessageType, type)}`);
    }
    this.messages.push(message);
  }

  #reset(term: bigint): void {
    if (this.term !== term) {
      this.term = term;
      this.vote = 0n;
    }
    this.lead = 0n;
    this.electionElapsed = 0;
    this.heartbeatElapsed = 0;
    const { electionTick, random } = this.config;
    const more = random.below(electionTick);
    // With NaN, the member would never campaign.
    if (!(more >= 0 && more < electionTick)) {
      const wanted = `an integer from 0 to ${electionTick - 1}`;
      throw new RaftError('INVALID_CONFIG', `random.below(${electionTick}) must return ${wanted}, not ${more}`);
    }
    this.#electionTimeout = electionTick + more;
    this.leadTransferee = 0n;
    this.tracker.reset(this.id, this.log.lastIndex());
    this.pendingConfIndex = 0n;
    this.uncommittedSize = 0;
    this.readOnly = new ReadOnly();
  }

  becomeFollower(term: bigint, lead: bigint): void {
    this.#reset(term);
    this.lead = lead;
    this.state = 'StateFollower';
    this.logger.info?.(`${this.name} became follower at term ${this.term}`);
  }

  becomePreCandidate(): void {
    if (this.state === 'StateLeader') throw new RaftInvariantError('invalid transition [leader -> pre-candidate]');
    // A pre-vote changes neither the term, the vote nor the timers.
    this.tracker.votes.clear();
    this.lead = 0n;
    this.state = 'StatePreCandidate';
    this.logger.info?.(`${this.name} became pre-candidate at term ${this.term}`);
  }

  becomeCandidate(): void {
    if (this.state === 'StateLeader') throw new RaftInvariantError('invalid transition [leader -> candidate]');
    this.#reset(this.term + 1n);
    this.vote = this.id;
    this.state = 'StateCandidate';
    this.logger.info?.(`${this.name} became candidate at term ${this.term}`);
  }

  becomeLeader(): void {
    if (this.state === 'StateFollower') throw new RaftInvariantError('invalid transition [follower -> leader]');
    this.#reset(this.term);
    this.lead = this.id;
    this.state = 'StateLeader';
    const own = this.tracker.progress.get(this.id)!;
    own.becomeReplicate();
    own.recentActive = true;
    // Assume that any unapplied entry may be a configuration change, because scanning the log for such changes could be
    // slow.
    this.pendingConfIndex = this.log.lastIndex();
    // A leader can commit by quorum only entries of its own term, so it appends an empty one.
    this.appendEntries([{ type: EntryType.EntryNormal, data: noBytes }]);
    this.logger.info?.(`${this.name} became leader at term ${this.term}`);
  }

  /** Appends entries to the leader's log. Returns false if they would exceed the limit on uncommitted entries. */
  appendEntries(entries: readonly Pick<Entry, 'type' | 'data' | 'typeIsWritten'>[]): boolean {
    const { term } = this;
    let index = this.log.lastIndex();
    const size = payloadSize(entries, this.config.entryOverheadBytes);
    // Entries without a payload are always accepted: a new leader's first entry, and the one that leaves joint
    // consensus.
    if (this.uncommittedSize > 0 && size > 0 && this.uncommittedSize + size > this.config.maxUncommittedEntriesSize) {
      this.logger.warn?.(
        `${this.name} appending new entries to log would exceed uncommitted entry size limit; dropping proposal`,
      );
      return false;
    }
    this.uncommittedSize += size;
    const appended: Entry[] = [];
    for (const { type, data, typeIsWritten } of entries) {
      index += 1n;
      appended.push(typeIsWritten === true ? { type, term, index, data, typeIsWritten } : { type, term, index, data });
    }
    this.log.append(appended);
    // The leader acknowledges to itself: like a follower's copy of the entries, its own counts towards a quorum only
    // once it is durable.
    this.acknowledge(this.id, index);
    return true;
  }
}
