import { TurnBudget } from '@tikv-client/etcd-server/internal';
import type { Command } from '@tikv-client/etcd-server/internal';
import type { Clock, Logger } from '@tikv-client/runtime';
import { FutureTimestampError, UndeterminedError } from 'tikv-client';
import type { Transaction } from 'tikv-client';
import { decodeHead } from '../format/head.js';
import { readLatest, withTransaction } from '../read/tikv-access.js';
import type { RowReader, TikvAccess } from '../read/tikv-access.js';
import { applyBatch } from './apply-batch.js';
import type { AppliedBatch, ApplyBatchDeps } from './apply-batch.js';
import type { BatchTransactions } from './batch-transactions.js';
import type { Timing } from './timing.js';
import { hasEffect, writeBatch } from './write-batch.js';

export interface RunBatchDeps extends ApplyBatchDeps {
  readonly tikv: TikvAccess;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly timing: Timing;
}

/** What each row adds to the time limit of a commit, so that the largest batch can complete on a slow cluster. */
const commitMsPerRow = 1;

/** One attempt to commit some commands. */
export interface BatchAttempt {
  readonly commands: readonly Command[];
  /** Whether a command may add data. The batch must then leave TiKV's reserved disk space alone. */
  readonly hasData: boolean;
  /** Whether to commit even if nothing changed, to show that the sequencer is alive. */
  readonly isHeartbeat: boolean;
  /** Aborted when the sequencer stops. No commit starts after that. */
  readonly signal: AbortSignal;
  /** The memory that each command has loaded. */
  readonly costs: number[];
  /** Called if the commit gets no response. */
  readonly onUndetermined: () => void;
  /** Set from the start of the commit until it is known to have failed. */
  mayCommit: boolean;
}

/** A batch whose results may be returned to clients. */
export interface FinishedBatch extends AppliedBatch {
  readonly startTs: bigint;
  /** Undefined if there was nothing to commit. */
  readonly commitTs: bigint | undefined;
}

/**
 * The error for a head (the store's metadata row) that differs from the one that this sequencer last saw, usually
 * because another front end has taken over.
 */
export class FencedError extends Error {
  override readonly name = 'FencedError';
  /**
   * Whether the stored head is the next batch of this sequencer's own epoch. A commit that was reported as failed must
   * then have succeeded.
   */
  readonly isOwnCommit: boolean;

  constructor(isOwnCommit: boolean) {
    super(isOwnCommit ? 'TiKV committed a batch that it had rejected' : 'another front end has taken over');
    this.isOwnCommit = isOwnCommit;
  }
}

/**
 * Runs a batch as one TiKV transaction: load, apply, commit. If it rejects before the signal is aborted, the batch is
 * not committed and never will be.
 */
export async function runBatch(
  deps: RunBatchDeps,
  transactions: BatchTransactions,
  attempt: BatchAttempt,
): Promise<FinishedBatch> {
  const { layout, store, tikv } = deps;
  const before = store.reader.position;
  const { txn: opened, guard, isEarly } = await transactions.take(before.readTs);
  guard.mayUseReserve = !attempt.hasData;
  const checkHead = async (reader: Pick<RowReader, 'get'>): Promise<void> => {
    const stored = await reader.get(layout.head);
    const head = stored && decodeHead(stored);
    if (head?.clusterId !== before.clusterId || head.epoch !== before.epoch || head.batch !== before.batch) {
      throw new FencedError(head?.epoch === before.epoch && head.batch === before.batch + 1);
    }
  };
  const run = async (txn: Transaction, reader: RowReader): Promise<FinishedBatch> => {
    attempt.signal.throwIfAborted();
    // The last commit timestamp can be ahead of PD's clock, and this transaction would then not see that commit.
    if (txn.startTs < before.readTs) throw new FutureTimestampError(before.readTs, txn.startTs);
    // Wait for both, and report a takeover first: an error caused by a newer sequencer's rows must not be blamed on a
    // command.
    const [fence, applying] = await Promise.allSettled([
      checkHead(reader),
      applyBatch(deps, reader, attempt.commands, attempt.costs),
    ]);
    if (fence.status === 'rejected') throw fence.reason;
    if (applying.status === 'rejected') throw applying.reason;
    const batch = applying.value;
    const { startTs } = txn;
    if (!attempt.isHeartbeat && !hasEffect(batch, before)) {
      // The transaction may have started before the commands arrived. Without a commit, only a fresh read of the head
      // reveals a takeover in between.
      if (isEarly) await checkHead(await readLatest(tikv));
      return { ...batch, startTs, commitTs: undefined };
    }
    await writeBatch(txn, layout, batch, before, new TurnBudget(deps.nextTurn));
    attempt.signal.throwIfAborted();
    // Open the next transaction now. A one-phase commit usually gets a timestamp below the one that PD issues
    // meanwhile, so that transaction will see this commit.
    transactions.prepare(startTs);
    attempt.mayCommit = true;
    try {
      return { ...batch, startTs, commitTs: await commit(deps, txn, attempt) };
    } catch (error) {
      attempt.mayCommit = false;
      throw error;
    }
  };
  try {
    const finished = await withTransaction(tikv, run, opened);
    transactions.prepare(finished.commitTs ?? before.readTs);
    return finished;
  } catch (error) {
    transactions.discard();
    throw error;
  }
}

/**
 * Commits. After a lost response it waits for the transaction's outcome. Reading the head would not settle it, because
 * a read can bypass the lock of a transaction that is still committing.
 */
async function commit(
  { clock, logger, timing }: RunBatchDeps,
  txn: Transaction,
  { onUndetermined, signal }: BatchAttempt,
): Promise<bigint> {
  let failure: UndeterminedError;
  try {
    return (await txn.commit({ signal, timeoutMs: timing.requestMs + txn.count * commitMsPerRow })).commitTs!;
  } catch (error) {
    if (!(error instanceof UndeterminedError) || signal.aborted) throw error;
    failure = error;
  }
  logger.warn('waiting for the outcome of a commit', { error: failure.message });
  onUndetermined();
  for (;;) {
    const outcome = await txn.outcome({ signal }).catch((error: unknown) => {
      if (!signal.aborted) logger.warn('failed to get the outcome of a commit', { error: String(error) });
    });
    if (outcome?.kind === 'committed') return outcome.commitTs!;
    if (outcome?.kind === 'rolledBack') throw failure;
    await clock.sleep(timing.retryMs, signal);
  }
}
