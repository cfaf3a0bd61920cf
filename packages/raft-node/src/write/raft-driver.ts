import { createMessage, localAppendThread, localApplyThread, MessageType, RaftError, RawNode } from '@tikv-client/raft';
import type { ConfState, Entry, MemoryStorage, Message, Snapshot } from '@tikv-client/raft';
import { rateLimitedLogger } from '@tikv-client/runtime';
import { Applier } from './applier.js';
import { entryOverheadBytes } from '../log/entry-memory.js';
import type { Identity } from '../directory/identity-file.js';
import type { RaftLog } from '../log/raft-log.js';
import type { MemberChange } from '../membership/member-change.js';
import type { Membership } from '../membership/membership.js';
import type { ResolvedNodeOptions, RaftNodeDeps } from '../model/node-options.js';
import type { NodeTallies } from '../model/node-tallies.js';
import { Outbox } from './outbox.js';
import type { ReplicationErrorCode } from '../model/replication-error.js';
import type { SnapshotHead } from '../snapshot/snapshot-head.js';
import type { SnapshotStore } from '../snapshot/snapshot-store.js';
import type { Leadership, Taken } from './proposals.js';
import { SnapshotSender } from '../snapshot/snapshot-sender.js';
import { Snapshots } from '../snapshot/snapshots.js';
import type { LentSnapshot } from '../snapshot/snapshots.js';
import type { StateMachine } from '../model/state-machine.js';
import { StorageWriter } from '../log/storage-writer.js';

/** What a member is made of when its data directory has been read. */
export interface OpenedMember<Result> {
  readonly identity: Identity;
  readonly membership: Membership;
  readonly confState: ConfState;
  /** The last entry in the state machine and in `membership`. */
  readonly applied: bigint;
  readonly storage: MemoryStorage;
  readonly log: RaftLog;
  readonly snapshots: SnapshotStore;
  readonly stateMachine: StateMachine<Result>;
  /** Lets go of the data directory. */
  release(): Promise<void>;
}

export interface RaftDriverEvents<Result> {
  /** Messages for one other member. False when they were dropped. */
  readonly send: (to: bigint, messages: readonly Message[]) => boolean;
  /** Whether a member is known to append what was proposed for a term in that term alone. */
  readonly keepsToTerms: (member: bigint) => boolean;
  /** The newest snapshot, for a member that the log cannot help any more. */
  readonly sendSnapshot: (message: Message, snapshot: LentSnapshot) => Promise<void>;
  readonly requestOf: (data: Uint8Array) => number;
  readonly onResult: (request: number, result: Result) => void;
  readonly onAttributes: (request: number) => void;
  readonly onMemberChange: (request: string, change: MemberChange, refusal: ReplicationErrorCode | undefined) => void;
  /** The members were replaced by those of a snapshot. */
  readonly onMembers: () => void;
  readonly onRead: (context: Uint8Array, index: bigint) => void;
  /** What leaders of earlier terms have written and is not applied by now never will be. */
  readonly onTermBegun: (term: bigint) => void;
  /** A snapshot takes the place of entries: nobody will see which ones they were. */
  readonly onSnapshot: () => void;
  /** `entries`: how many there were since the last call. */
  readonly onApplied: (index: bigint, entries: number) => void;
  readonly onLeader: (lead: bigint, term: bigint) => void;
  readonly tallies: NodeTallies;
  /** The member can go no further: its disk failed, or what it holds makes no sense. */
  readonly onFailure: (error: Error) => void;
}

/** Of entries that stay in memory, whatever their number; more only while the state itself is larger. */
const logBytes = 64 * 1024 * 1024;
/** Unacknowledged entries per follower. This is below the size at which a link drops appends and Raft resends them. */
const maxInflightBytes = 16 * 1024 * 1024;

/**
 * Runs raft: carries out what it asks for (writing, sending, applying, reading) and tells it what came of it. Everything that happens
 * within one turn is taken up together.
 */
export class RaftDriver<Result> {
  readonly #raft: RawNode;
  readonly #self: bigint;
  readonly #storage: MemoryStorage;
  readonly #snapshotStore: SnapshotStore;
  readonly #events: RaftDriverEvents<Result>;
  readonly #writer: StorageWriter;
  readonly #applier: Applier<Result>;
  readonly #snapshots: Snapshots;
  readonly #snapshotSender: SnapshotSender;
  readonly #outbox: Outbox;
  /** The state machine is on disk itself. */
  readonly #keepsState: boolean;
  #confState: ConfState;
  #applied: bigint;
  #committed: bigint;
  /** The last entry that was given to the disk, but for those with which leaders begin. */
  #appended = 0n;
  #term: bigint;
  #lead = 0n;
  #isRunning = true;
  /** To come when all is applied. */
  #candidacy: { readonly ifAlone: boolean } | undefined;
  #pumpIsDue = false;
  /** Its `then` costs a fraction of `queueMicrotask`. */
  readonly #settled = Promise.resolve();
  #hurryTicks: number;

  constructor(
    opened: OpenedMember<Result>,
    options: ResolvedNodeOptions,
    deps: RaftNodeDeps,
    events: RaftDriverEvents<Result>,
  ) {
    const { identity, storage, log, stateMachine, snapshots, membership } = opened;
    const { random, logger } = deps;
    const limitedLogger = rateLimitedLogger(logger, deps.clock);
    const { hardState } = storage.initialState();
    const fail = (error: unknown): void => this.#fail(error);
    this.#self = identity.memberId;
    this.#hurryTicks = options.initialElectionTickAdvance ? Math.ceil(options.electionMs / options.heartbeatMs) - 2 : 0;
    this.#storage = storage;
    this.#snapshotStore = snapshots;
    this.#keepsState = stateMachine.persist !== undefined;
    this.#events = events;
    this.#confState = opened.confState;
    this.#applied = opened.applied;
    this.#committed = hardState.commit;
    this.#term = hardState.term;
    this.#raft = new RawNode({
      id: identity.memberId,
      storage,
      random,
      electionTick: Math.ceil(options.electionMs / options.heartbeatMs),
      heartbeatTick: 1,
      applied: opened.applied,
      asyncStorageWrites: true,
      maxInflightMsgs: 512,
      maxInflightBytes,
      // Callers give up, their proposals stay: without a bound they would fill the memory while a majority's disks stand still.
      maxUncommittedEntriesSize: options.maxPendingBytes,
      entryOverheadBytes,
      checkQuorum: true,
      followersConfirmOwnReads: true,
      preVote: options.preVote,
      logger: {
        debug: (line) => logger.debug(line),
        // One line for many a write, which overlap here.
        info: (line) => (line.startsWith('entry at index') ? logger.debug(line) : logger.info(line)),
        warn: (line) => limitedLogger.warn(line),
        error: (line) => logger.error(line),
      },
    });
    this.#outbox = new Outbox(options.batchAppends, {
      clock: deps.clock,
      voters: () => this.#confState.voters,
      send: events.send,
      onDropped: (to) => this.tell((raft) => raft.reportUnreachable(to)),
    });
    this.#snapshots = new Snapshots(
      {
        count: options.snapshotCount,
        catchUp: options.snapshotCatchUpEntries,
        bytes: logBytes,
        heldBytes: options.snapshotCatchUpBytes,
        entryOverheadBytes,
      },
      { clusterId: identity.clusterId, stateMachine, store: snapshots, storage, log, logger, fail },
    );
    this.#snapshotSender = new SnapshotSender({
      snapshots: this.#snapshots,
      logger: limitedLogger,
      snapshotFor: (member) => this.#snapshotFor(member),
      send: events.sendSnapshot,
      report: (member, status) => this.tell((raft) => raft.reportSnapshot(member, status)),
      matchOf: (member) => this.matchOf(member),
    });
    this.#writer = new StorageWriter({
      log,
      storage,
      clock: deps.clock,
      install: (snapshot) => this.#install(snapshot),
      deliver: (messages) => this.#deliver(messages),
      fail,
    });
    this.#applier = new Applier(membership, {
      stateMachine,
      clock: deps.clock,
      onTook: (ms, entries) => {
        if (ms <= options.warningApplyMs) return;
        events.tallies.slowApplies += 1;
        const expected = `${options.warningApplyMs}ms`;
        logger.warn('apply request took too long', {
          took: `${ms.toFixed(3)}ms`,
          'expected-duration': expected,
          requests: entries,
        });
      },
      requestOf: (data) => events.requestOf(data),
      applyConfChange: (change) => {
        this.#outbox.reset();
        this.#confState = this.#raft.applyConfChange(change);
      },
      onResult: (request, result) => events.onResult(request, result),
      onAttributes: (request) => events.onAttributes(request),
      onMemberChange: (request, change, refusal) => events.onMemberChange(request, change, refusal),
      onTermBegun: (term) => events.onTermBegun(term),
      onApplied: (index, responses, bytes) => this.#onApplied(index, responses, bytes),
      fail,
    });
  }

  get term(): bigint {
    return this.#term;
  }

  /** The term that `propose` would use. `term` follows it with the next `Ready`. */
  get currentTerm(): bigint {
    return this.#raft.basicStatus().term;
  }

  /** 0 when none is known. */
  get lead(): bigint {
    return this.#lead;
  }

  get committed(): bigint {
    return this.#committed;
  }

  get applied(): bigint {
    return this.#applied;
  }

  get membership(): Membership {
    return this.#applier.membership;
  }

  /** Whether the log has proposals that are not applied yet. */
  get hasUnapplied(): boolean {
    return this.#appended > this.#applied;
  }

  /** How long the last write to the log took, in milliseconds. */
  get writeMs(): number {
    return this.#writer.writeMs;
  }

  /** Whether a write would begin at once. */
  get isDiskIdle(): boolean {
    return this.#writer.isIdle;
  }

  get outbox(): Pick<Outbox, 'heard' | 'attend'> {
    return this.#outbox;
  }

  /** The part of the log that each member has, as far as this one knows: only a leader does. */
  matchOf(member: bigint): bigint | undefined {
    return this.#raft.status().progress.get(member)?.match;
  }

  /** Does something to raft, and soon what follows from it. Nothing happens once the member has failed or stopped. */
  tell(action: (raft: RawNode) => void): void {
    if (!this.#isRunning) return;
    try {
      action(this.#raft);
    } catch (error) {
      // Who is no member may still talk, and proposals that were forwarded here may come too late: raft has changed nothing.
      if (!RaftError.is(error)) return this.#fail(error);
    }
    this.#pumpSoon();
  }

  /** Undefined while this member does not lead. */
  get leadership(): Leadership | undefined {
    const { id, lead, leadTransferee, term } = this.#raft.basicStatus();
    return this.#isRunning && lead === id ? { term, isHandingOver: leadTransferee !== 0n } : undefined;
  }

  /** Proposes entries together, here or to the leader. Undefined when there is nobody to take them now; then none was proposed. */
  propose(entries: readonly Entry[]): Taken | undefined {
    const { lead, term } = this.#raft.basicStatus();
    if (!this.#isRunning || lead === 0n) return undefined;
    const proposal = (to: bigint, logTerm: bigint): Message =>
      createMessage({ type: MessageType.MsgProp, to, from: this.#self, logTerm, entries });
    if (lead !== this.#self) {
      // Raft would send it on as well, for whatever term it arrives in.
      const isForTerm = this.#events.keepsToTerms(lead);
      return this.#events.send(lead, [proposal(lead, isForTerm ? term : 0n)]) ? { term, isForTerm } : undefined;
    }
    let taken: Taken | undefined;
    this.tell((raft) => {
      raft.step(proposal(0n, 0n));
      taken = { term, isForTerm: true };
    });
    return taken;
  }

  /** A member that has just started and reaches others need not wait for a whole time-out: there is nobody it could have heard from. */
  tick(reachesOthers: () => boolean): void {
    const hurries = this.#hurryTicks > 0 && reachesOthers();
    for (let more = hurries && this.#lead === 0n ? this.#hurryTicks : 0; more > 0; more--) this.#tick();
    if (hurries) this.#hurryTicks = 0;
    this.#tick();
  }

  #tick(): void {
    this.tell((raft) => raft.tick());
    this.#snapshotSender.tick();
    if (!this.#isRunning) return;
    this.#writer.tick();
    this.#outbox.tick();
  }

  /**
   * Stands for election, as soon as all is applied that is known to be committed: raft refuses before. With `ifAlone` only if there is
   * no other vote to wait for.
   */
  campaign({ ifAlone = false } = {}): void {
    if (this.#applied < this.#committed) {
      this.#candidacy = { ifAlone };
      return;
    }
    this.#candidacy = undefined;
    const { voters } = this.#confState;
    if (!ifAlone || (voters.length === 1 && voters[0] === this.#self)) this.tell((raft) => raft.campaign());
  }

  /** Stores a snapshot that a leader sends, then lets raft decide about it. A disk that cannot take it ends the member's work. */
  async receiveSnapshot(
    message: Message,
    head: SnapshotHead,
    chunks: AsyncIterable<Uint8Array>,
    onStored: (bytes: number) => void,
  ): Promise<void> {
    let isLost = false;
    const received = (async function* () {
      try {
        yield* chunks;
      } catch (error) {
        isLost = true;
        throw error;
      }
    })();
    try {
      await this.#snapshotStore.write(head, received, onStored);
    } catch (error) {
      if (!isLost) this.#fail(error);
      throw error;
    }
    this.tell((raft) => raft.step(message));
  }

  /** Writes the state down now instead of after so many entries. */
  async saveSnapshot(): Promise<void> {
    await this.#snapshots.settle();
    await this.#betweenApplies(() => {
      if (!this.#isRunning || this.#applied <= this.#storage.snapshot().metadata.index) return;
      this.#snapshots.take(this.#applied, this.#confState, this.membership);
    });
    await this.#snapshots.settle();
  }

  /** Takes in nothing more, and resolves when what was begun is done. */
  async stop(): Promise<void> {
    this.#isRunning = false;
    this.#outbox.reset(false);
    await this.#writer.settle();
    await this.#applier.settle();
    await this.#snapshots.settle();
  }

  #pumpSoon(): void {
    if (this.#pumpIsDue) return;
    this.#pumpIsDue = true;
    void this.#settled.then(this.#pump);
  }

  readonly #pump = (): void => {
    try {
      while (this.#isRunning && this.#raft.hasReady()) this.#handleReady();
    } catch (error) {
      this.#fail(error);
    }
    this.#pumpIsDue = false;
  };

  #handleReady(): void {
    const { softState, hardState, messages, readStates } = this.#raft.ready();
    if (hardState !== undefined) {
      this.#term = hardState.term;
      this.#committed = hardState.commit;
    }
    if (softState !== undefined) {
      this.#lead = softState.lead;
      this.#outbox.reset(softState.raftState === 'StateLeader');
    }
    if (softState !== undefined || hardState !== undefined) this.#events.onLeader(this.#lead, this.#term);
    for (const { requestContext, index } of readStates) this.#events.onRead(requestContext, index);
    this.#deliver(messages);
  }

  #deliver(messages: readonly Message[]): void {
    let others: Map<bigint, Message[]> | undefined;
    const toApply: Message[] = [];
    for (const message of messages) {
      const { to, type } = message;
      if (to === localAppendThread) this.#write(message);
      else if (to === localApplyThread) toApply.push(message);
      else if (to === this.#self) this.tell((raft) => raft.step(message));
      else if (type === MessageType.MsgSnap) void this.#snapshotSender.send(message);
      else {
        others ??= new Map();
        const queue = others.get(to);
        if (queue === undefined) others.set(to, [message]);
        else queue.push(message);
      }
    }
    if (others !== undefined) this.#outbox.send(others);
    // At last: a member that is removed here must have been told of it before.
    for (const message of toApply) this.#applier.push(message);
  }

  #write(message: Message): void {
    const last = message.entries.at(-1);
    if (last !== undefined && last.data.length > 0) this.#appended = last.index;
    if (last !== undefined) this.#outbox.appended(last.index);
    this.#writer.push(message);
  }

  async #snapshotFor(member: bigint): Promise<LentSnapshot> {
    if (this.#keepsState) {
      return this.#betweenApplies(() => this.#snapshots.current(this.#applied, this.#confState, this.membership));
    }
    // A member ignores a snapshot from before it was added.
    const { voters, learners } = this.#storage.snapshot().metadata.confState;
    if (!voters.includes(member) && !learners.includes(member)) await this.saveSnapshot();
    return this.#snapshots.newest();
  }

  #betweenApplies<Result>(action: () => Result): Promise<Result> {
    return new Promise((resolve, reject) => {
      this.#applier.between(() => {
        try {
          resolve(action());
        } catch (error) {
          reject(error as Error);
        }
      });
    });
  }

  async #install({ metadata }: Snapshot): Promise<void> {
    const stored = await this.#snapshotStore.at(metadata);
    this.#events.onSnapshot();
    const { tallies } = this.#events;
    tallies.isInstalling = true;
    try {
      await this.#applier.restore(metadata.index, stored.head.membership, stored.chunks);
    } finally {
      tallies.isInstalling = false;
    }
    if (this.#keepsState) await this.#snapshotStore.writeHead(stored.head);
    // A member that falls behind again and again would fill its disk.
    await this.#snapshotStore.removeBefore(metadata.index);
    this.#confState = metadata.confState;
    this.#applied = metadata.index;
    this.#events.onMembers();
    this.#events.onApplied(metadata.index, 0);
  }

  #onApplied(index: bigint, responses: readonly Message[], bytes: number): void {
    const entries = Number(index - this.#applied);
    this.#applied = index;
    this.#deliver(responses);
    this.#events.onApplied(index, entries);
    if (this.#candidacy !== undefined) this.campaign(this.#candidacy);
    this.#snapshots.onApplied({ index, bytes: bytes + entries * entryOverheadBytes }, this.#confState, this.membership);
  }

  #fail(error: unknown): void {
    if (!this.#isRunning) return;
    this.#isRunning = false;
    this.#lead = 0n;
    this.#events.onFailure(error instanceof Error ? error : new Error(String(error)));
    // It hears of nobody any more.
    this.#events.onLeader(0n, this.#term);
  }
}
