import { createMessage } from '@tikv-client/raft';
import type { ConfState, Message, RawNode, Snapshot } from '@tikv-client/raft';
import type { Clock, Logger } from '@tikv-client/runtime';
import { StatusCode, StatusError } from '@tikv-client/transport';
import type { RaftNodeDeps, ResolvedNodeOptions } from '../model/node-options.js';
import type { NodeStats } from '../model/node-stats.js';
import { StorageError } from '../model/storage-error.js';
import type { Peers } from '../peers/peers.js';
import { sendSnapshot } from '../peers/snapshot-transfer.js';
import type { SnapshotHead } from '../snapshot/snapshot-head.js';
import { Snapshots } from '../snapshot/snapshots.js';
import type { OutgoingSnapshot } from '../snapshot/snapshots.js';
import type { Applier } from './applier.js';
import { entryOverheadBytes } from './entry-memory.js';
import type { OpenedMember } from './opened-member.js';
import type { Proposals } from './proposals.js';

/** The part of `RaftDriver` that this file uses. */
export interface SnapshotDriver {
  readonly applied: bigint;
  readonly confState: ConfState;
  readonly isRunning: boolean;
  readonly applier: Applier;
  readonly proposals: Proposals;
  readonly peers: Peers;
  readonly stats: NodeStats;
  readonly rateLimitedLogger: Logger;
  matchOf(member: bigint): bigint | undefined;
  withRaft(action: (raft: RawNode) => void): void;
  onSnapshotInstalled(metadata: Snapshot['metadata']): void;
  fail(reason: unknown): void;
}

/** The size of the in-memory log at which it is truncated, however few entries it has. */
export const maxLogBytes = 64 * 1024 * 1024;
/** With `extraSnapshots`, the interval between snapshots of a small state, and the longest wait for one at a stop. */
const extraIntervalMs = 60_000;
const maxStopMs = 2_000;
/** How long the log is retained for a member that installs a snapshot: ten minutes at the default heartbeat. */
const maxInstallTicks = 6_000;
/** For this many ticks, a member that rejected a snapshot because its state machine was busy is not offered another. */
const busyTicks = 10;

/**
 * Takes this member's snapshots, sends them to followers that need compacted entries, and installs the leader's
 * snapshots.
 */
export class SnapshotExchange {
  readonly #driver: SnapshotDriver;
  readonly #opened: OpenedMember<unknown>;
  readonly #snapshots: Snapshots;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #takesExtra: boolean;
  readonly #extraIntervalTicks: number;
  #ticks = 0;
  #isInstalling = false;
  /** The members that have received a snapshot and have not acknowledged its index yet. */
  readonly #installing = new Map<bigint, { readonly index: bigint; ticks: number }>();
  /**
   * The members that rejected a snapshot because they were busy, each with the ticks until the failure is reported to
   * Raft, which then retries.
   */
  readonly #busy = new Map<bigint, number>();

  constructor(
    driver: SnapshotDriver,
    opened: OpenedMember<unknown>,
    options: ResolvedNodeOptions,
    { clock, logger }: RaftNodeDeps,
  ) {
    const { identity, stateMachine, snapshots: store, storage, log, snapshotBytes } = opened;
    this.#driver = driver;
    this.#opened = opened;
    this.#clock = clock;
    this.#logger = logger;
    this.#takesExtra = options.extraSnapshots && stateMachine.persist === undefined;
    this.#extraIntervalTicks = Math.ceil(extraIntervalMs / options.heartbeatMs);
    this.#snapshots = new Snapshots(
      {
        count: options.snapshotCount,
        catchUp: options.snapshotCatchUpEntries,
        bytes: maxLogBytes,
        retainedBytes: options.snapshotCatchUpBytes,
        entryOverheadBytes,
      },
      {
        clusterId: identity.clusterId,
        stateMachine,
        store,
        storage,
        log,
        logger,
        savedBytes: snapshotBytes,
        fail: (error) => driver.fail(error),
      },
    );
  }

  /** Counts the memory of applied entries, and takes a snapshot or truncates the log when that is due. */
  onApplied(bytes: number): void {
    const { applied: index, confState, applier } = this.#driver;
    this.#snapshots.onApplied({ index, bytes }, confState, applier.membership);
  }

  /** Takes a snapshot now, unless the newest file is current and not damaged. */
  async save({ isDamaged = false } = {}): Promise<void> {
    await this.#snapshots.drain();
    await this.#driver.applier.betweenBatches(() => {
      const { isRunning, applied, confState, applier } = this.#driver;
      const { savedIndex } = this.#snapshots;
      if (!isRunning || applied < savedIndex || (applied === savedIndex && !isDamaged)) return;
      this.#snapshots.take(applied, confState, applier.membership);
    });
    await this.#snapshots.drain();
  }

  /** Takes the extra snapshot of a clean stop. Call it once nothing is applied any more. Never rejects. */
  async saveAtStop(): Promise<void> {
    if (!this.#takesExtra) return;
    const { applied, confState, applier } = this.#driver;
    const late = new AbortController();
    this.#snapshots.takeExtra(applied, confState, applier.membership, late.signal);
    await new Promise<void>((resolve) => {
      const timer = this.#clock.setTimer(maxStopMs, () => {
        this.#logger.info('abandoned the snapshot at the stop; the WAL has every write', { 'waited-ms': maxStopMs });
        late.abort();
        resolve();
      });
      void this.#snapshots.drain().then(() => {
        timer.cancel();
        resolve();
      });
    });
  }

  /** Takes a `MsgSnap`, streams a snapshot to its receiver, and reports the result to Raft. Never rejects. */
  async send(message: Message): Promise<void> {
    const { to } = message;
    const { data, metadata } = message.snapshot!;
    const { peers, rateLimitedLogger } = this.#driver;
    this.#installing.delete(to);
    this.#busy.delete(to);
    // Raft resumes appending after the snapshot that it named in `message`, even if a newer snapshot is sent. Retain
    // the log from that index on.
    this.#snapshots.retainLog(to, metadata.index);
    try {
      const snapshot = await this.#snapshotFor(to);
      const { index, term, confState } = snapshot.head;
      const announcement = createMessage({ ...message, snapshot: { data, metadata: { index, term, confState } } });
      await sendSnapshot(peers, announcement, snapshot);
      this.#installing.set(to, { index, ticks: 0 });
      this.#driver.withRaft((raft) => raft.reportSnapshot(to, 'finish'));
    } catch (error) {
      this.#snapshots.releaseLog(to);
      rateLimitedLogger.warn('could not send a snapshot', { peer: to.toString(16), reason: String(error) });
      // The state in memory is intact, and may be the only copy. Stopping would lose it, so write the file again.
      if (error instanceof StorageError && error.code === 'corrupt') {
        await this.save({ isDamaged: true }).catch((cause: unknown) => this.#driver.fail(cause));
      }
      if (error instanceof StatusError && error.status.code === StatusCode.RESOURCE_EXHAUSTED)
        this.#busy.set(to, busyTicks);
      else this.#driver.withRaft((raft) => raft.reportSnapshot(to, 'failure'));
    }
  }

  /** Stores a snapshot from the leader, then lets Raft decide whether to install it. A disk error fails the member. */
  async receive(
    message: Message,
    head: SnapshotHead,
    chunks: AsyncIterable<Uint8Array>,
    onStored: (bytes: number) => void,
  ): Promise<void> {
    let hasStreamFailed = false;
    const received = (async function* () {
      try {
        yield* chunks;
      } catch (error) {
        hasStreamFailed = true;
        throw error;
      }
    })();
    try {
      await this.#opened.snapshots.write(head, received, onStored);
    } catch (error) {
      if (!hasStreamFailed) this.#driver.fail(error);
      throw error;
    }
    this.#driver.withRaft((raft) => raft.step(message));
  }

  /** Replaces the state with a snapshot that `receive` has stored. */
  async install({ metadata }: Snapshot): Promise<void> {
    const { snapshots: store, stateMachine } = this.#opened;
    const { applier, proposals, stats } = this.#driver;
    const stored = await store.at(metadata);
    proposals.onSnapshot();
    this.#isInstalling = true;
    stats.isInstalling = true;
    try {
      await applier.restore(metadata.index, stored.head.membership, stored.chunks);
    } finally {
      stats.isInstalling = false;
    }
    if (stateMachine.persist !== undefined) await store.writeHead(stored.head);
    // A member that keeps falling behind would otherwise fill its disk.
    await store.removeBefore(metadata.index);
    this.#snapshots.onInstalled(metadata.index, stateMachine.persist === undefined ? stored.size : 0);
    this.#driver.onSnapshotInstalled(metadata);
    this.#isInstalling = false;
  }

  /**
   * Stops retaining the log for members that have installed their snapshot, or have taken too long. Lets Raft retry
   * members that were too busy for a snapshot. Takes an extra snapshot if one is due.
   */
  tick(): void {
    if (this.#takesExtra && ++this.#ticks % this.#extraIntervalTicks === 0) void this.#saveIfSmall();
    for (const [member, ticks] of this.#busy) {
      this.#busy.set(member, ticks - 1);
      if (ticks > 1) continue;
      this.#busy.delete(member);
      this.#driver.withRaft((raft) => raft.reportSnapshot(member, 'failure'));
    }
    for (const [member, install] of this.#installing) {
      const match = this.#driver.matchOf(member);
      install.ticks += 1;
      if (match !== undefined && match < install.index && install.ticks < maxInstallTicks) continue;
      this.#installing.delete(member);
      this.#snapshots.releaseLog(member);
    }
  }

  /** Resolves when no snapshot is being written. */
  async drain(): Promise<void> {
    await this.#snapshots.drain();
  }

  #saveIfSmall(): Promise<void> {
    return this.#driver.applier.betweenBatches(() => {
      const { isRunning, applied, confState, applier } = this.#driver;
      // During an installation, the state is ahead of `applied`.
      if (!isRunning || this.#isInstalling || this.#snapshots.isLarge) return;
      this.#snapshots.takeExtra(applied, confState, applier.membership);
    });
  }

  async #snapshotFor(member: bigint): Promise<OutgoingSnapshot> {
    const driver = this.#driver;
    if (!this.#snapshots.isFileUsable) {
      const { applier } = driver;
      return applier.betweenBatches(() =>
        this.#snapshots.current(driver.applied, driver.confState, applier.membership),
      );
    }
    // A member ignores a snapshot from before it was added.
    const { voters, learners } = this.#opened.storage.snapshot().metadata.confState;
    if (!voters.includes(member) && !learners.includes(member)) await this.save();
    return this.#snapshots.newest();
  }
}
