import type { MemoryEngine } from '@tikv-client/engine';
import { MemoryBatch } from '@tikv-client/engine';
import type { WriteBatch } from '@tikv-client/engine';
import { kvrpcpb } from '@tikv-client/kvproto';
import type { errorpb, metapb } from '@tikv-client/kvproto';
import { campaign } from '../replication/election.js';
import type { LogEntry, LogPosition } from '../replication/replica-log.js';
import { Replica } from '../replication/replica.js';
import type { ReplicaHost } from '../replication/replica.js';
import { AppliedReads } from './applied-reads.js';
import { applyCommand } from './apply-command.js';
import { CommitAnnouncements } from './commit-announcements.js';
import { Deposal } from './deposal.js';
import { LeaderContact } from './leader-contact.js';
import { ParkedReads } from './parked-reads.js';
import { PeerGroup, peerOn } from './peer-group.js';
import type { PeerHost, PeerMessage } from './peer-host.js';
import type { PeerOptions } from './peer-options.js';
import { PendingProposals } from './pending-proposals.js';
import { checkProposal } from './check-proposal.js';
import { entryBytes } from './entry-bytes.js';
import type { CommandDone, RegionCommand, RegionState } from './region-command.js';
import { regionErrors } from './region-errors.js';
import type { RegionObserver } from './region-observer.js';
import { userSpanOf } from './region-range.js';
import type { KeySpan } from './region-range.js';
import { everythingIn, isWithin } from './merge-region.js';
import { SafeTs } from './safe-ts.js';
import type { NewRegionIds } from './split-region.js';

const { DiskFullOpt } = kvrpcpb;

/** The initial log position of every replica of a region that is created by a split or at bootstrap. */
const initialPosition: LogPosition = { index: 5, term: 5 };
const maxNeighbours = 10;
const everything: KeySpan = { startKey: new Uint8Array(), endKey: new Uint8Array() };

/** One replica of a region on one store: its data, its log, and the requests that wait for it. */
export class RegionPeer implements ReplicaHost<RegionCommand, RegionState> {
  readonly replica: Replica<RegionCommand, RegionState>;
  readonly appliedReads = new AppliedReads();
  readonly safeTs = new SafeTs();
  readonly deposal = new Deposal();
  /** Set while this peer has change feed (CDC) subscribers. */
  observer: RegionObserver | undefined;
  #region: metapb.Region;
  #userSpan: KeySpan | undefined;
  #peer: metapb.Peer;
  #data: MemoryEngine;
  #initialized: boolean;
  readonly #host: PeerHost<RegionPeer>;
  readonly #options: PeerOptions;
  readonly #group: PeerGroup<RegionPeer>;
  readonly #proposals = new PendingProposals();
  readonly #parked: ParkedReads;
  readonly #contact: LeaderContact;
  readonly #announcements: CommitAnnouncements;
  #transfer: { readonly to: bigint; readonly until: number } | undefined;
  #hasLed = false;
  /** Set while the region is being merged into a neighbour. It then serves no reads or writes. */
  #frozen = false;
  #freezing = false;

  /**
   * With `initialized` false and empty data, the peer knows only the region's other peers, until a snapshot or a split
   * gives it a key range and data.
   */
  constructor(state: RegionState, initialized: boolean, host: PeerHost<RegionPeer>, options: PeerOptions) {
    this.#region = state.region;
    this.#userSpan = userSpanOf(state.region);
    this.#data = state.data;
    this.#initialized = initialized;
    this.#host = host;
    this.#options = options;
    this.#group = new PeerGroup<RegionPeer>(this, (storeId) => host.peerOn(storeId, this.#region));
    this.#parked = new ParkedReads(options.maxParkedReads);
    this.#peer = peerOn(state.region, this.#host.storeId);
    this.#contact = new LeaderContact(options.electionTimeoutMs, () => host.random(), host.now());
    this.#announcements = new CommitAnnouncements(host.now());
    this.replica = new Replica<RegionCommand, RegionState>(
      {
        id: host.storeId,
        peers: state.region.peers.map((peer) => peer.storeId),
        base: initialized ? initialPosition : { index: 0, term: 0 },
      },
      this,
      options.replica,
    );
  }

  get region(): metapb.Region {
    return this.#region;
  }

  get peer(): metapb.Peer {
    return this.#peer;
  }

  get initialized(): boolean {
    return this.#initialized;
  }

  /** The applied data. It is guaranteed current only in the event-loop iteration in which `read` calls back. */
  get data(): MemoryEngine {
    return this.#data;
  }

  /** The key range that reads may access, which is the region's unless a seeded bug widens it. */
  get readable(): KeySpan {
    return this.#options.seededBugs.staleRegionReads === true ? everything : this.#region;
  }

  /** `readable` in transactional user keys. Undefined if a boundary is not a memcomparable key. */
  get userSpan(): KeySpan | undefined {
    return this.#options.seededBugs.staleRegionReads === true ? everything : this.#userSpan;
  }

  get storeId(): bigint {
    return this.#host.storeId;
  }

  /** Whether a leader transfer, or a freeze for a merge, is in progress. */
  get isTransferring(): boolean {
    return this.#transfer !== undefined || this.#freezing;
  }

  /** Whether the region is frozen for a merge. */
  get isFrozen(): boolean {
    return this.#frozen;
  }

  get pendingProposals(): number {
    return this.#proposals.size;
  }

  /** The leader's peer as this replica knows it. */
  get leaderPeer(): metapb.Peer | undefined {
    return this.#region.peers.find((peer) => peer.storeId === this.replica.leader);
  }

  /** Whether a request that needs the leader must be rejected with `not_leader`. */
  get refusesAsLeader(): boolean {
    return !this.replica.isLeader && !(this.#hasLed && this.#options.seededBugs.oldLeaderAnswers === true);
  }

  /**
   * Calls `run` once this replica is the confirmed leader and has applied all acknowledged writes. Calls `refuse` if it
   * loses leadership first. Calls neither while it lacks a quorum.
   */
  read(run: () => void, refuse: (error: errorpb.Error) => void): void {
    if (this.#frozen) {
      refuse(regionErrors.proposalInMergingMode(this.#region.id));
      return;
    }
    if (this.#mayRead()) {
      run();
      return;
    }
    if (this.refusesAsLeader) refuse(this.#notLeader());
    else this.#parked.add({ run, refuse });
  }

  /** The log index that replica reads must wait for. Undefined while this replica's leadership is unconfirmed. */
  readIndex(): number | undefined {
    if (this.#frozen) return undefined;
    return this.replica.servesReads && this.#group.isConfirmed ? this.replica.commitIndex : undefined;
  }

  /**
   * Proposes a write. Calls `done` once it is applied here, which needs a quorum, or `lost` if this replica cannot
   * learn the outcome. `diskFullOpt` sets the disk usage at which the write is still allowed, and undefined skips that
   * check.
   *
   * @param withheld Called if the write is applied but the `Deposal` fault withholds `done`, to fail it later.
   */
  write(
    batch: WriteBatch,
    diskFullOpt: kvrpcpb.DiskFullOpt | undefined,
    done: CommandDone,
    lost?: () => void,
    withheld?: () => void,
  ): void {
    const command: RegionCommand = { kind: 'write', version: this.#version, write: new MemoryBatch(batch) };
    if (this.#checkDiskSpace(diskFullOpt, done))
      this.#propose(command, entryBytes(batch, this.region, this.peer), this.deposal.intercept(done, withheld), lost);
  }

  /** Splits at ascending keys inside the region (see `boundariesOfSplit`). `newIds` has one set of ids per key. */
  split(keys: readonly Uint8Array[], newIds: readonly NewRegionIds[], done: CommandDone): void {
    if (!this.#checkDiskSpace(DiskFullOpt.AllowedOnAlmostFull, done)) return;
    this.#propose({ kind: 'split', version: this.#version, keys, newIds }, 256, done);
  }

  /** Writes the leader's in-memory locks to the log and freezes the region. Does nothing if it is already frozen. */
  freeze(done: CommandDone): void {
    if (!this.replica.isLeader) return done(this.#notLeader());
    if (this.#frozen) return done(undefined);
    if (!this.#checkDiskSpace(DiskFullOpt.AllowedOnAlmostFull, done)) return;
    this.#host.beforeTransfer(this);
    this.#freezing = true;
    const finish: CommandDone = (refused) => {
      this.#freezing = false;
      done(refused);
    };
    this.#propose({ kind: 'freeze', version: this.#version }, 64, finish, () => finish(regionErrors.staleCommand()));
  }

  /** Unfreezes the region after an abandoned merge. */
  thaw(done: CommandDone): void {
    this.#propose({ kind: 'thaw', version: this.#version }, 64, done);
  }

  /** Absorbs an adjacent region that has been frozen for the merge. */
  merge(source: RegionPeer, done: CommandDone): void {
    const write = everythingIn(source.data);
    // The entry's size excludes the source's data, which real replicas already have locally.
    this.#propose({ kind: 'merge', version: this.#version, source: source.region, write }, 256, done);
  }

  /** The error for a request with epoch `sent`, or undefined if the versions match. */
  checkEpoch(sent: metapb.RegionEpoch | undefined): errorpb.Error | undefined {
    if (sent === undefined) return regionErrors.missingEpoch();
    if (sent.version === this.#version) return undefined;
    if (sent.version < this.#version && this.#options.seededBugs.staleRegionReads === true) return undefined;
    return this.#epochNotMatch(sent);
  }

  /**
   * Starts a leader transfer, which completes once the target has caught up. Writes are rejected meanwhile. Returns
   * false if the transfer cannot start.
   */
  transferTo(storeId: bigint): boolean {
    if (!this.replica.isLeader) return false;
    if (storeId === this.storeId) return true;
    if (!this.#host.disks.mayLeadAfter(this.storeId, storeId)) return false;
    const target = this.replica.peers.includes(storeId) ? this.#group.reach(storeId) : undefined;
    if (target === undefined) return false;
    if (this.#transfer === undefined) this.#host.beforeTransfer(this);
    this.#transfer = { to: storeId, until: this.#host.now() + this.#options.electionTimeoutMs };
    this.replica.beat();
    this.#continueTransfer();
    return true;
  }

  /** Tries to become leader now. With `force`, as in a leader transfer, voters that see a live leader vote too. */
  campaign(force: boolean): boolean {
    if (!this.#initialized || this.replica.isLeader) return false;
    const now = this.#host.now();
    const voters = this.#group.others().filter((other) => force || !other.#seesOtherLeader(this, now));
    return campaign(
      this.replica,
      voters.map(({ replica }) => replica),
    );
  }

  /**
   * Periodic work: sends heartbeats, detects a lost quorum or leader, and retries the reads that wait for leadership to
   * be confirmed.
   */
  tick(): void {
    const now = this.#host.now();
    if (this.deposal.isDue) {
      if (this.replica.isLeader) this.replica.forgetRole();
      this.deposal.finish();
    }
    if (this.replica.isLeader) {
      this.replica.beat(this.#announcements.due(now, this.replica.commitIndex, this.safeTs.value));
      if (this.#group.hasMajority) this.#contact.seen();
      else this.#contact.missed(now);
      if (this.#contact.silence(now) > this.#options.electionTimeoutMs) this.replica.forgetRole();
      if (this.#transfer !== undefined) this.#continueTransfer();
      this.#retryParked();
      return;
    }
    if (this.#group.hasLeader) this.#contact.seen();
    else this.#contact.missed(now);
    if (this.#contact.isOverdue(now)) {
      this.#contact.restart(now);
      this.campaign(false);
    }
  }

  /** Called when the store stops. Pending requests get no response and the role is lost. The log and data persist. */
  stop(): void {
    this.observer?.interrupted(regionErrors.regionNotFound(this.#region.id));
    this.#proposals.abandon();
    this.deposal.abandon();
    this.#parked.take();
    this.appliedReads.clear();
    this.safeTs.clear();
    this.#transfer = undefined;
    this.#freezing = false;
    this.#hasLed = false;
    this.replica.forgetRole();
  }

  /** Called when a merge removes the peer from a running store. Pending requests fail, which releases their latches. */
  destroy(): void {
    const error = regionErrors.regionNotFound(this.#region.id);
    this.#proposals.fail(error);
    this.deposal.finish();
    for (const read of this.#parked.take()) read.refuse(error);
    this.stop();
  }

  /** Called when the store restarts. */
  resume(): void {
    this.#contact.restart(this.#host.now());
  }

  receive(from: bigint, message: PeerMessage): void {
    this.replica.receive(from, message);
  }

  /** Initializes an empty peer with the state that a split produced. */
  initialize(state: RegionState): void {
    if (this.#initialized) return;
    this.#adopt(state);
    this.replica.initialize(initialPosition);
  }

  apply(entry: LogEntry<RegionCommand>): void {
    const refused = entry.data === undefined ? undefined : this.#applyCommand(entry.data, entry.index);
    if (refused !== undefined) this.observer?.interrupted(refused);
    this.#proposals.applied(entry.index, entry.term, refused);
    this.#reached(entry.index);
    if (entry.data?.kind !== 'write') this.#announcements.expedite(entry.index);
    if (entry.data === undefined) this.#retryParked();
  }

  snapshot(): RegionState {
    return { region: this.#region, data: this.#data.clone(), frozen: this.#frozen };
  }

  restore(state: RegionState, at: LogPosition): void {
    const hasMore = this.#initialized && !isWithin(state.region, this.#region);
    this.#adopt(state);
    if (hasMore) this.safeTs.restart(at.index);
    this.#host.absorbed(this);
    this.#proposals.abandonUpTo(at.index);
    this.#host.changed(this);
    this.#reached(at.index);
  }

  send(to: bigint, message: PeerMessage): void {
    this.#host.send(to, this, message);
  }

  roleChanged(): void {
    this.#contact.seen();
    if (this.replica.leader === undefined) this.#contact.missed(this.#host.now());
    if (this.replica.isLeader) this.#hasLed = true;
    else {
      const next = this.leaderPeer ?? this.#region.peers.find(({ storeId }) => storeId === this.#transfer?.to);
      this.observer?.interrupted(regionErrors.notLeader(this.#region.id, next));
      this.#transfer = undefined;
    }
    if (this.refusesAsLeader) for (const read of this.#parked.take()) read.refuse(this.#notLeader());
    this.#host.roleChanged(this);
    this.#host.changed(this);
  }

  get #version(): bigint {
    return this.#region.regionEpoch?.version ?? 0n;
  }

  #reached(index: number): void {
    this.safeTs.applied(index);
    this.appliedReads.applied(index);
  }

  /** Rejects the command if disks are too full, and tries to transfer leadership to a store with free space. */
  #checkDiskSpace(diskFullOpt: kvrpcpb.DiskFullOpt | undefined, done: CommandDone): boolean {
    if (diskFullOpt === undefined || !this.replica.isLeader) return true;
    const full = this.#host.disks.refuse(this.replica, diskFullOpt);
    if (full === undefined) return true;
    full.roomier.some((id) => this.transferTo(id));
    done(regionErrors.diskFull(full.storeIds, full.reason));
    return false;
  }

  #propose(command: RegionCommand, bytes: number, done: CommandDone, lost?: () => void): void {
    const { replica } = this;
    const facts = {
      regionId: this.#region.id,
      replica,
      isFrozen: this.#frozen,
      isLeaving: this.#transfer !== undefined,
    };
    const refused = replica.isLeader ? checkProposal(facts, command.kind, bytes, this.#options) : this.#notLeader();
    if (refused !== undefined) {
      done(refused);
      return;
    }
    this.#proposals.add(replica.log.last.index + 1, replica.term, done, lost);
    replica.propose(command, bytes);
  }

  #applyCommand(command: RegionCommand, index: number): errorpb.Error | undefined {
    if (command.version !== this.#version) return this.#epochNotMatch(undefined);
    const { observer } = this;
    const beforeWrite = observer && ((batch: WriteBatch): void => observer.applying(batch, index));
    const applied = applyCommand(this.#region, this.#data, command, this.#options.seededBugs, beforeWrite);
    if (applied.refused !== undefined) return applied.refused;
    if (applied.state === undefined) {
      if (this.replica.isLeader) this.#host.wrote(this);
      return undefined;
    }
    this.#adopt(applied.state);
    const parts = applied.born === undefined ? [] : [...applied.born, applied.state];
    observer?.interrupted(regionErrors.rangeChanged(parts.map(({ region }) => region)));
    if (command.kind === 'merge') {
      this.safeTs.restart(index);
      this.#host.absorbed(this);
    } else if (command.kind === 'split') this.#host.born(this, applied.born ?? []);
    else this.#retryParked();
    this.#host.changed(this);
    return undefined;
  }

  #adopt(state: RegionState): void {
    this.#region = state.region;
    this.#userSpan = userSpanOf(state.region);
    this.#peer = peerOn(state.region, this.#host.storeId);
    this.#data = state.data;
    this.#frozen = state.frozen === true;
    this.#initialized = true;
  }

  #mayRead(): boolean {
    const { replica } = this;
    if (replica.servesReads && this.#group.isConfirmed) return true;
    return !replica.isLeader && !this.refusesAsLeader;
  }

  #retryParked(): void {
    if (this.#parked.isEmpty || !this.#mayRead()) return;
    for (const read of this.#parked.take()) this.read(read.run, read.refuse);
  }

  #continueTransfer(): void {
    const transfer = this.#transfer;
    if (transfer === undefined) return;
    if (this.replica.isCaughtUp(transfer.to)) {
      this.#group.reach(transfer.to)?.campaign(true);
    }
    if (this.#host.now() >= transfer.until) this.#transfer = undefined;
  }

  #seesOtherLeader(candidate: RegionPeer, now: number): boolean {
    const { leader } = this.replica;
    if (leader === undefined || leader === candidate.storeId) return false;
    if (this.replica.isLeader) return this.replica.term >= candidate.replica.term;
    return this.#group.hasLeader || this.#contact.silence(now) < this.#options.electionTimeoutMs;
  }

  #notLeader(): errorpb.Error {
    return regionErrors.notLeader(this.#region.id, this.replica.isLeader ? undefined : this.leaderPeer);
  }

  #epochNotMatch(sent: metapb.RegionEpoch | undefined): errorpb.Error {
    const behind = sent === undefined ? 1 : Number(this.#version - sent.version);
    const neighbours = behind > 0 ? this.#host.leftNeighbours(this.#region, Math.min(behind, maxNeighbours)) : [];
    return regionErrors.epochNotMatch(this.#region.id, sent, this.#region.regionEpoch, [this.#region, ...neighbours]);
  }
}
