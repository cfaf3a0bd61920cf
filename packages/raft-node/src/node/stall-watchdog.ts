import type { DiskStall, Member } from '@tikv-client/replication';
import type { ResolvedNodeOptions } from '../model/node-options.js';
import type { PeerCalls } from '../peers/peer-calls.js';
import type { OpenedMember } from '../replication/opened-member.js';
import type { RaftDriver } from '../replication/raft-driver.js';
import { PeerProgress } from './peer-progress.js';
import { chooseTransferee } from './transferee.js';

/** One user of a disk, and how long its oldest operation has been in progress. */
interface Wait {
  readonly reason: string;
  readonly oldest: () => object | undefined;
  operation?: object | undefined;
  ms: number;
}

/**
 * Detects a disk operation that does not complete, and whether a quorum advances meanwhile. A leader then transfers
 * leadership. Heartbeats do not wait for the disk, so its followers would never replace it.
 *
 * Time is counted in ticks, so a blocked event loop or a frozen process is not taken for a stall.
 */
export class StallWatchdog {
  readonly #driver: RaftDriver;
  readonly #options: ResolvedNodeOptions;
  readonly #peers: PeerProgress;
  readonly #wal: Wait;
  readonly #waits: readonly Wait[];
  readonly #stallMs: number;
  readonly #listeners = new Set<() => void>();
  #applied = 0n;
  /** How long this member has applied nothing although a quorum was ahead of it. */
  #behindMs = 0;
  /** The `#behindMs` from which a transfer may be repeated. */
  #nextTransferMs = 0;
  #stall: DiskStall | undefined;

  constructor(
    driver: RaftDriver,
    { io, stateMachine }: OpenedMember<unknown>,
    calls: PeerCalls,
    options: ResolvedNodeOptions,
  ) {
    this.#driver = driver;
    this.#options = options;
    this.#stallMs = 3_000 + 2 * options.electionMs;
    this.#wal = { reason: 'a WAL write is stalled', oldest: () => io.log.oldest, ms: 0 };
    this.#waits = [
      this.#wal,
      { reason: 'a snapshot file is stalled', oldest: () => io.snapshots.oldest, ms: 0 },
      { reason: 'the storage engine is stalled', oldest: () => stateMachine.oldestPendingIo, ms: 0 },
    ];
    this.#peers = new PeerProgress(driver, calls, () => ({ applied: driver.applied, waitedMs: this.#longest.ms }));
  }

  get stall(): DiskStall | undefined {
    return this.#stall;
  }

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Call it after the driver's tick. */
  tick(): void {
    const { applied, isRunning } = this.#driver;
    if (!isRunning) return;
    const { electionMs, heartbeatMs } = this.#options;
    for (const wait of this.#waits) this.#measure(wait);
    const { ms, reason } = this.#longest;
    if (ms === 0) this.#peers.forget();
    const quorum = ms === 0 ? undefined : this.#quorumAhead(ms);
    this.#behindMs = quorum !== undefined && applied === this.#applied ? this.#behindMs + heartbeatMs : 0;
    this.#applied = applied;
    if (this.#behindMs === 0) this.#nextTransferMs = 0;
    const isLeftBehind = this.#behindMs >= electionMs;
    this.#setStall(ms >= this.#stallMs ? { reason, isLeftBehind } : undefined);
    // An engine may pause for its own maintenance. The WAL has no such reason, so it gets less time.
    if (isLeftBehind && (this.#stall !== undefined || this.#wal.ms >= electionMs)) this.#handOver(quorum!);
  }

  get #longest(): Wait {
    return this.#waits.reduce((longest, wait) => (wait.ms > longest.ms ? wait : longest));
  }

  #measure(wait: Wait): void {
    const { electionMs, heartbeatMs } = this.#options;
    const operation = wait.oldest();
    wait.ms = operation !== undefined && operation === wait.operation ? wait.ms + heartbeatMs : 0;
    wait.operation = operation;
    if (wait.ms < electionMs || wait.ms >= electionMs + heartbeatMs) return;
    this.#driver.rateLimitedLogger.warn(`${wait.reason}; check the disk`, { 'waited-ms': electionMs });
  }

  /**
   * Returns the voters that have applied more than this member, if they are a quorum. A voter whose disk is about as
   * slow does not count, because moving to it would not help.
   */
  #quorumAhead(waitedMs: number): readonly Member[] | undefined {
    const { applied, id: self, members } = this.#driver;
    const maxWaitMs = Math.min(waitedMs / 2, this.#stallMs);
    const voters = members.filter(({ isLearner }) => !isLearner);
    const ahead = voters.filter(({ id }) => {
      const peer = id === self ? undefined : this.#peers.poll(id);
      return peer !== undefined && peer.applied > applied && peer.waitedMs < maxWaitMs;
    });
    return 2 * ahead.length > voters.length ? ahead : undefined;
  }

  #setStall(stall: DiskStall | undefined): void {
    if (stall?.reason === this.#stall?.reason && stall?.isLeftBehind === this.#stall?.isLeftBehind) return;
    this.#stall = stall;
    const logger = this.#driver.rateLimitedLogger;
    if (stall === undefined) logger.info('the disk is no longer stalled');
    else logger.warn('this member is stalled', { reason: stall.reason, 'left-behind': stall.isLeftBehind });
    for (const listener of this.#listeners) listener();
  }

  #handOver(candidates: readonly Member[]): void {
    const driver = this.#driver;
    const to = driver.leadership?.isTransferring === false ? chooseTransferee(driver, candidates) : undefined;
    // A transfer blocks writes for up to an election timeout, so one that fails is not repeated at once.
    if (to === undefined || this.#behindMs < this.#nextTransferMs) return;
    this.#nextTransferMs = this.#behindMs + 2 * this.#options.electionMs;
    driver.rateLimitedLogger.warn('transferring leadership because the disk is stalled', { to: to.toString(16) });
    driver.withRaft((raft) => raft.transferLeader(to));
  }
}
