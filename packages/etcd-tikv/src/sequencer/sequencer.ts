import { anonymous, encodeCommand, Refusal } from '@tikv-client/etcd-server/internal';
import type { Command } from '@tikv-client/etcd-server/internal';
import { ReplicationError } from '@tikv-client/replication';
import type { Timer } from '@tikv-client/runtime';
import { InvalidArgumentError, RegionError, TikvError, TooLargeError, TxnAbortedByGcError } from 'tikv-client';
import type { AdminClient } from 'tikv-client';
import type { Owner } from '../format/head.js';
import { EtcdStoreError } from '../format/store-error.js';
import { OverLimitError } from '../read/budget.js';
import type { TikvStore } from '../store/tikv-store.js';
import type { Update } from '../store/update.js';
import { BatchFailures } from './batch-failures.js';
import { BatchTransactions } from './batch-transactions.js';
import { addsData, DiskFullError, DiskSpace } from './disk-space.js';
import { HistoryKeeper } from './history-keeper.js';
import type { LeaseTime } from './lease-time.js';
import { OwnerCheck } from './owner-check.js';
import { ProposalQueue } from './proposal-queue.js';
import type { Proposal, Queued } from './proposal-queue.js';
import type { Route } from './route.js';
import { FencedError, runBatch } from './run-batch.js';
import type { BatchAttempt, FinishedBatch, RunBatchDeps } from './run-batch.js';
import { release } from './takeover.js';
import type { Term } from './takeover.js';
import { hasEffect } from './write-batch.js';

/** Receives a sequencer's measurements. */
export interface SequencerMeter {
  batchCommitted(commands: number, ms: number): void;
  batchFailed(): void;
  rejectedForSpace(): void;
  barrierSet(timestamp: bigint): void;
  stopped(): void;
}

export interface SequencerDeps extends RunBatchDeps {
  readonly store: TikvStore;
  readonly admin: Pick<AdminClient, 'protectHistory'>;
  readonly leaseTime: Pick<LeaseTime, 'confirmed'>;
  /** How long revisions are kept, in milliseconds, if compaction is periodic. */
  readonly retentionMs: number | undefined;
  readonly meter: SequencerMeter;
  /** Sends an update to the other front ends. */
  readonly publish: (update: Update) => void;
  /** Called when the sequencer has stopped, after every command has been completed or rerouted. */
  readonly onStop: () => void;
}

/**
 * The front end that executes all writes of one epoch (the period between two takeovers). It commits them in batches,
 * one TiKV transaction at a time.
 */
export class Sequencer implements Route {
  readonly owner: Owner;
  readonly ended: Promise<void>;
  /** Whether it stopped because it could not work, and not on request. */
  hasFailed = false;
  readonly #deps: SequencerDeps;
  readonly #epoch: bigint;
  readonly #queue = new ProposalQueue();
  readonly #failures: BatchFailures;
  readonly #space: DiskSpace;
  readonly #transactions: BatchTransactions;
  readonly #ownership: OwnerCheck;
  readonly #history: HistoryKeeper;
  readonly #stopping = new AbortController();
  #onEnded!: () => void;
  #probe: Timer | undefined;
  /** Settles when no batch is running. */
  #working: Promise<void> | undefined;
  #running: { readonly batch: readonly Queued[]; readonly attempt: BatchAttempt } | undefined;
  #isHandingOver = false;
  #committedAt: number;
  /** The start of the running batch, if its commit has got no response. */
  #undeterminedSince: number | undefined;

  /** Moves the store to the state that the takeover committed, and starts serving. */
  constructor(deps: SequencerDeps, { position, owner, tables, leases }: Term) {
    const { clock, meter, store } = deps;
    this.#deps = deps;
    this.owner = owner;
    this.#epoch = position.epoch;
    this.ended = new Promise((resolve) => (this.#onEnded = resolve));
    this.#committedAt = clock.monotonic();
    this.#failures = new BatchFailures(deps.timing);
    this.#space = new DiskSpace(deps);
    this.#transactions = new BatchTransactions(deps.tikv, this.#stopping.signal);
    store.leases = leases;
    store.adopt({ position, tables });
    this.#ownership = new OwnerCheck(deps, owner, this.#stopping.signal, (problem) => this.stop(problem));
    this.#history = new HistoryKeeper({
      ...deps,
      compact: (revision) => this.#compact(revision),
      onBarrier: (timestamp) => meter.barrierSet(timestamp),
    });
    this.#history.wake();
    this.#scheduleProbe();
  }

  get sequencerId(): bigint {
    return this.owner.memberId;
  }

  get isOpen(): boolean {
    return !this.#stopping.signal.aborted;
  }

  get isFailing(): boolean {
    return this.#failures.isFailing(this.#deps.clock.monotonic());
  }

  /** Whether its batches have failed for so long that it steps down. */
  get isExhausted(): boolean {
    return this.#failures.isExhausted;
  }

  submit(proposal: Proposal): void {
    if (!this.isOpen) return proposal.reroute();
    this.#queue.add(proposal);
    this.#work();
  }

  confirm(): Promise<void> {
    return this.#ownership.confirm();
  }

  /** Completes the running batch, lets `heir` take over at once, and stops. An `heir` of 0 means any front end. */
  async handOver(heir: bigint): Promise<void> {
    this.#isHandingOver = true;
    try {
      await this.#working;
      if (this.isOpen) await release(this.#deps, this.#epoch, heir);
    } catch (error) {
      this.#deps.logger.warn('failed to hand over; the next sequencer has to wait', { error: String(error) });
    }
    this.stop();
  }

  /** Stops at once. Commands whose commit has started fail as undetermined, and all others are rerouted. */
  stop(problem?: string): void {
    if (!this.isOpen) return;
    const { logger, meter, onStop, store } = this.#deps;
    this.hasFailed = problem !== undefined && !this.#isHandingOver;
    if (this.hasFailed) logger.warn('stepping down as the sequencer', { problem });
    this.#stopping.abort();
    this.#probe?.cancel();
    this.#history.close();
    for (const { proposal } of this.#running?.batch ?? []) {
      if (this.#running?.attempt.mayCommit === true) proposal.reject(lost());
      else proposal.reroute();
    }
    for (const { proposal } of this.#queue.drain()) proposal.reroute();
    meter.stopped();
    onStop();
    store.leases = new Map();
    this.#onEnded();
  }

  #work(): void {
    this.#working ??= (async () => {
      // Commands that arrive in this event-loop iteration join the batch.
      await this.#deps.nextTurn();
      while (this.isOpen && !this.#isHandingOver && (!this.#queue.isEmpty || this.#isHeartbeatDue())) {
        await this.#runNext();
        await this.#deps.nextTurn();
      }
      this.#working = undefined;
    })();
  }

  async #runNext(): Promise<void> {
    const { clock, meter, store } = this.#deps;
    const startedAt = clock.monotonic();
    const batch = this.#take(startedAt);
    for (const { proposal } of batch) proposal.started();
    const attempt: BatchAttempt = {
      commands: batch.map(({ command }) => command),
      hasData: batch.some(({ command }) => addsData(command)),
      isHeartbeat: this.#isHeartbeatDue(),
      signal: this.#stopping.signal,
      costs: batch.map(() => 0),
      onUndetermined: () => (this.#undeterminedSince = startedAt),
      mayCommit: false,
    };
    this.#running = { batch, attempt };
    const outcome = await runBatch(this.#deps, this.#transactions, attempt).catch((error: unknown) => error as Error);
    // `stop` has completed the commands, and the next sequencer finds out whether they were committed.
    if (!this.isOpen) return;
    this.#running = this.#undeterminedSince = undefined;
    if (outcome instanceof Error) return this.#recover(batch, attempt, outcome, startedAt);
    if (outcome.commitTs !== undefined) {
      this.#committedAt = clock.monotonic();
      this.#failures.committed(this.#committedAt, hasEffect(outcome, store.position));
      this.#space.committed(attempt.hasData);
      if (batch.length > 0) meter.batchCommitted(batch.length, this.#committedAt - startedAt);
      this.#publish(outcome, outcome.commitTs);
    }
    for (const [at, { proposal }] of batch.entries()) {
      const result = outcome.results[at]!;
      if (result instanceof OverLimitError) proposal.reject(result);
      else proposal.resolve(result);
    }
  }

  #take(now: number): readonly Queued[] {
    // A heartbeat must not fail together with the puts, or the sequencer would seem dead.
    if (this.#space.isShort && this.#isHeartbeatDue()) return [];
    const batch = this.#queue.take(now);
    return this.#space.rejectsData ? this.#rejectForSpace(batch, addsData) : batch;
  }

  /** Rejects the matching commands with etcd's space error, and returns the others. */
  #rejectForSpace(batch: readonly Queued[], matches: (command: Command) => boolean): readonly Queued[] {
    return batch.filter(({ command, proposal }) => {
      if (!matches(command)) return true;
      this.#deps.meter.rejectedForSpace();
      proposal.reject(new Refusal('no-space'));
      return false;
    });
  }

  #publish({ head, leases, ledger, startTs, tables }: FinishedBatch, commitTs: bigint): void {
    const { publish, store } = this.#deps;
    const { changes, leaseEvents, previous } = ledger;
    const { compactRevision, revision: baseRevision } = store.position;
    for (const [id, row] of leases) {
      if (row === undefined) store.leases.delete(id);
      else store.leases.set(id, row);
    }
    const batch = changes.length === 0 ? undefined : { baseTs: startTs, baseRevision, changes, previous };
    const update = { position: { ...head, readTs: commitTs }, batch, tables: tables?.rows };
    store.adopt(update, leaseEvents);
    publish(update);
    if (head.compactRevision !== compactRevision) this.#history.wake();
  }

  /** Handles a batch that is known not to be committed. */
  async #recover(
    batch: readonly Queued[],
    { costs, hasData }: BatchAttempt,
    error: Error,
    startedAt: number,
  ): Promise<void> {
    const { clock, logger, meter } = this.#deps;
    if (error instanceof FencedError || error instanceof EtcdStoreError) {
      if (error instanceof FencedError && error.isOwnCommit) for (const { proposal } of batch) proposal.reject(lost());
      else this.#queue.retry(batch);
      return this.stop(error.message);
    }
    if (error instanceof DiskFullError) {
      // This is no reason to step down, because every front end has the same disks.
      this.#space.rejected(hasData, error);
      if (this.#space.rejectsAll) this.#rejectForSpace(batch, () => true);
      else this.#queue.retry(this.#space.rejectsData ? this.#rejectForSpace(batch, addsData) : batch);
      return this.#pause();
    }
    const rejection = rejectionFor(error);
    if (rejection !== undefined && batch.length > 0) {
      if (batch.length > 1) this.#queue.split(batch, costs);
      else batch[0]!.proposal.reject(rejection);
      return;
    }
    meter.batchFailed();
    logger.warn('failed to commit a batch; retrying', { commands: batch.length, error: error.message });
    this.#queue.retry(batch);
    this.#failures.failed(startedAt, clock.monotonic(), batch.length > 0);
    this.#deps.store.health.probe();
    await this.#pause();
  }

  async #pause(): Promise<void> {
    const { clock, timing } = this.#deps;
    await clock.sleep(timing.retryMs, this.#stopping.signal).catch(() => undefined);
  }

  #isHeartbeatDue(): boolean {
    return this.#deps.clock.monotonic() - this.#committedAt >= this.#deps.timing.heartbeatMs && !this.#space.rejectsAll;
  }

  #scheduleProbe(): void {
    const { clock, timing } = this.#deps;
    this.#probe = clock.setTimer(timing.probeMs, () => {
      if (this.#undeterminedSince !== undefined) {
        this.#failures.failed(this.#undeterminedSince, clock.monotonic(), this.#running!.batch.length > 0);
        this.#deps.store.health.probe();
      }
      // Step down, because another front end may reach the TiKV stores that this one cannot.
      if (this.isExhausted) this.stop('batches keep failing');
      else this.#ownership.probe();
      if (!this.isOpen) return;
      this.#scheduleProbe();
      if (this.#isHeartbeatDue()) this.#work();
    });
  }

  /** Submits a compaction. Its outcome is ignored, because the history keeper checks again in its next round. */
  #compact(revision: number): void {
    const request = { revision: BigInt(revision), physical: false };
    const data = encodeCommand({ kind: 'compact', request, caller: anonymous });
    const ignore = (): void => undefined;
    const outcomes = { started: ignore, resolve: ignore, reject: ignore, reroute: ignore };
    this.submit({ data, deadline: Infinity, isAbandoned: false, ...outcomes });
  }
}

function lost(): ReplicationError {
  return new ReplicationError('timeout-leader-lost', 'the sequencer stopped during the commit');
}

/** Returns the client's error if a command caused the failure. Returns `undefined` if trying again can succeed. */
function rejectionFor(error: Error): Error | undefined {
  if (error instanceof TooLargeError || error instanceof InvalidArgumentError) return new OverLimitError(error.message);
  if (error instanceof RegionError && error.kind === 'raftEntryTooLarge') {
    return new OverLimitError("it exceeds TiKV's raftstore.raft-entry-max-size");
  }
  if (error instanceof TxnAbortedByGcError) return new Refusal('compacted');
  return error instanceof TikvError ? undefined : error;
}
