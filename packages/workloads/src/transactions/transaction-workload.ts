import type { Transaction, TransactionStep, TransactionTruth } from '@tikv-client/checkers';
import type { Random } from '@tikv-client/runtime';
import type { TransactionBody, TxnReads } from '../target/txn-target.js';
import type { CheckResult } from '../workload/invariant.js';

/** One transaction that is still to be run, by a client of any kind. */
export interface PlannedTransaction {
  /** Plain data, for traces. */
  readonly plan: object;
  /** What it is going to write, as its history says it. An attempt whose client dies leaves no more than this. */
  writes(id: string): TransactionStep[];
  /** Reads and writes; resolves to what it did and saw. `locks`: it reads what it is going to write under locks. */
  perform(txn: TransactionBody, id: string, locks: boolean): Promise<TransactionStep[]>;
}

/** What a verdict is based on beside the history. */
export interface Evidence {
  /** Everything in one snapshot, read after the last transaction has ended. */
  readonly final: TxnReads;
  /** The store's own word, by the transaction's id. Absent where nobody can look. */
  readonly truth: ReadonlyMap<string, TransactionTruth> | undefined;
}

/**
 * A workload of transactions and its verdict, once for all stages: the harness runs it on sockets, a simulation under a seed, and other
 * people's clients beside ours.
 */
export interface TransactionWorkload {
  readonly name: string;
  /** Every key that it uses from the beginning, in order. */
  readonly keys: readonly string[];
  /** Puts in place what is there before the first transaction. */
  open?(txn: Pick<TransactionBody, 'put'>): void;
  draw(random: Random): PlannedTransaction;
  /** Reads all of `keys` in one snapshot, key by key or by scans. */
  observe(reads: TxnReads, byScan: boolean): Promise<TransactionStep[]>;
  /** The keys on which a commit of this transaction leaves a record. */
  writtenKeys(transaction: Pick<Transaction, 'id' | 'steps'>): readonly string[];
  judge(history: readonly Transaction[], evidence: Evidence): Promise<CheckResult>;
}
