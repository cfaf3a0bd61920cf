import { isLocalThread, localAppendThread, localApplyThread, readInitialState, resolveConfig } from './config.js';
import type { RaftConfig } from './config.js';
import { applyConfChange, restoreConfState } from './core/membership.js';
import { Raft } from './core/raft.js';
import type { ReadState, StateType } from './core/raft.js';
import { standForElection, step, tick } from './core/step.js';
import { RaftError, RaftInvariantError } from './errors.js';
import { entriesSize } from './raftpb/entry-size.js';
import { noLogger } from './logger.js';
import { sortedIds } from './quorum/majority.js';
import { asV2, encodeConfChange } from './raftpb/conf-change.js';
import { ConfChangeType, EntryType, MessageType } from './raftpb/enums.js';
import { createMessage, draft, emptyHardState } from './raftpb/messages.js';
import type { AnyConfChange, ConfState, Entry, HardState, Message, Snapshot } from './raftpb/messages.js';
import { bytes, check, oneOf, shapes, uint64 } from './raftpb/shapes.js';
import { isLocalMessage, isResponseMessage } from './raftpb/message-kinds.js';
import { confStateOf } from './tracker/configuration.js';
import type { ProgressStatus } from './tracker/progress.js';

/** Who leads and what this member is. Need not be stored. */
export interface SoftState {
  readonly lead: bigint;
  readonly raftState: StateType;
}

/**
 * Work for the caller. In this order: write `snapshot`, then `entries` and `hardState` to disk, and wait for the disk if there is a snapshot
 * or `mustSync`; send `messages`; apply `snapshot`, then `committedEntries`, calling `applyConfChange` for each configuration change;
 * `advance`.
 */
export interface Ready {
  /** Only when it changed. */
  readonly softState: SoftState | undefined;
  /** Only when it changed. */
  readonly hardState: HardState | undefined;
  /** To be appended to the stored log. They replace what it has from the first of them on. */
  readonly entries: readonly Entry[];
  /** To be applied, in order. Nothing comes twice before a restart. */
  readonly committedEntries: readonly Entry[];
  /** A leader's snapshot: it replaces the whole stored log and the state of the application. */
  readonly snapshot: Snapshot | undefined;
  /** To be sent once everything above is on disk. Messages may be lost, delayed, doubled and reordered. */
  readonly messages: readonly Message[];
  readonly readStates: readonly ReadState[];
  /** Something was written that this member will be held to: the disk must have it before a message leaves. */
  readonly mustSync: boolean;
}

/** Where a node stands at this moment, ahead of what `ready` has said. */
export interface BasicStatus {
  readonly id: bigint;
  readonly term: bigint;
  readonly vote: bigint;
  readonly commit: bigint;
  readonly applied: bigint;
  readonly lead: bigint;
  readonly raftState: StateType;
  /** Whom this leader is handing over to, or 0. */
  readonly leadTransferee: bigint;
}

export interface Status extends BasicStatus {
  readonly confState: ConfState;
  /** What a leader knows of each member, by id; empty on others. */
  readonly progress: ReadonlyMap<bigint, ProgressStatus>;
}

/** A member to begin a new group with. */
export interface Peer {
  readonly id: bigint;
  /** Comes back with the member's first configuration change. */
  readonly context?: Uint8Array | undefined;
}

const snapshotStatus = oneOf(['finish', 'failure']);

/**
 * One member of a Raft group. It does no input or output and knows no time: it is told of ticks, messages and proposals, and says in
 * `ready` what is to be written, sent and applied.
 */
export class RawNode {
  readonly #raft: Raft;
  readonly #async: boolean;
  #softState: SoftState;
  #hardState: HardState;
  /** What a synchronous caller is told to be done with by `advance`. */
  #accepted: { readonly ready: Ready; readonly steps: readonly Message[] } | undefined;

  /** @throws RaftError `INVALID_CONFIG`, also for what `storage` says; RaftInvariantError when its log has lost entries */
  constructor(config: RaftConfig) {
    const resolved = resolveConfig(config, noLogger);
    const { hardState, confState } = readInitialState(resolved.storage);
    const raft = new Raft(resolved);
    restoreConfState(raft, confState);
    raft.loadState(hardState);
    raft.becomeFollower(raft.term, 0n);
    const { log, tracker } = raft;
    const { incoming, outgoing } = tracker.configuration.voters;
    resolved.logger.info?.(
      `newRaft ${raft.name} [peers: [${sortedIds(new Set([...incoming, ...outgoing]))
        .map((id) => id.toString(16))
        .join(',')}], ` +
        `term: ${raft.term}, commit: ${log.committed}, applied: ${log.applied}, ` +
        `lastindex: ${log.lastIndex()}, lastterm: ${log.lastTerm()}]`,
    );
    this.#raft = raft;
    this.#async = resolved.asyncStorageWrites;
    this.#softState = raft.softState;
    this.#hardState = raft.hardState;
  }

  /**
   * Begins a new group: its first log entries add `peers`, and every one of them must begin with the same list. Simpler is a storage
   * that starts with a snapshot naming the voters (`applySnapshot`).
   * @throws RaftError `INVALID_BOOTSTRAP` without peers, or when the storage is not empty
   */
  bootstrap(peers: readonly Peer[]): void {
    const raft = this.#raft;
    check(shapes.peers, peers, 'peers');
    if (peers.length === 0) throw new RaftError('INVALID_BOOTSTRAP', 'must provide at least one peer to Bootstrap');
    if (raft.config.storage.lastIndex() !== 0n) {
      throw new RaftError('INVALID_BOOTSTRAP', "can't bootstrap a nonempty Storage");
    }
    this.#hardState = emptyHardState;
    raft.becomeFollower(1n, 0n);
    const changes = peers.map(({ id, context }) => ({ type: ConfChangeType.ConfChangeAddNode, nodeId: id, context }));
    raft.log.append(changes.map((change, at) => ({ ...encodeConfChange(change), term: 1n, index: BigInt(at + 1) })));
    raft.log.committed = BigInt(changes.length);
    // Applied at once, so that the member can campaign; it will see them again as committed entries.
    for (const change of changes) applyConfChange(raft, asV2(change));
  }

  /** One unit of time has passed. */
  tick(): void {
    tick(this.#raft);
  }

  /** Stands for election now. */
  campaign(): void {
    standForElection(this.#raft);
  }

  /**
   * Asks for `data` to be appended to the log. It is committed once it comes back in `committedEntries`; it may also get lost, so the
   * caller repeats it after a while. `data` must not change any more.
   * @throws RaftError `PROPOSAL_DROPPED`
   */
  propose(data: Uint8Array): void {
    check(bytes, data, 'data');
    this.#propose({ type: EntryType.EntryNormal, data });
  }

  /**
   * Asks for a change of members. One that does not fit the present configuration comes back as an empty entry.
   * @throws RaftError `PROPOSAL_DROPPED`
   */
  proposeConfChange(change: AnyConfChange): void {
    this.#propose(encodeConfChange(change));
  }

  #propose({ type, data }: Pick<Entry, 'type' | 'data'>): void {
    const entries = [{ type, data, term: 0n, index: 0n }];
    step(this.#raft, createMessage({ type: MessageType.MsgProp, from: this.#raft.id, entries }));
  }

  /**
   * Makes a committed change the active configuration; to be called for each one that is applied, and for no other. Gives the members
   * for the next snapshot.
   */
  applyConfChange(change: AnyConfChange): ConfState {
    check(shapes.confChange, change, 'change');
    return applyConfChange(this.#raft, asV2(change));
  }

  /**
   * Takes in a message from another member, or in asynchronous mode from storage.
   * @throws RaftError `PROPOSAL_DROPPED`, `LOCAL_MESSAGE`, `PEER_NOT_FOUND`
   */
  step(message: Message): void {
    check(shapes.message, message, 'message');
    const { type, from } = message;
    if (!isLocalThread(from)) {
      if (isLocalMessage(type)) throw new RaftError('LOCAL_MESSAGE');
      if (isResponseMessage(type) && !this.#raft.tracker.progress.has(from)) throw new RaftError('PEER_NOT_FOUND');
    }
    step(this.#raft, message);
  }

  /** Whether `ready` would give anything to do. */
  hasReady(): boolean {
    const { log, messages, messagesAfterAppend, readStates } = this.#raft;
    const { unstable } = log;
    return (
      messages.length > 0 ||
      messagesAfterAppend.length > 0 ||
      unstable.entries.length > unstable.inProgress ||
      log.hasNextCommittedEntries(!this.#async) ||
      this.#softStateChanged() ||
      this.#hardStateChanged() ||
      unstable.nextSnapshot() !== undefined ||
      readStates.length > 0
    );
  }

  /** The work that has come up. All of it must be done, and then `advance` called, before the next. */
  ready(): Ready {
    if (this.#accepted !== undefined) {
      throw new RaftInvariantError('two accepted Ready structs without call to Advance');
    }
    const raft = this.#raft;
    const { log, readStates, messagesAfterAppend: held } = raft;
    const softState = this.#softStateChanged() ? raft.softState : undefined;
    const hardState = this.#hardStateChanged() ? raft.hardState : undefined;
    const entries = log.unstable.nextEntries();
    const committedEntries = log.nextCommittedEntries(!this.#async);
    const snapshot = log.unstable.nextSnapshot();
    const mustSync = entries.length > 0 || raft.vote !== this.#hardState.vote || raft.term !== this.#hardState.term;
    const { messages } = raft;

    const ready = { softState, hardState, entries, committedEntries, snapshot, messages, readStates, mustSync };
    if (this.#async) {
      const written = this.#appendResponse(snapshot);
      if (entries.length > 0 || hardState !== undefined || snapshot !== undefined || held.length > 0) {
        messages.push(this.#storageAppend(ready, written === undefined ? held : [...held, written]));
      }
      if (committedEntries.length > 0) messages.push(this.#storageApply(committedEntries));
    } else {
      const steps: Message[] = [];
      for (const message of held) (message.to === raft.id ? steps : messages).push(message);
      const written = this.#appendResponse(snapshot);
      if (written !== undefined) steps.push(written);
      if (committedEntries.length > 0) steps.push(this.#applyResponse(committedEntries));
      this.#accepted = { ready, steps };
    }

    if (softState !== undefined) this.#softState = softState;
    if (hardState !== undefined) this.#hardState = hardState;
    raft.messages = [];
    raft.messagesAfterAppend = [];
    raft.readStates = [];
    log.unstable.acceptInProgress();
    const last = committedEntries.at(-1);
    if (last !== undefined) log.acceptApplying(last.index, entriesSize(committedEntries), !this.#async);
    return ready;
  }

  /** The work of `ready` is done. Not for asynchronous mode, where storage answers by messages. */
  advance(ready: Ready): void {
    if (this.#async) throw new RaftInvariantError('Advance must not be called when using AsyncStorageWrites');
    const accepted = this.#accepted;
    if (accepted?.ready !== ready) throw new RaftInvariantError('advance takes the Ready that was given last, once');
    this.#accepted = undefined;
    for (const message of accepted.steps) step(this.#raft, message);
  }

  #softStateChanged(): boolean {
    return this.#raft.lead !== this.#softState.lead || this.#raft.state !== this.#softState.raftState;
  }

  #hardStateChanged(): boolean {
    const { term, vote, log } = this.#raft;
    return log.committed !== this.#hardState.commit || term !== this.#hardState.term || vote !== this.#hardState.vote;
  }

  /** The write for the storage thread, with the messages that depend on it. */
  #storageAppend({ entries, hardState, snapshot }: Ready, responses: readonly Message[]): Message {
    const message = draft(MessageType.MsgStorageAppend, localAppendThread, this.#raft.id);
    message.entries = entries;
    message.snapshot = snapshot;
    message.responses = responses;
    if (hardState !== undefined) {
      message.term = hardState.term;
      message.vote = hardState.vote;
      message.commit = hardState.commit;
    }
    return message;
  }

  /**
   * Tells this node that its log is stored up to the end. It says so whenever anything is unstable, not only for new entries: an answer
   * from an earlier term is ignored, since the entries may have been replaced meanwhile, and then a later one must make up for it.
   */
  #appendResponse(snapshot: Snapshot | undefined): Message | undefined {
    const { log, id, term } = this.#raft;
    const unstable = log.unstable.entries.length > 0;
    if (!unstable && snapshot === undefined) return undefined;
    const message = draft(MessageType.MsgStorageAppendResp, id, localAppendThread);
    message.term = term;
    message.snapshot = snapshot;
    if (unstable) {
      message.index = log.lastIndex();
      message.logTerm = log.lastTerm();
    }
    return message;
  }

  #storageApply(entries: readonly Entry[]): Message {
    const message = draft(MessageType.MsgStorageApply, localApplyThread, this.#raft.id);
    message.entries = entries;
    message.responses = [this.#applyResponse(entries)];
    return message;
  }

  #applyResponse(entries: readonly Entry[]): Message {
    const message = draft(MessageType.MsgStorageApplyResp, this.#raft.id, localApplyThread);
    message.entries = entries;
    return message;
  }

  /**
   * Asks how far the log must be applied for a linearizable read. The answer is a `ReadState` with the same `context`; it may get
   * lost, so the caller asks again after a while.
   */
  readIndex(context: Uint8Array): void {
    check(bytes, context, 'context');
    const entries = [{ type: EntryType.EntryNormal, term: 0n, index: 0n, data: context }];
    step(this.#raft, createMessage({ type: MessageType.MsgReadIndex, entries }));
  }

  /** Asks the leader to hand over to `id`. It may not come to that within an election timeout; then the leader goes on. */
  transferLeader(id: bigint): void {
    check(uint64, id, 'id');
    step(this.#raft, createMessage({ type: MessageType.MsgTransferLeader, from: id }));
  }

  /** As a follower, no longer takes the leader for alive, so that another member can win this one's vote at once. */
  forgetLeader(): void {
    step(this.#raft, createMessage({ type: MessageType.MsgForgetLeader }));
  }

  /** The last message to this member was probably lost. */
  reportUnreachable(id: bigint): void {
    check(uint64, id, 'id');
    step(this.#raft, createMessage({ type: MessageType.MsgUnreachable, from: id }));
  }

  /** A snapshot has reached this member, or has not. Without a report it gets nothing more until it answers by itself. */
  reportSnapshot(id: bigint, status: 'finish' | 'failure'): void {
    check(uint64, id, 'id');
    check(snapshotStatus, status, 'status');
    step(this.#raft, createMessage({ type: MessageType.MsgSnapStatus, from: id, reject: status === 'failure' }));
  }

  /** `status` without what grows with the members. */
  basicStatus(): BasicStatus {
    const { id, term, vote, log, lead, state, leadTransferee } = this.#raft;
    return { id, term, vote, commit: log.committed, applied: log.applied, lead, raftState: state, leadTransferee };
  }

  status(): Status {
    const { state, tracker } = this.#raft;
    const progress = new Map<bigint, ProgressStatus>();
    if (state === 'StateLeader') for (const [member, one] of tracker.progress) progress.set(member, one.status());
    return { ...this.basicStatus(), confState: confStateOf(tracker.configuration), progress };
  }
}
