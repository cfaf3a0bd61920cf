import { MessageType, RaftInvariantError } from '@tikv-client/raft';
import { rateLimitedLogger } from '@tikv-client/runtime';
import type { Logger, Timer } from '@tikv-client/runtime';
import type { Handlers } from '@tikv-client/transport';
import { catchUpMs } from '../write/batching/consent.js';
import { toJson } from '../model/bigint-json.js';
import { KnownLeader } from './known-leader.js';
import type { LeaderListener } from './known-leader.js';
import { MemberChanges } from './member-changes.js';
import type { Member, NewMember } from '../model/member.js';
import type { MemberChange } from '../membership/member-change.js';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import { noTallies } from '../model/node-tallies.js';
import type { NodeTallies } from '../model/node-tallies.js';
import { DataStreams } from '../peers/data-streams.js';
import { PeerQuestions } from '../peers/peer-questions.js';
import { encodeClusterDescription } from '../peers/cluster-description.js';
import { peerHandlers } from '../peers/peer-service.js';
import { Peers } from '../peers/peers.js';
import { sendSnapshot } from '../peers/snapshot-transfer.js';
import { PendingCalls } from '../model/pending-calls.js';
import { Proposals } from '../write/proposals.js';
import { RaftDriver } from '../write/raft-driver.js';
import type { OpenedMember } from '../write/raft-driver.js';
import { ReadRequests } from '../read/read-requests.js';
import { ReplicationError } from '../model/replication-error.js';
import type { ReplicationErrorCode } from '../model/replication-error.js';
import type { QuestionHandler, ReadCall, Replicator, ReplicatorCall, ReplicatorStatus } from '../model/replicator.js';

/** How a node came to its end: by `close`, or because it is no member any more. */
export type StopReason = 'closed' | 'removed';

/** Entries that may be committed and not applied before new proposals are refused; as in etcd. */
const maxUnappliedEntries = 5_000n;
/** How long a removed member goes on, so that the others can tell it, and it them. */
const removalGraceMs = 1_000;

/** One member of a replicated state machine, with everything it needs to run. Made by `openRaftNode`. */
export class RaftNode<Result> implements Replicator<Result> {
  readonly #tallies = noTallies();
  readonly #opened: OpenedMember<Result>;
  readonly #options: ResolvedNodeOptions;
  readonly #deps: RaftNodeDeps;
  readonly #driver: RaftDriver<Result>;
  readonly #peers: Peers;
  readonly #dataStreams = new DataStreams();
  /** For failures that repeat. */
  readonly #limitedLogger: Logger;
  readonly #questions: PeerQuestions;
  readonly #calls: PendingCalls;
  readonly #proposals: Proposals<Result>;
  readonly #reads: ReadRequests;
  /** Of who leads: they wait for nothing to be applied. */
  readonly #confirmations: ReadRequests;
  readonly #changes: MemberChanges<Result>;
  readonly #leader: KnownLeader;
  readonly #stopped: Promise<StopReason>;
  #onStopped!: (reason: StopReason) => void;
  #learner: { readonly members: readonly Member[] | undefined; readonly isLearner: boolean } = {
    members: undefined,
    isLearner: false,
  };
  #ticking: Timer | undefined;
  #tickedAt = Infinity;
  #readIsDue = false;
  #catchingUp: Promise<void> | undefined;
  #failure: Error | undefined;
  #closing: Promise<void> | undefined;

  constructor(opened: OpenedMember<Result>, options: ResolvedNodeOptions, deps: RaftNodeDeps) {
    const { clusterId, memberId: self } = opened.identity;
    const { clock, random } = deps;
    const tallies = this.#tallies;
    this.#opened = opened;
    this.#options = options;
    this.#deps = deps;
    this.#limitedLogger = rateLimitedLogger(deps.logger, clock);
    this.#stopped = new Promise((resolve) => (this.#onStopped = resolve));
    this.#leader = new KnownLeader(options.electionMs);
    this.#calls = new PendingCalls(clock, this.longestCallMs, (call) =>
      this.#leader.timeout(call, this.#driver.lead, this.members, this.#peers),
    );
    this.#peers = new Peers(clusterId, self, options.peerUrls, {
      ...deps,
      logger: this.#limitedLogger,
      onReady: (id) => {
        if (id === this.#driver.lead && this.#proposals.hasUnsent) this.#proposals.flushSoon();
      },
      onUnreachable: (id) => this.#driver.tell((raft) => raft.reportUnreachable(id)),
      onRemoved: () => void this.#stop('removed'),
    });
    this.#questions = new PeerQuestions(this.#peers);
    this.#driver = new RaftDriver(opened, options, deps, {
      send: (to, messages) => this.#peers.send(to, messages),
      keepsToTerms: (id) => this.#peers.keepsToTerms(id),
      sendSnapshot: (message, snapshot) => sendSnapshot(this.#peers, message, snapshot),
      requestOf: (data) => this.#proposals.session.requestOf(data),
      onResult: (request, result) => this.#proposals.settle(request, result),
      onAttributes: (request) => this.#proposals.settle(request, undefined as Result),
      onMemberChange: (request, change, refusal) => this.#onMemberChange(request, change, refusal),
      onMembers: () => this.#peers.update(this.members),
      onRead: (context, index) => {
        this.#reads.answer(context, index, this.#driver.applied);
        this.#confirmations.answer(context, index, index);
      },
      onTermBegun: (term) => this.#proposals.termBegun(term, clock.monotonic() + options.electionMs),
      onSnapshot: () => this.#proposals.snapshotTaken(),
      onApplied: (index, entries) => {
        this.#reads.onApplied(index);
        this.#proposals.applied(entries);
      },
      onLeader: (lead, term) => this.#onLeader(lead, term),
      tallies,
      onFailure: (error) => this.#fail(error),
    });
    this.#proposals = new Proposals({
      clock,
      random,
      propose: (entries) => this.#driver.propose(entries),
      term: () => this.#driver.currentTerm,
      leadership: () => this.#driver.leadership,
      hasUnapplied: () => this.#driver.lead === self && this.#driver.hasUnapplied,
      writeMs: () => this.#driver.writeMs,
    });
    const ask = (context: Uint8Array): void => {
      if (!this.#isRemoved) this.#driver.tell((raft) => raft.readIndex(context));
    };
    this.#reads = new ReadRequests({ clock, random, ask, asksOthers: () => this.members.length > 1, tallies });
    // There are few, so none waits for others.
    this.#confirmations = new ReadRequests({ clock, random, ask, asksOthers: () => false, tallies });
    this.#changes = new MemberChanges({
      self,
      options,
      clock,
      driver: this.#driver,
      peers: this.#peers,
      questions: this.#questions,
      calls: this.#calls,
      checkRunning: () => this.#checkRunning(),
      nextName: () => this.#proposals.session.nameOf(this.#proposals.nextRequest()),
      linearize: (call) => this.linearize(call),
    });
  }

  get tallies(): Readonly<NodeTallies> {
    return this.#tallies;
  }

  /** How long any call waits for its answer, as in etcd; changes of members may take longer. */
  get longestCallMs(): number {
    return 5_000 + 2 * this.#options.electionMs;
  }

  /** What to serve on the peer port. */
  get peerHandlers(): Handlers {
    const { clusterId, memberId: self } = this.#opened.identity;
    return peerHandlers({
      clusterId,
      memberId: self,
      logger: this.#limitedLogger,
      dataStreams: this.#dataStreams,
      wasRemoved: (id) => this.#driver.membership.wasRemoved(id),
      welcome: (id, peerUrls) => this.#peers.welcome(id, peerUrls),
      // One by one: raft may refuse any of them, and the others count.
      receive: (messages) => {
        for (const message of messages) {
          if (message.type === MessageType.MsgAppResp) this.#peers.link(message.from)?.onAppendResponse();
          this.#driver.outbox.heard(message);
          if (message.type === MessageType.MsgReadIndex && this.#isRemoved) continue;
          if (message.type === MessageType.MsgProp && (message.logTerm !== 0n || this.#driver.lead === self)) {
            this.#proposals.forward(message);
          } else {
            this.#driver.tell((raft) => raft.step(message));
          }
        }
      },
      receiveSnapshot: (message, head, chunks, onStored) =>
        this.#driver.receiveSnapshot(message, head, chunks, onStored),
      answer: (question, from) => this.#questions.answer(question, from),
      describeCluster: () => encodeClusterDescription({ clusterId, members: this.members }),
    });
  }

  /** Resolves when the node has stopped, by itself or not. A node whose disk has failed goes on answering reads. */
  get stopped(): Promise<StopReason> {
    return this.#stopped;
  }

  get members(): readonly Member[] {
    return this.#driver.membership.members;
  }

  get status(): ReplicatorStatus {
    const { committed, applied, lead, term } = this.#driver;
    const { clusterId, memberId: self } = this.#opened.identity;
    return {
      clusterId,
      memberId: self,
      leader: lead === 0n ? undefined : lead,
      term,
      committedIndex: committed,
      appliedIndex: applied,
      isLearner: this.#isLearner,
      failure: this.#failure,
    };
  }

  /** Every call asks for it, so it is looked up once for each list of members. */
  get #isLearner(): boolean {
    const { members } = this;
    if (members !== this.#learner.members) {
      this.#learner = { members, isLearner: this.#driver.membership.get(this.#self)?.isLearner ?? false };
    }
    return this.#learner.isLearner;
  }

  /** Begins to take part. The peer port must be open by now. */
  start(): void {
    this.#peers.update(this.members.length > 0 ? this.members : this.#opened.identity.introducedBy);
    this.#driver.tell(() => undefined);
    this.#tick();
    this.#driver.campaign({ ifAlone: true });
  }

  /** Stands for election now instead of after a time-out. */
  campaign(): void {
    this.#driver.campaign();
  }

  propose(data: Uint8Array, call: ReplicatorCall = {}): Promise<Result> {
    const refusal = this.#refusalOf(data.length);
    if (refusal !== undefined) return Promise.reject(refusal);
    return this.#propose('state-machine', data, call);
  }

  linearize(call: ReadCall = {}): Promise<void> {
    let pending;
    try {
      this.#checkRunning();
      pending = this.#calls.begin<void>(call);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    // The question makes the leader send what it holds.
    void this.attend();
    const reads = call.mayBeBehind === true ? this.#confirmations : this.#reads;
    reads.add(pending, call.endsWithLeader);
    if (reads === this.#reads) this.#readSoon();
    else reads.flush();
    return pending.promise;
  }

  attend(): Promise<void> | undefined {
    if (this.#driver.outbox.attend()) {
      const over = (): void => (this.#catchingUp = undefined);
      this.#catchingUp = this.linearize({ deadline: this.#deps.clock.monotonic() + catchUpMs }).then(over, over);
    }
    return this.#catchingUp;
  }

  onLeaderChange(listener: LeaderListener): () => void {
    return this.#leader.onChange(listener);
  }

  async transferLeadership(to: bigint, call: ReplicatorCall = {}): Promise<void> {
    this.#checkRunning();
    if (this.#driver.lead !== this.#self) throw new ReplicationError('not-leader', 'only the leader can hand over');
    if (this.#driver.membership.get(to)?.isLearner !== false) {
      throw new ReplicationError('bad-transferee', `${to.toString(16)} is no voting member`);
    }
    const pending = this.#calls.begin<void>(call);
    const forget = this.onLeaderChange((leader) => {
      if (leader === to) pending.resolve();
    });
    try {
      if (to === this.#self) pending.resolve();
      this.#driver.tell((raft) => raft.transferLeader(to));
      await pending.promise;
    } finally {
      forget();
    }
  }

  async addMember(
    added: NewMember,
    call: ReplicatorCall = {},
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }> {
    return this.#changes.add(added, call);
  }

  async removeMember(id: bigint, call: ReplicatorCall = {}): Promise<readonly Member[]> {
    return this.#changes.remove(id, call);
  }

  async updateMember(id: bigint, peerUrls: readonly string[], call: ReplicatorCall = {}): Promise<readonly Member[]> {
    return this.#changes.update(id, peerUrls, call);
  }

  async promoteMember(id: bigint, call: ReplicatorCall = {}): Promise<readonly Member[]> {
    return this.#changes.promote(id, call);
  }

  async ask(member: bigint, question: Uint8Array, call: ReplicatorCall = {}): Promise<Uint8Array> {
    const pending = this.#calls.begin<Uint8Array>(call);
    this.#questions.ask(member, 'service', question, pending);
    return pending.promise;
  }

  answer(handler: QuestionHandler): void {
    this.#questions.on('service', handler);
  }

  /**
   * Tells the others this member's name and client URLs, through the log. Resolves once this member has applied it, and with that all
   * that was written before. Takes as long as there is no majority.
   */
  async publish(clientUrls: readonly string[], signal?: AbortSignal): Promise<void> {
    const attributes = Buffer.from(toJson({ id: this.#self, name: this.#options.name, clientUrls }));
    for (;;) {
      try {
        await this.#propose('attributes', attributes, { signal });
        return;
      } catch (error) {
        if (!(error instanceof ReplicationError && error.code.startsWith('timeout'))) throw error;
        this.#limitedLogger.warn('failed to publish local member to cluster through raft', { error });
      }
    }
  }

  /** Writes the state down now, and cuts the log. */
  saveSnapshot(): Promise<void> {
    return this.#driver.saveSnapshot();
  }

  /** Lets another member lead, if this one does and there is somebody to take over. Resolves when it has, or after an election timeout. */
  async handOver(): Promise<void> {
    if (this.#closing !== undefined || this.#failure !== undefined || this.#driver.lead !== this.#self) return;
    const missing = ({ id }: Member): bigint => this.#driver.committed - (this.#driver.matchOf(id) ?? 0n);
    const [heir] = this.members
      .filter(({ id, isLearner }) => id !== this.#self && !isLearner && this.#peers.isConnected(id))
      // Nothing is written until the heir has the whole log.
      .sort((one, other) => Number(missing(one) - missing(other)));
    if (heir === undefined) return;
    const deadline = this.#deps.clock.monotonic() + this.#options.electionMs;
    // If it does not work out, the others elect somebody by themselves.
    await this.transferLeadership(heir.id, { deadline }).catch(() => undefined);
  }

  /** Hands leadership over, then stops. Idempotent. */
  async close(): Promise<void> {
    await this.handOver();
    await this.#stop('closed');
  }

  /** Stops at once, as if the process had died: others notice by themselves. */
  async abandon(): Promise<void> {
    await this.#stop('closed');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  get #self(): bigint {
    return this.#opened.identity.memberId;
  }

  /**
   * A leader that was removed goes on until the others know. If one voter is left, raft takes its word for the whole cluster's, and reads
   * would miss what the new leader writes.
   */
  get #isRemoved(): boolean {
    return this.#driver.membership.wasRemoved(this.#self);
  }

  #propose(kind: 'state-machine' | 'attributes', data: Uint8Array, call: ReplicatorCall): Promise<Result> {
    let pending;
    try {
      this.#checkRunning();
      pending = this.#calls.begin<Result>(call);
    } catch (error) {
      return Promise.reject(error as Error);
    }
    this.#proposals.add(kind, data, pending);
    return pending.promise;
  }

  #refusalOf(bytes: number): ReplicationError | undefined {
    const { maxPendingBytes, maxProposalBytes } = this.#options;
    if (bytes > maxProposalBytes) {
      return new ReplicationError('too-large', `a proposal of ${bytes} bytes, the limit is ${maxProposalBytes}`);
    }
    const { committed, applied } = this.#driver;
    if (committed - applied <= maxUnappliedEntries && this.#proposals.bytes <= maxPendingBytes) return undefined;
    return new ReplicationError('too-many-requests', 'too much is waiting to be applied');
  }

  /** Asks for the reads that have gathered: at once while the disk has nothing to do, else for all of one turn of the event loop. */
  #readSoon(): void {
    if (this.#readIsDue) return;
    this.#readIsDue = true;
    const flush = (): void => {
      this.#readIsDue = false;
      this.#reads.flushSoon();
    };
    if (this.#driver.isDiskIdle) queueMicrotask(flush);
    else this.#deps.clock.nextTurn(flush);
  }

  #tick(): void {
    const now = this.#deps.clock.monotonic();
    if (now - this.#tickedAt > 2 * this.#options.heartbeatMs && this.#driver.lead === this.#self) {
      this.#tallies.lateHeartbeats += 1;
      this.#limitedLogger.warn('leader failed to send out heartbeat on time', {
        'heartbeat-interval-ms': this.#options.heartbeatMs,
        'took-ms': Math.round(now - this.#tickedAt),
      });
    }
    this.#tickedAt = now;
    this.#ticking = this.#deps.clock.setTimer(this.#options.heartbeatMs, () => this.#tick());
    this.#peers.tick();
    this.#dataStreams.tick(now);
    this.#driver.tick(() => this.members.some(({ id }) => this.#peers.isConnected(id)));
    this.#calls.tick();
    this.#proposals.tick(now);
    this.#proposals.flush();
    this.#reads.tick();
    this.#confirmations.tick();
    this.#changes.tick();
  }

  #onLeader(lead: bigint, term: bigint): void {
    // Who waits for changes hears of a failure, too, when there was no leader before.
    if (!this.#leader.set(lead, term, this.#deps.clock.monotonic()) && this.#failure === undefined) return;
    if (lead !== 0n) {
      this.#reads.onLeaderChange();
      this.#confirmations.onLeaderChange();
      this.#readSoon();
      this.#proposals.flushSoon();
    }
    this.#leader.tell();
  }

  #onMemberChange(request: string, change: MemberChange, refusal: ReplicationErrorCode | undefined): void {
    this.#changes.settle(request, refusal);
    if (refusal !== undefined) return;
    this.#peers.update(this.members);
    if (change.kind === 'remove' && change.id === this.#self) {
      this.#deps.logger.warn('this member was removed from the cluster, and stops');
      this.#deps.clock.setTimer(removalGraceMs, () => void this.#stop('removed'));
    }
  }

  #checkRunning(): void {
    if (this.#closing !== undefined) throw new ReplicationError('stopped', 'the member has stopped');
    if (this.#failure !== undefined) throw storageFailed(this.#failure);
  }

  #fail(reason: Error): void {
    const error = reason instanceof RaftInvariantError ? withCure(reason) : reason;
    this.#failure = error;
    this.#deps.logger.error('this member takes no more writes until it is started again', { reason: error.message });
    this.#ticking?.cancel();
    this.#peers.close();
    this.#calls.rejectAll(storageFailed(error));
  }

  #stop(reason: StopReason): Promise<void> {
    this.#closing ??= this.#shutDown().then(() => this.#onStopped(reason));
    return this.#closing;
  }

  async #shutDown(): Promise<void> {
    this.#ticking?.cancel();
    this.#calls.rejectAll(new ReplicationError('stopped', 'the member has stopped'));
    this.#calls.close();
    this.#peers.close();
    await this.#driver.stop();
    try {
      await this.#opened.log.close();
      await this.#opened.release();
    } catch (error) {
      // All that was confirmed is on disk, and the process will let go of the rest.
      this.#deps.logger.warn('the data directory was not closed in good order', { reason: String(error) });
    }
  }
}

function storageFailed(cause: Error): ReplicationError {
  return new ReplicationError('storage-failed', `the member takes no more writes: ${cause.message}`, { cause });
}

/** What raft relied on is not so: the data is an older copy, or damaged. Starting again does not help then. */
function withCure(cause: RaftInvariantError): Error {
  const cure = 'If it stays so after a restart, remove the member, and add it again with an empty directory.';
  return new Error(`${cause.message} ${cure}`, { cause });
}
