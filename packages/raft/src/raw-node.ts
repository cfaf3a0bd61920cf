import { isLocalThread, localAppendThread, localApplyThread, readInitialState, resolveConfig } from './config.js';
import type { RaftConfig } from './config.js';
import { applyConfChange, restoreConfState } from './core/membership.js';
import { Raft } from './core/raft.js';
import type { ReadState, StateType } from './core/raft.js';
import { startElection, step, tick } from './core/step.js';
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

/** The current leader and this member's role. It does not need to be persisted. */
export interface SoftState {
  /** The ID of the current leader, or 0 if it is unknown. */
  readonly lead: bigint;
  /** This member's role. */
  readonly raftState: StateType;
}

/**
 * The work that a node needs the application to do, in this order:
 *
 * 1. Write `snapshot`, then `entries` and `hardState`. Sync the disk if there is a snapshot or `mustSync` is set.
 * 2. Send `messages`.
 * 3. Apply `snapshot`, then `committedEntries`. Call `applyConfChange` for each configuration change.
 * 4. Call `advance`.
 */
export interface Ready {
  /** The new soft state, or undefined if it has not changed. */
  readonly softState: SoftState | undefined;
  /** The new hard state, or undefined if it has not changed. */
  readonly hardState: HardState | undefined;
  /** The entries to append to the stored log. They replace any existing entries from their first index on. */
  readonly entries: readonly Entry[];
  /** The entries to apply, in order. None is returned twice before a restart. */
  readonly committedEntries: readonly Entry[];
  /** A snapshot from the leader. It replaces the whole stored log and the application's state. */
  readonly snapshot: Snapshot | undefined;
  /**
   * The messages to send once the snapshot, entries and hard state are written. They may be lost, delayed, duplicated
   * or reordered.
   */
  readonly messages: readonly Message[];
  /** The results of earlier `readIndex` calls. */
  readonly readStates: readonly ReadState[];
  /** Whether the writes must be synced to disk before any message is sent. */
  readonly mustSync: boolean;
}

/** A node's current state. It can be ahead of the last `Ready`. */
export interface BasicStatus {
  /** This member's ID. */
  readonly id: bigint;
  /** The current term. */
  readonly term: bigint;
  /** The member that this node voted for in `term`, or 0 for none. */
  readonly vote: bigint;
  /** The highest index known to be committed. */
  readonly commit: bigint;
  /** The highest index reported as applied. */
  readonly applied: bigint;
  /** The ID of the current leader, or 0 if it is unknown. */
  readonly lead: bigint;
  /** This member's role. */
  readonly raftState: StateType;
  /** The member to which this leader is transferring leadership, or 0. */
  readonly leadTransferee: bigint;
}

/** A node's current state, with the membership and replication progress. */
export interface Status extends BasicStatus {
  /** The active membership. */
  readonly confState: ConfState;
  /** The replication progress of each member by ID. It is empty unless this node is the leader. */
  readonly progress: ReadonlyMap<bigint, ProgressStatus>;
}

/** An initial member of a new group. */
export interface Peer {
  /** The member's ID. */
  readonly id: bigint;
  /** Application data that is returned in the configuration change that adds the member. */
  readonly context?: Uint8Array | undefined;
}

const snapshotStatus = oneOf(['finish', 'failure']);

/**
 * One member of a Raft group, without I/O or timers. The application feeds it ticks, messages and proposals, and
 * `ready` returns what to write, send and apply.
 *
 * @example
 * ```ts
 * const node = new RawNode({ id: 1n, storage, random: { below: (bound) => randomInt(bound) } });
 * node.tick();
 * while (node.hasReady()) {
 *   const ready = node.ready();
 *   storage.save(ready);
 *   send(ready.messages);
 *   apply(ready.committedEntries);
 *   node.advance(ready);
 * }
 * ```
 */
export class RawNode {
  readonly #raft: Raft;
  readonly #async: boolean;
  #softState: SoftState;
  #hardState: HardState;
  /** The outstanding `Ready` in synchronous mode, and the local messages that `advance` will step. */
  #accepted: { readonly ready: Ready; readonly steps: readonly Message[] } | undefined;

  /**
   * Creates a node from the state in `config.storage`.
   * @throws RaftError `INVALID_CONFIG` if the options or the stored state are invalid
   * @throws RaftInvariantError if the log has lost entries
   */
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
   * Starts a new group whose first log entries add `peers`. Every member must use the same list. It is simpler to start
   * from a snapshot that names the voters (`applySnapshot`).
   * @throws RaftError `INVALID_BOOTSTRAP` if there are no peers, or the storage is not empty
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
    // Apply them now, so that the member can campaign. They are returned again as committed entries.
    for (const change of changes) applyConfChange(raft, asV2(change));
  }

  /** Advances the logical clock by one tick. */
  tick(): void {
    tick(this.#raft);
  }

  /** Starts an election immediately. */
  campaign(): void {
    startElection(this.#raft);
  }

  /**
   * Proposes appending `data` to the log. It is committed once it appears in `committedEntries`. A proposal can be lost
   * silently, so retry it after a timeout. Do not modify `data` afterwards.
   * @throws RaftError `PROPOSAL_DROPPED`
   */
  propose(data: Uint8Array): void {
    check(bytes, data, 'data');
    this.#propose({ type: EntryType.EntryNormal, data });
  }

  /**
   * Proposes a membership change. The leader replaces it with an empty entry if an earlier change may still be
   * unapplied, if it is a non-empty change during joint consensus, or if it is an empty change outside joint consensus.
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
   * Activates a committed membership change. Call it for each change that the application applies, and for no other.
   * Returns the membership for the next snapshot.
   */
  applyConfChange(change: AnyConfChange): ConfState {
    check(shapes.confChange, change, 'change');
    return applyConfChange(this.#raft, asV2(change));
  }

  /**
   * Processes a message from another member or, with `asyncStorageWrites`, from storage.
   * @throws RaftError `PROPOSAL_DROPPED`, `LOCAL_MESSAGE` or `PEER_NOT_FOUND`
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

  /** Returns whether `ready` has any work. */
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

  /** Returns the pending work. Complete all of it and call `advance` before calling this again. */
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

  /**
   * Reports that the work of `ready` is complete. Do not call it with `asyncStorageWrites`, where storage responds with
   * messages.
   */
  advance(ready: Ready): void {
    if (this.#async) throw new RaftInvariantError('Advance must not be called when using AsyncStorageWrites');
    const accepted = this.#accepted;
    if (accepted?.ready !== ready)
      throw new RaftInvariantError('advance must be called exactly once, with the most recent Ready');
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
   * Builds the response that marks the log as stable up to its last entry. It is built whenever any entry is unstable,
   * not only for new entries. A response from an earlier term is ignored, because the entries may have been replaced,
   * so a later response must cover them.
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
   * Requests the index that must be applied before a linearizable read. The response is a `ReadState` with the same
   * `context`. It can be lost, so retry after a timeout.
   */
  readIndex(context: Uint8Array): void {
    check(bytes, context, 'context');
    const entries = [{ type: EntryType.EntryNormal, term: 0n, index: 0n, data: context }];
    step(this.#raft, createMessage({ type: MessageType.MsgReadIndex, entries }));
  }

  /**
   * Requests a leadership transfer to `id`. If it does not complete within an election timeout, the current leader
   * continues.
   */
  transferLeader(id: bigint): void {
    check(uint64, id, 'id');
    step(this.#raft, createMessage({ type: MessageType.MsgTransferLeader, from: id }));
  }

  /** Makes a follower forget its leader, so that it can vote for another member immediately. */
  forgetLeader(): void {
    step(this.#raft, createMessage({ type: MessageType.MsgForgetLeader }));
  }

  /** Reports that the last message to a member was probably lost. */
  reportUnreachable(id: bigint): void {
    check(uint64, id, 'id');
    step(this.#raft, createMessage({ type: MessageType.MsgUnreachable, from: id }));
  }

  /**
   * Reports whether a snapshot reached a member. Without a report, the member gets no more appends until it responds.
   */
  reportSnapshot(id: bigint, status: 'finish' | 'failure'): void {
    check(uint64, id, 'id');
    check(snapshotStatus, status, 'status');
    step(this.#raft, createMessage({ type: MessageType.MsgSnapStatus, from: id, reject: status === 'failure' }));
  }

  /** Returns the part of `status` whose cost does not grow with the number of members. */
  basicStatus(): BasicStatus {
    const { id, term, vote, log, lead, state, leadTransferee } = this.#raft;
    return { id, term, vote, commit: log.committed, applied: log.applied, lead, raftState: state, leadTransferee };
  }

  /** Returns the node's current state, with the membership and replication progress. */
  status(): Status {
    const { state, tracker } = this.#raft;
    const progress = new Map<bigint, ProgressStatus>();
    if (state === 'StateLeader') for (const [member, one] of tracker.progress) progress.set(member, one.status());
    return { ...this.basicStatus(), confState: confStateOf(tracker.configuration), progress };
  }
}
