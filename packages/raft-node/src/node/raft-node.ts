import { ReplicationError } from '@tikv-client/replication';
import type {
  Member,
  NewMember,
  PeerHandler,
  ReadCall,
  ReplicatorCall,
  ReplicatorStatus,
} from '@tikv-client/replication';
import type { Handlers } from '@tikv-client/transport';
import { toJson } from '../model/bigint-json.js';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import type { NodeStats } from '../model/node-stats.js';
import type { Replicator } from '../model/replicator.js';
import { PeerCalls } from '../peers/peer-calls.js';
import type { LeaderListener } from '../replication/leader-tracker.js';
import type { OpenedMember } from '../replication/opened-member.js';
import { RaftDriver } from '../replication/raft-driver.js';
import { MemberChanges } from './member-changes.js';
import { peerHandlers } from './peer-service.js';
import { StallWatchdog } from './stall-watchdog.js';
import { Ticker } from './ticker.js';
import { chooseTransferee } from './transferee.js';

/** Why a node stopped: it was closed, or it was removed from the cluster. */
export type StopReason = 'closed' | 'removed';

/** Proposals are rejected while more committed entries than this wait to be applied, as in etcd. */
const maxUnappliedEntries = 5_000n;

/** One member of a replicated state machine. `openRaftNode` creates it, and `Replicator` documents most of its methods. */
export class RaftNode<Result> implements Replicator<Result> {
  readonly #opened: OpenedMember<Result>;
  readonly #options: ResolvedNodeOptions;
  readonly #deps: RaftNodeDeps;
  readonly #driver: RaftDriver;
  readonly #peerCalls: PeerCalls;
  readonly #memberChanges: MemberChanges;
  readonly #watchdog: StallWatchdog;
  readonly #ticker: Ticker;
  readonly #stopped: Promise<StopReason>;
  #onStopped!: (reason: StopReason) => void;
  #closing: Promise<void> | undefined;

  constructor(opened: OpenedMember<Result>, options: ResolvedNodeOptions, deps: RaftNodeDeps) {
    this.#opened = opened;
    this.#options = options;
    this.#deps = deps;
    this.#stopped = new Promise((resolve) => (this.#onStopped = resolve));
    this.#driver = new RaftDriver(opened, options, deps, () => void this.#stop('removed'));
    this.#peerCalls = new PeerCalls(this.#driver.peers);
    this.#memberChanges = new MemberChanges(this.#driver, this.#peerCalls, options, deps.clock);
    this.#watchdog = new StallWatchdog(this.#driver, opened, this.#peerCalls, options);
    this.#ticker = new Ticker(this.#driver, this.#watchdog, options, deps.clock);
  }

  /** Counters for monitoring. The object is live. */
  get stats(): Readonly<NodeStats> {
    return this.#driver.stats;
  }

  /** The longest that a call waits, in milliseconds: etcd's request timeout. Membership changes may wait longer. */
  get maxCallMs(): number {
    return this.#driver.calls.timeoutMs;
  }

  /** The gRPC handlers to serve on the peer port. */
  get peerHandlers(): Handlers {
    return peerHandlers(this.#driver, this.#peerCalls);
  }

  /** Resolves when the node has stopped. A disk failure does not stop it: see `failed`. */
  get stopped(): Promise<StopReason> {
    return this.#stopped;
  }

  /**
   * Resolves with `status.failure` if the disk or the state machine fails. The node then rejects all calls. Close it,
   * and open the data directory again to recover.
   */
  get failed(): Promise<Error> {
    return this.#driver.failed;
  }

  /** All members, sorted by ID. */
  get members(): readonly Member[] {
    return this.#driver.members;
  }

  /** This member's current status. */
  get status(): ReplicatorStatus {
    const { id, leader, committed, applied, applier, failure } = this.#driver;
    return {
      clusterId: this.#opened.identity.clusterId,
      memberId: id,
      leader: leader.id === 0n ? undefined : leader.id,
      term: leader.term,
      committedIndex: committed,
      appliedIndex: applied,
      isLearner: applier.membership.get(id)?.isLearner ?? false,
      failure,
      stall: this.#watchdog.stall,
    };
  }

  /** Connects to the other members and starts replicating. Serve `peerHandlers` first. */
  start(): void {
    this.#driver.peers.update(this.members.length > 0 ? this.members : this.#opened.identity.introducedBy);
    this.#ticker.start();
    this.#driver.campaign({ ifAlone: true });
  }

  /** Starts an election without waiting for the election timeout. */
  campaign(): void {
    this.#driver.campaign();
  }

  /** Proposes an entry, and resolves with its result once this member has applied it. `data` is copied. */
  propose(data: Uint8Array, call: ReplicatorCall = {}): Promise<Result> {
    // Not `async`: that would add a promise and two microtasks to every write.
    try {
      this.#assertCapacity(data.length);
      const pending = this.#driver.calls.begin<Result>(call);
      this.#driver.proposals.add('state-machine', data, pending);
      return pending.promise;
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  /** Resolves when this member has applied everything that was committed before the call. */
  linearize(call: ReadCall = {}): Promise<void> {
    try {
      const pending = this.#driver.calls.begin<void>(call);
      this.#driver.reads.add(pending, call);
      return pending.promise;
    } catch (error) {
      return Promise.reject(error as Error);
    }
  }

  /** Calls `listener` after each change of the leader or the term. Returns a function that removes the listener. */
  onLeaderChange(listener: LeaderListener): () => void {
    return this.#driver.leader.subscribe(listener);
  }

  /** Calls `listener` after each change of `status.stall`. Returns a function that removes the listener. */
  onStallChange(listener: () => void): () => void {
    return this.#watchdog.subscribe(listener);
  }

  /** Makes `to` the leader, and resolves once it is. Only the current leader can do this. */
  async transferLeadership(to: bigint, call: ReplicatorCall = {}): Promise<void> {
    const { id, leader, applier, calls } = this.#driver;
    calls.assertOpen();
    if (leader.id !== id) throw new ReplicationError('not-leader', 'only the leader can transfer leadership');
    if (applier.membership.get(to)?.isLearner !== false) {
      throw new ReplicationError('bad-transferee', `${to.toString(16)} is not a voting member`);
    }
    const pending = calls.begin<void>(call);
    const unsubscribe = leader.subscribe((elected) => {
      if (elected === to) pending.resolve();
    });
    try {
      if (to === id) pending.resolve();
      this.#driver.withRaft((raft) => raft.transferLeader(to));
      await pending.promise;
    } finally {
      unsubscribe();
    }
  }

  /** Adds a member. Resolves with it, and with all members after the change. */
  addMember(
    added: NewMember,
    call: ReplicatorCall = {},
  ): Promise<{ readonly member: Member; readonly members: readonly Member[] }> {
    return this.#memberChanges.add(added, call);
  }

  /** Removes a member. Resolves with all members after the change. */
  removeMember(id: bigint, call: ReplicatorCall = {}): Promise<readonly Member[]> {
    return this.#memberChanges.remove(id, call);
  }

  /** Changes a member's peer URLs. Resolves with all members after the change. */
  updateMember(id: bigint, peerUrls: readonly string[], call: ReplicatorCall = {}): Promise<readonly Member[]> {
    return this.#memberChanges.update(id, peerUrls, call);
  }

  /** Makes a learner a voter. Resolves with all members after the change. */
  promoteMember(id: bigint, call: ReplicatorCall = {}): Promise<readonly Member[]> {
    return this.#memberChanges.promote(id, call);
  }

  /**
   * Sends a unary RPC to a member, without replicating it through Raft. Resolves with the response of that member's
   * `PeerHandler`.
   */
  async callPeer(member: bigint, request: Uint8Array, call: ReplicatorCall = {}): Promise<Uint8Array> {
    const pending = this.#driver.calls.begin<Uint8Array>(call);
    this.#peerCalls.send(member, 'service', request, pending);
    return pending.promise;
  }

  /** Sets the one handler that responds to `callPeer` on this member. */
  setPeerHandler(handler: PeerHandler): void {
    this.#peerCalls.setHandler('service', handler);
  }

  /**
   * Publishes this member's name and client URLs through the log. Resolves once this member has applied that entry,
   * and therefore all earlier ones. It retries for as long as there is no quorum.
   */
  async publish(clientUrls: readonly string[], signal?: AbortSignal): Promise<void> {
    const { id, calls, proposals, rateLimitedLogger } = this.#driver;
    const attributes = Buffer.from(toJson({ id, name: this.#options.name, clientUrls }));
    for (;;) {
      try {
        const pending = calls.begin<Result>({ signal });
        proposals.add('attributes', attributes, pending);
        await pending.promise;
        return;
      } catch (error) {
        if (!(error instanceof ReplicationError && error.code.startsWith('timeout'))) throw error;
        rateLimitedLogger.warn('failed to publish local member to cluster through raft', { error });
      }
    }
  }

  /** Takes a snapshot now, and truncates the log. */
  saveSnapshot(): Promise<void> {
    return this.#driver.snapshots.save();
  }

  /**
   * Transfers leadership to the most up-to-date connected voter, if this member is the leader. Resolves when the
   * transfer is complete, or after an election timeout.
   */
  async handOver(): Promise<void> {
    const driver = this.#driver;
    if (!driver.isRunning || driver.leader.id !== driver.id) return;
    const transferee = chooseTransferee(driver);
    if (transferee === undefined) return;
    const deadline = this.#deps.clock.monotonic() + this.#options.electionMs;
    // If the transfer fails, the others hold an election.
    await this.transferLeadership(transferee, { deadline }).catch(() => undefined);
  }

  /** Transfers leadership, then stops. Idempotent. */
  async close(): Promise<void> {
    await this.handOver();
    await this.#stop('closed', { isClean: true });
  }

  /** Stops without transferring leadership. To the other members it looks like a crash. */
  async abandon(): Promise<void> {
    await this.#stop('closed');
  }

  /** Calls `close`. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.close();
  }

  /** @deprecated Use `stats`. */
  get tallies(): Readonly<NodeStats> {
    return this.stats;
  }

  /** @deprecated Use `maxCallMs`. */
  get longestCallMs(): number {
    return this.maxCallMs;
  }

  /** @deprecated Use `callPeer`. */
  ask(member: bigint, request: Uint8Array, call?: ReplicatorCall): Promise<Uint8Array> {
    return this.callPeer(member, request, call);
  }

  /** @deprecated Use `setPeerHandler`. */
  answer(handler: PeerHandler): void {
    this.setPeerHandler(handler);
  }

  /** @deprecated Has no effect, and need not be called. */
  attend(): Promise<void> | undefined {
    return undefined;
  }

  #assertCapacity(bytes: number): void {
    const { maxPendingBytes, maxProposalBytes } = this.#options;
    if (bytes > maxProposalBytes) {
      throw new ReplicationError('too-large', `the proposal has ${bytes} bytes, and the limit is ${maxProposalBytes}`);
    }
    const { committed, applied, applier, proposals } = this.#driver;
    const isBehind = committed - applied > maxUnappliedEntries && !applier.isPacing;
    if (isBehind || proposals.bytes > maxPendingBytes) {
      throw new ReplicationError('too-many-requests', 'too many proposals are waiting to be applied; retry later');
    }
  }

  #stop(reason: StopReason, { isClean = false } = {}): Promise<void> {
    this.#closing ??= this.#shutDown(isClean).then(() => this.#onStopped(reason));
    return this.#closing;
  }

  async #shutDown(isClean: boolean): Promise<void> {
    this.#ticker.stop();
    await this.#driver.stop({ isClean });
    try {
      await this.#opened.log.close();
      await this.#opened.release();
    } catch (error) {
      // Everything that was acknowledged is on disk, and the lock is released when the process exits.
      this.#deps.logger.warn('could not close the data directory', { reason: String(error) });
    }
  }
}
