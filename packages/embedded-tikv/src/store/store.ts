import { createMemoryEngine, WriteBatch } from '@tikv-client/engine';
import type { errorpb, kvrpcpb, metapb } from '@tikv-client/kvproto';
import type { Clock, Random } from '@tikv-client/runtime';
import type { LinkedStore, StoreLinks } from './store-links.js';
import type { StorageMode } from './storage-mode.js';
import { columnFamilies, tombstoneFamily } from '../region/region-command.js';
import type { CommandDone, RegionState } from '../region/region-command.js';
import { regionErrors } from '../region/region-errors.js';
import { RegionPeer } from '../region/region-peer.js';
import type { PeerHost, PeerMessage } from '../region/peer-host.js';
import type { PeerOptions } from '../region/peer-options.js';
import { isWithin, versionOf } from '../region/merge-region.js';
import { overlaps } from '../region/region-range.js';
import type { KeySpan } from '../region/region-range.js';
import { boundariesOfSplit } from '../region/split-region.js';
import type { StoreDisks } from '../region/store-disks.js';
import type { DeadlockDetector } from './txn/deadlock/deadlock-detector.js';
import { FlushedFiles } from './flushed-files.js';
import { VersionGc } from './gc/version-gc.js';
import { TxnState } from './txn/txn-state.js';
import type { TxnOptions } from './txn/txn-state.js';
import { RoundRobin } from './round-robin.js';
import { KeyLatches } from './key-latches.js';
import { ReplicaReads } from './replica-reads.js';
import type { ReadGuard, ReadIndex, ReplicaReadHost } from './replica-reads.js';
import { needsEarlyAdvance, SafeTsAdvancer } from './safe-ts-advancer.js';
import type { SafeTsHost } from './safe-ts-advancer.js';
import { SizeSplits } from './size-splits.js';
import type { Release } from '../version/release.js';
import { StoreViolations } from './violations.js';
import type { ViolationLog } from './violations.js';

export interface StoreOptions {
  readonly id: bigint;
  readonly clusterId: bigint;
  readonly mode: StorageMode;
  readonly release: Release;
  /** A region with more keys than this splits in half. Undefined disables such splits. */
  readonly splitKeys: number | undefined;
  /** The store's labels, as reported to PD. */
  readonly labels: Readonly<Record<string, string>>;
  /** How often the safe timestamps of regions led here advance, in ms. */
  readonly safeTsIntervalMs: number;
  readonly cdc: { readonly resolvedTsIntervalMs: number; readonly memoryQuotaBytes: number };
  readonly peers: PeerOptions;
  readonly txn: TxnOptions;
}

export interface StoreDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly links: StoreLinks;
  readonly allocId: () => bigint;
  /** Called when a peer here gains or loses leadership, or its region changes. */
  readonly onChanged: (peer: RegionPeer) => void;
  /** A timestamp from PD, or undefined while the store cannot get one. */
  readonly timestamp: () => bigint | undefined;
  /**
   * The highest timestamp that PD has issued. It is available even while PD is unreachable, because it is used only to
   * detect requests with a timestamp that PD has not issued.
   */
  readonly highestIssuedTs: () => bigint;
  readonly violations: ViolationLog;
  /** Called when the store's safe timestamp may have changed. */
  readonly onSafeTs: (safeTs: bigint) => void;
  /** The cluster's GC safe point; undefined while the store cannot reach PD. */
  readonly gcSafePoint: () => bigint | undefined;
  /** The cluster's deadlock detector, or undefined while it is unreachable. */
  readonly detector: () => DeadlockDetector | undefined;
}

/**
 * Maximum number of peers that are ticked per store tick. With 4,000 regions, each peer is ticked every 32 ticks, or
 * two thirds of a second. Detecting a lost leader takes two such rounds.
 */
const peersPerTick = 128;

/**
 * One store: its peers, and the state that their requests share. A restart keeps this object and replaces only its gRPC
 * and HTTP servers.
 */
export class Store implements PeerHost<RegionPeer>, LinkedStore, ReplicaReadHost, SafeTsHost {
  readonly storeId: bigint;
  readonly options: StoreOptions;
  readonly clock: Clock;
  readonly replicaReads: ReplicaReads;
  readonly gc: VersionGc;
  readonly files = new FlushedFiles();
  readonly violations: StoreViolations;
  /** See `EmbeddedCluster.setStoreLoad`. */
  transportLoad = 0n;
  /** See `EmbeddedCluster.setStoreBusy`. */
  isBusy = false;
  readonly #safeTs: SafeTsAdvancer;
  readonly #deps: StoreDeps;
  readonly #peers = new Map<bigint, RegionPeer>();
  readonly #due = new RoundRobin(this.#peers, peersPerTick);
  /** Regions that were merged into a neighbour, whose peers must not be recreated here. */
  readonly #absorbed = new Set<bigint>();
  #latches: KeyLatches;
  #txn: TxnState;
  #running = false;
  #startedAtSeconds = 0;
  #feedbackSequence = 0n;
  #hasNewSafeTs = false;
  readonly #sizeSplits: SizeSplits;

  constructor(options: StoreOptions, deps: StoreDeps) {
    this.options = options;
    this.storeId = options.id;
    this.clock = deps.clock;
    this.#deps = deps;
    const { maxParkedReads, electionTimeoutMs } = options.peers;
    this.replicaReads = new ReplicaReads(this, { maxWaiting: maxParkedReads, patienceMs: 2 * electionTimeoutMs });
    this.#safeTs = new SafeTsAdvancer(this, options.safeTsIntervalMs);
    this.gc = new VersionGc({ clock: deps.clock, peers: () => this.peers, fetchSafePoint: deps.gcSafePoint });
    this.violations = new StoreViolations(options.id, deps.violations, deps.highestIssuedTs);
    this.#sizeSplits = new SizeSplits(options.splitKeys, deps.clock, (regionId, boundaryIn) => {
      this.#splitIfLed(regionId, boundaryIn);
    });
    this.#latches = this.#newLatches();
    this.#txn = this.#newTxn();
  }

  get id(): bigint {
    return this.storeId;
  }

  get running(): boolean {
    return this.#running;
  }

  get latches(): KeyLatches {
    return this.#latches;
  }

  /** The store's in-memory transaction state. It is replaced when the store stops. */
  get txn(): TxnState {
    return this.#txn;
  }

  /** A timestamp from PD, or undefined while the store cannot get one. */
  timestamp(): bigint | undefined {
    return this.#deps.timestamp();
  }

  get peers(): Iterable<RegionPeer> {
    return this.#peers.values();
  }

  get disks(): StoreDisks {
    return this.#deps.links.disks;
  }

  get startedAtSeconds(): number {
    return this.#startedAtSeconds;
  }

  /** The delay that a fault adds to requests, in ms. */
  get slowMs(): number {
    return this.#deps.links.slowMs(this.storeId);
  }

  /** The next health feedback. The slow score ranges from 1 (healthy) to 100. */
  healthFeedback(): kvrpcpb.HealthFeedback {
    this.#feedbackSequence += 1n;
    const slowScore = Math.min(100, 1 + Math.floor(this.slowMs / 10));
    return { storeId: this.storeId, feedbackSeqNo: this.#feedbackSequence, slowScore };
  }

  nowSeconds(): number {
    return Math.floor(this.clock.now() / 1000);
  }

  peer(regionId: bigint): RegionPeer | undefined {
    return this.#peers.get(regionId);
  }

  /** Adds a replica of one of the cluster's initial regions. */
  addPeer(region: metapb.Region): RegionPeer {
    return this.#addPeer({ region, data: emptyData() }, true);
  }

  start(): void {
    this.#running = true;
    this.#startedAtSeconds = this.nowSeconds();
    this.gc.pollSoon();
    for (const peer of this.#peers.values()) peer.resume();
  }

  /** Stops the store and drops its volatile state: roles, pending requests, latches, `max_ts` and in-memory locks. */
  stop(): void {
    this.#running = false;
    for (const peer of this.#peers.values()) peer.stop();
    this.#latches = this.#newLatches();
    this.#txn.close();
    this.#txn = this.#newTxn();
    this.replicaReads.clear();
    this.#safeTs.clear();
    this.#sizeSplits.clear();
  }

  tick(): void {
    if (!this.#running) return;
    for (const peer of this.#due.next()) {
      peer.tick();
      if (peer.replica.isLeader) this.#txn.syncMaxTs(peer);
    }
    this.replicaReads.tick();
    this.#safeTs.tick(this.now());
    if (this.#hasNewSafeTs) {
      this.#hasNewSafeTs = false;
      this.#deps.onSafeTs(this.safeTs());
    }
    this.gc.tick();
  }

  /** The smallest non-zero safe timestamp of the regions here, or of those that overlap `range`. 0 if there is none. */
  safeTs(range?: KeySpan): bigint {
    let smallest = 0n;
    for (const peer of this.#peers.values()) {
      const { value } = peer.safeTs;
      if (value === 0n || (smallest > 0n && value >= smallest)) continue;
      if (peer.initialized && (range === undefined || overlaps(peer.region, range))) smallest = value;
    }
    return smallest;
  }

  /**
   * Finds a request's peer, or returns its region error. Runs TiKV's checks up to the epoch check, in TiKV's order:
   * reads check the store id first, and raw writes the region. With `anyReplica`, the peer need not be the leader.
   */
  locate(
    context: kvrpcpb.Context | undefined,
    order: 'storeFirst' | 'regionFirst',
    anyReplica = false,
  ): RegionPeer | errorpb.Error {
    const regionId = context?.regionId ?? 0n;
    const requestStore = context?.peer?.storeId ?? 0n;
    const peer = this.#peers.get(regionId);
    if (order === 'regionFirst' && peer === undefined) return regionErrors.regionNotFound(regionId);
    if (requestStore !== this.storeId) return regionErrors.storeNotMatch(requestStore, this.storeId);
    if (peer === undefined) return regionErrors.regionMissing(regionId);
    const requestPeer = context?.peer?.id ?? 0n;
    if (requestPeer !== peer.peer.id) {
      const mismatch = regionErrors.mismatchPeerId(requestPeer, peer.peer.id);
      return this.options.release.hasMismatchPeerId ? mismatch : regionErrors.message(mismatch.message);
    }
    if (!anyReplica && peer.refusesAsLeader) return regionErrors.notLeader(regionId, peer.leaderPeer);
    if (!peer.initialized) return regionErrors.regionNotInitialized(regionId);
    const term = context?.term ?? 0n;
    if (term !== 0n && BigInt(peer.replica.term) > term + 1n) return regionErrors.staleCommand();
    const epochError = peer.checkEpoch(context?.regionEpoch);
    if (epochError !== undefined) this.#sizeSplits.refused(peer);
    return epochError ?? peer;
  }

  /** Splits the region of a peer at keys in any order. */
  split(peer: RegionPeer, keys: readonly Uint8Array[], done: CommandDone): void {
    const boundaries = boundariesOfSplit(peer.region, keys);
    if ('refused' in boundaries) {
      done(boundaries.refused);
      return;
    }
    const newIds = boundaries.map(() => ({
      regionId: this.#deps.allocId(),
      peerIds: peer.region.peers.map(() => this.#deps.allocId()),
    }));
    peer.split(boundaries, newIds, done);
  }

  // Called by other stores and by this store's peers.

  ensurePeer(region: metapb.Region): RegionPeer | undefined {
    const known = this.#peers.get(region.id);
    if (known !== undefined || this.#absorbed.has(region.id)) return known;
    const group = { ...region, startKey: new Uint8Array(), endKey: new Uint8Array() };
    return this.#addPeer({ region: group, data: emptyData() }, false);
  }

  readIndex(regionId: bigint, from: bigint, guard: ReadGuard | undefined): ReadIndex | undefined {
    const peer = this.#peers.get(regionId);
    const index = peer?.readIndex();
    if (peer === undefined || index === undefined) return undefined;
    const locked = guard?.(this.#txn);
    if (locked !== undefined) return { locked };
    // Send the commit index now, or the follower would learn it only with the next write or heartbeat.
    peer.replica.tellCommit(from);
    return { index };
  }

  learnSafeTs(regionId: bigint, ts: bigint, index: number): void {
    const peer = this.#peers.get(regionId);
    if (peer === undefined) return;
    peer.safeTs.learn(ts, index, peer.replica.appliedIndex);
    this.#hasNewSafeTs = true;
  }

  wantSafeTs(regionId: bigint): void {
    this.#safeTs.want(regionId);
  }

  askReadIndex(leader: bigint, peer: RegionPeer, guard: ReadGuard | undefined): ReadIndex | undefined {
    return this.#reach(leader)?.readIndex(peer.region.id, this.storeId, guard);
  }

  claimSafeTs(peer: RegionPeer, ts: bigint, index: number): void {
    for (const { storeId } of peer.region.peers) this.#reach(storeId)?.learnSafeTs(peer.region.id, ts, index);
  }

  /**
   * Called when a stale read is rejected. If the read's timestamp was far ahead of the safe timestamp, requests an
   * early advance from the leader.
   */
  refusedStale(peer: RegionPeer, version: bigint): void {
    const { leader } = peer.replica;
    if (leader !== undefined && needsEarlyAdvance(version, peer.safeTs.value))
      this.#reach(leader)?.wantSafeTs(peer.region.id);
  }

  now(): number {
    return this.clock.monotonic();
  }

  random(): number {
    return this.#deps.random.next();
  }

  peerOn(storeId: bigint, region: metapb.Region): RegionPeer | undefined {
    return this.#deps.links.reach(this.storeId, storeId)?.ensurePeer(region);
  }

  send(to: bigint, from: RegionPeer, message: PeerMessage): void {
    this.#deps.links.send(to, from, message);
  }

  changed(peer: RegionPeer): void {
    this.#deps.onChanged(peer);
  }

  roleChanged(peer: RegionPeer): void {
    this.#txn.roleChanged(peer);
    if (peer.replica.isLeader) this.#sizeSplits.check(peer);
  }

  beforeTransfer(peer: RegionPeer): void {
    const batch = new WriteBatch();
    const { memoryLocks } = this.#txn;
    memoryLocks.writeAll(peer, batch);
    if (batch.isEmpty) return;
    const written = memoryLocks.leaving(peer, batch);
    peer.write(
      batch,
      undefined,
      (refused) => written?.(refused === undefined),
      () => written?.(false),
    );
  }

  born(parent: RegionPeer, children: readonly RegionState[]): void {
    const leads = parent.replica.isLeader;
    if (leads) this.#txn.memoryLocks.split(parent, children);
    // Followers create the children when they learn that the split is committed. Send that before the children
    // campaign.
    if (leads) parent.replica.beat();
    for (const state of children) {
      // A store that was down applies the split late, possibly after the child has been merged into another region.
      if (this.#absorbed.has(state.region.id)) continue;
      const known = this.#peers.get(state.region.id);
      if (known === undefined) this.#addPeer(state, true);
      else known.initialize(state);
      if (leads) this.#peers.get(state.region.id)?.campaign(true);
    }
  }

  absorbed(peer: RegionPeer): void {
    const version = versionOf(peer.region);
    let found = false;
    for (const other of this.#peers.values()) {
      const isPart = other !== peer && other.initialized && versionOf(other.region) < version;
      if (!isPart || !isWithin(other.region, peer.region)) continue;
      found = true;
      this.retire(other.region.id);
    }
    if (found) this.#txn.absorbed(peer);
  }

  /** Removes the peer of a region whose merge has committed, even if this store has not applied the merge. */
  retire(regionId: bigint): void {
    const peer = this.#peers.get(regionId);
    this.#absorbed.add(regionId);
    if (peer === undefined) return;
    this.#peers.delete(regionId);
    peer.destroy();
    this.#txn.roleChanged(peer);
  }

  wrote(peer: RegionPeer): void {
    this.#sizeSplits.check(peer);
  }

  leftNeighbours(region: metapb.Region, limit: number): readonly metapb.Region[] {
    const found: metapb.Region[] = [];
    let { startKey } = region;
    while (found.length < limit && startKey.length > 0) {
      const left = this.#endingAt(startKey);
      if (left === undefined) break;
      found.push(left);
      ({ startKey } = left);
    }
    return found;
  }

  #reach(storeId: bigint): LinkedStore | undefined {
    return storeId === this.storeId ? this : this.#deps.links.reach(this.storeId, storeId);
  }

  #endingAt(key: Uint8Array): metapb.Region | undefined {
    for (const peer of this.#peers.values()) {
      if (peer.initialized && Buffer.compare(peer.region.endKey, key) === 0) return peer.region;
    }
    return undefined;
  }

  #splitIfLed(regionId: bigint, boundaryIn: (peer: RegionPeer) => Uint8Array | undefined): void {
    const peer = this.#peers.get(regionId);
    if (peer === undefined || !this.#running || !peer.replica.isLeader) return;
    const boundary = boundaryIn(peer);
    if (boundary === undefined) return;
    // Check whether the region is still too large. The new region's size is checked when it elects a leader.
    this.split(peer, [boundary], () => {
      if (peer.replica.isLeader) this.#sizeSplits.check(peer);
    });
  }

  #newLatches(): KeyLatches {
    return new KeyLatches(this.options.txn.seededBugs.latchesIgnored === true);
  }

  #newTxn(): TxnState {
    const { timestamp, detector } = this.#deps;
    return new TxnState(this.options.txn, { clock: this.clock, timestamp, detector });
  }

  #addPeer(state: RegionState, initialized: boolean): RegionPeer {
    const peer = new RegionPeer(state, initialized, this, this.options.peers);
    this.#peers.set(state.region.id, peer);
    return peer;
  }
}

function emptyData(): RegionState['data'] {
  return createMemoryEngine({ families: [...columnFamilies, tombstoneFamily] });
}
