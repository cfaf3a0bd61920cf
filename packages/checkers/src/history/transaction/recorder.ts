import type { AttemptOutcome } from '../attempt.js';
import type { TransactionEntry, TransactionStep } from './entry.js';
import type { Transaction } from './transaction.js';
import { transactionEntriesOf } from './transaction.js';

/** The details that a transaction reports when it completes. */
export interface TransactionResult {
  /** The steps with the results of reads. @default the planned steps */
  readonly steps?: readonly TransactionStep[] | undefined;
  /** The start timestamp, if it is known. */
  readonly startTs?: bigint | undefined;
  /** The commit timestamp. It is absent if nothing was written, or if it is unknown. */
  readonly commitTs?: bigint | undefined;
}

/**
 * A handle that completes a transaction in progress. Only the first completion counts. If no method is called, the
 * transaction stays open: its outcome is unknown.
 */
export interface RecordedTransaction {
  /** The transaction's id in the history. */
  readonly id: string;
  /** Records that the transaction committed. */
  ok(result?: TransactionResult): void;
  /**
   * Records a failure. Call it only if the transaction has not committed and never will. `startTs` lets a check look
   * the transaction up in the store later.
   */
  fail(known?: Pick<TransactionResult, 'startTs' | 'steps'>): void;
  /**
   * Records that the outcome is unknown. Unlike never completing the transaction, it keeps the known details. `steps`
   * must include everything that the transaction may have written.
   */
  info(known?: Pick<TransactionResult, 'startTs' | 'steps'>): void;
}

/** The options of `TransactionRecorder`. */
export interface TransactionRecorderOptions {
  /** Returns monotonic time in milliseconds, such as `clock.monotonic()`. */
  readonly time: () => number;
  /**
   * The number of steps, scanned pairs and list elements in memory at which `full` becomes true and `begin` throws.
   * @default 5000000
   */
  readonly maxSteps?: number | undefined;
}

interface MutableTransaction extends Transaction {
  steps: readonly TransactionStep[];
  outcome: AttemptOutcome;
  startTs: bigint | undefined;
  commitTs: bigint | undefined;
  completed: number;
  completedTime: number;
}

/**
 * A recorder for transactions. A transaction spans several keys, so no key can be dropped from the history. The
 * workload must therefore stop when `full` becomes true.
 */
export class TransactionRecorder {
  readonly #time: () => number;
  readonly #maxSteps: number;
  readonly #transactions: MutableTransaction[] = [];
  #next = 0;
  #steps = 0;

  constructor({ time, maxSteps }: TransactionRecorderOptions) {
    this.#time = time;
    this.#maxSteps = maxSteps ?? 5_000_000;
  }

  /** Whether the recorder has reached `maxSteps`. */
  get full(): boolean {
    return this.#steps >= this.#maxSteps;
  }

  /** Records that a transaction is about to begin. Throws `RangeError` if the recorder is full. */
  begin(
    process: string | number,
    steps: readonly TransactionStep[],
    { id, mode }: { readonly id?: string; readonly mode?: 'optimistic' | 'pessimistic' } = {},
  ): RecordedTransaction {
    if (this.full) throw new RangeError(`maxSteps: more than ${this.#maxSteps} steps recorded`);
    const attempt = this.#transactions.length;
    const transaction: MutableTransaction = {
      attempt,
      id: id ?? `T${attempt}`,
      process,
      mode: mode ?? 'optimistic',
      steps,
      outcome: 'info',
      startTs: undefined,
      commitTs: undefined,
      invoked: this.#next++,
      completed: Infinity,
      invokedTime: this.#time(),
      completedTime: Infinity,
    };
    this.#transactions.push(transaction);
    this.#steps += weight(steps);
    return this.#ending(transaction);
  }

  /** Returns the recorded transactions in invocation order. */
  transactions(): readonly Transaction[] {
    return this.#transactions;
  }

  /** Returns the recorded transactions as history entries. */
  history(): TransactionEntry[] {
    return transactionEntriesOf(this.#transactions);
  }

  #ending(transaction: MutableTransaction): RecordedTransaction {
    let ended = false;
    const end = (outcome: AttemptOutcome, result: TransactionResult): void => {
      if (ended) return;
      ended = true;
      transaction.startTs = result.startTs;
      if (result.steps !== undefined) {
        this.#steps += weight(result.steps) - weight(transaction.steps);
        transaction.steps = result.steps;
      }
      if (outcome === 'info') return;
      transaction.outcome = outcome;
      transaction.commitTs = result.commitTs;
      transaction.completed = this.#next++;
      transaction.completedTime = this.#time();
    };
    return {
      id: transaction.id,
      ok: (result = {}) => end('ok', result),
      fail: (known = {}) => end('fail', known),
      info: (known = {}) => end('info', known),
    };
  }
}

function weight(steps: readonly TransactionStep[]): number {
  let sum = steps.length;
  for (const step of steps) {
    if (step.op === 'scan') sum += step.pairs?.length ?? 0;
    if (step.op === 'list') sum += step.elements?.length ?? 0;
  }
  return sum;
}
