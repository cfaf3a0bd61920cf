/*
 * The Raft driver keeps these invariants. docs/internals/etcd-write-path.md follows a write through it, and
 * docs/internals/raft-extensions.md explains what it adds to Raft.
 *
 * - Every change to the core goes through this class, and each `Ready` is routed once, in order.
 * - No vote, vote request or acknowledgement leaves before the term and the entries that it relies on are durable.
 * - Entries are applied in order, and only once they are committed and in this member's WAL.
 * - A proposal is repeated only if its earlier attempt can no longer be committed.
 * - After a stop or a failure, the core gets no more input, and every pending call is rejected.
 */
import {
  createMessage,
  localAppendThread,
  localApplyThread,
  MessageType,
  RaftError,
  RaftInvariantError,
} from '@tikv-client/raft';
import type { AnyConfChange, ConfState, Entry, Message, RawNode, Snapshot } from '@tikv-client/raft';
import type { Member } from '@tikv-client/replication';
import { PendingCalls } from '@tikv-client/replication/internal';
import { rateLimitedLogger } from '@tikv-client/runtime';
import type { Logger, Timer } from '@tikv-client/runtime';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import { createNodeStats } from '../model/node-stats.js';
import { Peers } from '../peers/peers.js';
import { Applier } from './applier.js';
import type { ApplierDriver } from './applier.js';
import { ApplyBacklog } from './apply-backlog.js';
import { createRawNode } from './create-raw-node.js';
import { DelayedAcks } from './delayed-acks.js';
import { entryOverheadBytes } from './entry-memory.js';
import { LeaderTracker } from './leader-tracker.js';
import { MemberProposals } from './member-proposals.js';
import type { MemberProposalsDriver } from './member-proposals.js';
import type { OpenedMember } from './opened-member.js';
import { Proposals } from './proposals.js';
import type { Leadership, ProposalsDriver, Submission } from './proposals.js';
import { ReadIndex } from './read-index.js';
import type { ReadIndexDriver } from './read-index.js';
import { SnapshotExchange } from './snapshot-exchange.js';
import type { SnapshotDriver } from './snapshot-exchange.js';
import { WalWriter } from './wal-writer.js';
import type { WalWriterDriver } from './wal-writer.js';

/**
 * How long a removed member keeps running, so that it and the other members all learn that its removal is committed.
 */
const removalGraceMs = 1_000;

/**
 * Runs the Raft core. It feeds the core proposals, messages and ticks, and routes each `Ready` to the WAL, the peers
 * and the applier. Those parts hold the driver, and call it directly when their work is done.
 */
export class RaftDriver
  implements ProposalsDriver, MemberProposalsDriver, ReadIndexDriver, ApplierDriver, SnapshotDriver, WalWriterDriver
{
  readonly id: bigint;
  readonly stats = createNodeStats();
  /** Logs failures that repeat. */
  readonly rateLimitedLogger: Logger;
  readonly leader: LeaderTracker;
  readonly calls: PendingCalls;
  readonly peers: Peers;
  readonly proposals: Proposals;
  readonly memberProposals: MemberProposals;
  readonly reads: ReadIndex;
  readonly applier: Applier;
  readonly backlog: ApplyBacklog;
  readonly snapshots: SnapshotExchange;
  /** Resolves with `failure`. */
  readonly failed: Promise<Error>;
  readonly #raft: RawNode;
  readonly #wal: WalWriter;
  readonly #acks = new DelayedAcks();
  readonly #deps: RaftNodeDeps;
  readonly #onRemoved: () => void;
  #onFailed!: (failure: Error) => void;
  #confState: ConfState;
  /** The index of the last entry that was handed to the WAL. */
  #appended = 0n;
  #committed: bigint;
  #applied: bigint;
  #isRunning = true;
  #failure: Error | undefined;
  /** False after any failure, also one during the stop. The state may then be incomplete. */
  #isIntact = true;
  /** A `campaign` that waits for committed entries to be applied. */
  #pendingCampaign: { readonly ifAlone: boolean } | undefined;
  #removalTimer: Timer | undefined;
  #isReadyScheduled = false;
  /** A resolved promise for scheduling microtasks. Calling its `then` is much cheaper than `queueMicrotask`. */
  readonly #resolved = Promise.resolve();

  /** `onRemoved` is called when the member has been removed from the cluster and should stop. */
  constructor(opened: OpenedMember<unknown>, options: ResolvedNodeOptions, deps: RaftNodeDeps, onRemoved: () => void) {
    const { identity, storage, log } = opened;
    const { hardState } = storage.initialState();
    this.id = identity.memberId;
    this.#deps = deps;
    this.#onRemoved = onRemoved;
    this.failed = new Promise((resolve) => (this.#onFailed = resolve));
    this.#confState = opened.confState;
    this.#committed = hardState.commit;
    this.#applied = opened.applied;
    this.rateLimitedLogger = rateLimitedLogger(deps.logger, deps.clock);
    this.#raft = createRawNode(opened, options, deps, this.rateLimitedLogger);
    this.leader = new LeaderTracker(hardState.term, options.electionMs);
    // etcd's request timeout.
    this.calls = new PendingCalls(deps.clock, 5_000 + 2 * options.electionMs, (call) =>
      this.leader.timeoutError(call, this.members, this.peers),
    );
    this.peers = new Peers(identity.clusterId, this.id, options.peerUrls, {
      ...deps,
      logger: this.rateLimitedLogger,
      onReady: () => this.proposals.resume(),
      onUnreachable: (id) => this.withRaft((raft) => raft.reportUnreachable(id)),
      onRemoved,
      origin: identity.origin,
      onAdopted: (origin) => void opened.saveOrigin(origin).catch((error: unknown) => this.fail(error)),
    });
    this.proposals = new Proposals(this, deps);
    this.memberProposals = new MemberProposals(this);
    this.reads = new ReadIndex(this, deps);
    this.applier = new Applier(this, opened, options, deps);
    this.backlog = new ApplyBacklog(this, options.maxUnappliedBytes);
    this.snapshots = new SnapshotExchange(this, opened, options, deps);
    this.#wal = new WalWriter(this, log, storage);
    void opened.stateMachine.storageFailed?.then((cause) => this.fail(cause));
  }

  get committed(): bigint {
    return this.#committed;
  }

  get applied(): bigint {
    return this.#applied;
  }

  get confState(): ConfState {
    return this.#confState;
  }

  get members(): readonly Member[] {
    return this.applier.membership.members;
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  get failure(): Error | undefined {
    return this.#failure;
  }

  /**
   * The term that `propose` would use. It can be ahead of `leader.term`, which is updated only with the next `Ready`.
   */
  get currentTerm(): bigint {
    return this.#raft.basicStatus().term;
  }

  /** Undefined unless this member is the leader. */
  get leadership(): Leadership | undefined {
    const { lead, leadTransferee, term } = this.#raft.basicStatus();
    return this.#isRunning && lead === this.id ? { term, isTransferring: leadTransferee !== 0n } : undefined;
  }

  /** Whether this member is the leader and has appended entries that it has not applied yet. */
  get isBatchInFlight(): boolean {
    return this.leader.id === this.id && this.#appended > this.#applied;
  }

  /** The last index that a member is known to have. Undefined unless this member is the leader. */
  matchOf(member: bigint): bigint | undefined {
    return this.#raft.status().progress.get(member)?.match;
  }

  /** Runs `action` on the core, and handles the resulting `Ready` in a microtask. Does nothing once stopped or failed. */
  withRaft(action: (raft: RawNode) => void): void {
    if (!this.#isRunning) return;
    try {
      action(this.#raft);
    } catch (error) {
      // A `RaftError` changes nothing in the core: a message came from a non-member, or a proposal was dropped.
      if (!RaftError.is(error)) return this.fail(error);
    }
    if (this.#isReadyScheduled) return;
    this.#isReadyScheduled = true;
    void this.#resolved.then(this.#drainReady);
  }

  /** Appends a batch, or forwards it to the leader. Returns undefined, and proposes nothing, if no leader can take it. */
  propose(entries: readonly Entry[]): Submission | undefined {
    const { lead, term } = this.#raft.basicStatus();
    if (!this.#isRunning || lead === 0n) return undefined;
    const proposal = (to: bigint, logTerm: bigint): Message =>
      createMessage({ type: MessageType.MsgProp, to, from: this.id, logTerm, entries });
    if (lead !== this.id) {
      // The core would forward it too, but without binding it to a term.
      const isTermBound = this.peers.supportsTermBoundProposals(lead);
      return this.peers.send(lead, [proposal(lead, isTermBound ? term : 0n)]) ? { term, isTermBound } : undefined;
    }
    let submission: Submission | undefined;
    this.withRaft((raft) => {
      raft.step(proposal(0n, 0n));
      submission = { term, isTermBound: true };
    });
    return submission;
  }

  /** Asks the leader for its commit index. The response reaches `ReadIndex.onResponse`. */
  requestReadIndex(context: Uint8Array): void {
    if (!this.#isRemoved) this.withRaft((raft) => raft.readIndex(context));
  }

  /** Takes a message from a peer. */
  receive(message: Message): void {
    const { type, from, logTerm } = message;
    if (type === MessageType.MsgAppResp) this.peers.link(from)?.onAppendResponse();
    if (type === MessageType.MsgApp && !this.backlog.admits()) return;
    if (type === MessageType.MsgReadIndex && this.#isRemoved) return;
    if (type === MessageType.MsgProp && (logTerm !== 0n || this.leader.id === this.id)) {
      if (this.#isRunning) this.proposals.addForwarded(message);
    } else {
      this.withRaft((raft) => raft.step(message));
    }
  }

  /** Sends each message where it belongs: to the WAL, the applier, the core or a peer. */
  route(messages: readonly Message[]): void {
    let toPeers: Map<bigint, Message[]> | undefined;
    const toApply: Message[] = [];
    for (const message of messages) {
      const { to, type } = message;
      if (to === localAppendThread) {
        this.#appended = message.entries.at(-1)?.index ?? this.#appended;
        this.backlog.onAppended(message.entries);
        this.#wal.push(message);
      } else if (to === localApplyThread) toApply.push(message);
      else if (to === this.id) this.withRaft((raft) => raft.step(message));
      else if (type === MessageType.MsgSnap) void this.snapshots.send(message);
      else if (this.#acks.admit(message)) {
        toPeers ??= new Map();
        const queue = toPeers.get(to);
        if (queue === undefined) toPeers.set(to, [message]);
        else queue.push(message);
      }
    }
    if (toPeers !== undefined) for (const [to, queue] of toPeers) this.#send(to, queue);
    // Applying comes last, so that a member is sent the commit of its own removal before its link closes.
    for (const message of toApply) this.applier.push(message);
  }

  applyConfChange(change: AnyConfChange): void {
    this.#confState = this.#raft.applyConfChange(change);
  }

  /** The applier has changed the membership. */
  onMembersChanged(): void {
    this.peers.update(this.members);
    if (!this.#isRemoved || this.#removalTimer !== undefined) return;
    this.#deps.logger.warn('this member was removed from the cluster and is stopping');
    this.#removalTimer = this.#deps.clock.setTimer(removalGraceMs, this.#onRemoved);
  }

  /** The applier has applied all entries up to `index`. `bytes` is the size of their data. */
  onApplied(index: bigint, responses: readonly Message[], bytes: number): void {
    const memory = bytes + Number(index - this.#applied) * entryOverheadBytes;
    this.#applied = index;
    this.backlog.onApplied(memory);
    this.route(responses);
    this.reads.onApplied(index);
    this.proposals.resume();
    if (this.#pendingCampaign !== undefined) this.campaign(this.#pendingCampaign);
    this.snapshots.onApplied(memory);
  }

  /** A snapshot from the leader has replaced the state. */
  onSnapshotInstalled({ index, confState }: Snapshot['metadata']): void {
    this.#confState = confState;
    this.#applied = index;
    this.peers.update(this.members);
    this.reads.onApplied(index);
  }

  /** Advances every part by one heartbeat interval. `now` is monotonic. */
  tick(now: number): void {
    this.peers.tick();
    this.withRaft((raft) => raft.tick());
    this.snapshots.tick();
    if (!this.#isRunning) return;
    this.#wal.tick();
    for (const ack of this.#acks.tick()) this.#send(ack.to, [ack]);
    this.calls.tick();
    this.proposals.tick(now);
    this.reads.tick();
    this.memberProposals.tick();
  }

  /**
   * Starts an election once all committed entries are applied. Raft would not campaign earlier. With `ifAlone`, it
   * starts one only if this member is the only voter.
   */
  campaign({ ifAlone = false } = {}): void {
    if (this.#applied < this.#committed) {
      this.#pendingCampaign = { ifAlone };
      return;
    }
    this.#pendingCampaign = undefined;
    const { voters } = this.#confState;
    if (!ifAlone || (voters.length === 1 && voters[0] === this.id)) this.withRaft((raft) => raft.campaign());
  }

  /** Stops replicating for good, because the disk failed or its data is inconsistent. Pending calls are rejected. */
  fail(reason: unknown): void {
    this.#isIntact = false;
    if (!this.#isRunning) return;
    const cause = failureOf(reason);
    this.#failure = cause;
    this.#onFailed(cause);
    this.#deps.logger.error('this member accepts no more writes until it is restarted', { reason: cause.message });
    this.calls.close('storage-failed', `the member takes no more writes: ${cause.message}`, cause);
    this.#halt();
    this.leader.update(0n, this.leader.term, this.#deps.clock.monotonic());
    // Listeners learn of the failure even if there was no leader before.
    this.leader.notify();
  }

  /** Rejects pending calls, and resolves when the writes, applies and snapshots in progress have finished. */
  async stop({ isClean = false } = {}): Promise<void> {
    this.calls.close('stopped', 'the member has stopped');
    this.#halt();
    await this.#wal.drain();
    await this.applier.drain();
    await this.snapshots.drain();
    this.#removalTimer?.cancel();
    if (isClean && this.#isIntact) await this.snapshots.saveAtStop();
  }

  #halt(): void {
    this.#isRunning = false;
    this.proposals.close();
    this.peers.close();
  }

  /**
   * A removed leader keeps running until the others know of its removal, but must not serve ReadIndex. If one voter is
   * left, Raft would skip the quorum check, and reads would miss the new leader's writes.
   */
  get #isRemoved(): boolean {
    return this.applier.membership.wasRemoved(this.id);
  }

  readonly #drainReady = (): void => {
    try {
      while (this.#isRunning && this.#raft.hasReady()) this.#handleReady();
    } catch (error) {
      this.fail(error);
    }
    this.#isReadyScheduled = false;
  };

  #handleReady(): void {
    const { softState, hardState, messages, readStates } = this.#raft.ready();
    if (hardState !== undefined) this.#committed = hardState.commit;
    const lead = softState?.lead ?? this.leader.id;
    const term = hardState?.term ?? this.leader.term;
    const isNewTerm = term !== this.leader.term;
    if (isNewTerm || lead !== this.leader.id) this.#onLeaderChange(lead, term);
    for (const { requestContext, index } of readStates) this.reads.onResponse(requestContext, index);
    if (isNewTerm) this.#routeNewTerm(messages);
    else this.route(messages);
  }

  /**
   * Holds vote requests until the new term is durable. The core emits the requests at once, and can win without its own
   * vote. If the term were lost in a crash, this member could win the same term again, and append different entries at
   * the same indexes.
   */
  #routeNewTerm(messages: readonly Message[]): void {
    this.route(messages.filter(({ type }) => type !== MessageType.MsgVote));
    const responses = messages.filter(({ type }) => type === MessageType.MsgVote);
    this.#wal.push(createMessage({ type: MessageType.MsgStorageAppend, responses }));
  }

  #onLeaderChange(lead: bigint, term: bigint): void {
    this.leader.update(lead, term, this.#deps.clock.monotonic());
    if (lead !== 0n) {
      this.reads.onLeaderChange();
      this.proposals.resume();
    }
    this.leader.notify();
  }

  #send(to: bigint, messages: readonly Message[]): void {
    if (this.peers.send(to, messages)) return;
    this.#acks.forget(to);
    this.withRaft((raft) => raft.reportUnreachable(to));
  }
}

function failureOf(reason: unknown): Error {
  if (!(reason instanceof RaftInvariantError)) return reason instanceof Error ? reason : new Error(String(reason));
  // The data is damaged or an older copy, and a restart does not help with either.
  const remedy = 'If this persists after a restart, remove the member, and add it again with an empty directory.';
  return new Error(`${reason.message} ${remedy}`, { cause: reason });
}
