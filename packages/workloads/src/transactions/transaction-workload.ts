import type { Transaction, TransactionStep, TransactionTruth } from '@tikv-client/checkers';
import type { Random } from '@tikv-client/runtime';
import type { TransactionBody, TxnReads } from '../target/txn-target.js';
import type { CheckResult } from '../workload/invariant.js';

/** A generated transaction that any client can run. */
export interface PlannedTransaction {
  /** A plain-data description, for traces. */
  readonly plan: object;
  /** Set if the transaction must be serializable. It then runs in optimistic mode, whatever the session's style. */
  readonly isolation?: 'serializable' | undefined;
  /**
   * Returns the intended writes as history steps. They are recorded before the transaction runs, so that the history
   * has them even if the client crashes.
   */
  writes(id: string): TransactionStep[];
  /** Performs the reads and writes, and resolves to their steps. With `locks`, it locks the keys that it will write. */
  perform(txn: TransactionBody, id: string, locks: boolean): Promise<TransactionStep[]>;
}

/** The inputs of a check besides the history. */
export interface Evidence {
  /** A snapshot taken after the last transaction finished. */
  readonly final: TxnReads;
  /** The outcomes read directly from the store, by transaction id. Undefined if the store cannot be inspected. */
  readonly truth: ReadonlyMap<string, TransactionTruth> | undefined;
}

/**
 * A generator of transactions with the check of their history. The same workload runs in the harness, in simulations
 * and with third-party clients.
 */
export interface TransactionWorkload {
  /** The workload's name. */
  readonly name: string;
  /** The keys that it uses from the start, sorted. */
  readonly keys: readonly string[];
  /** Writes the initial data. */
  open?(txn: Pick<TransactionBody, 'put'>): void;
  /** Generates a random transaction. */
  draw(random: Random): PlannedTransaction;
  /** Reads all of `keys` in one snapshot, with point reads or with scans. */
  observe(reads: TxnReads, byScan: boolean): Promise<TransactionStep[]>;
  /** Returns the keys on which a commit of this transaction leaves a write record. */
  writtenKeys(transaction: Pick<Transaction, 'id' | 'steps'>): readonly string[];
  /** Checks the workload's invariants against the history. */
  judge(history: readonly Transaction[], evidence: Evidence): Promise<CheckResult>;
}
