// The building blocks of the YCSB workloads. They are internal to the workloads in `registry`.
import type { TransactionMode } from '../target/txn-target.js';
import * as core from '../workload/ycsb/core-workloads.js';
import * as choosers from '../workload/ycsb/distribution/key-chooser.js';
import * as zipfian from '../workload/ycsb/distribution/zipfian.js';
import * as operations from '../workload/ycsb/operations.js';
import * as transactions from '../workload/ycsb/perform-transaction.js';
import * as run from '../workload/ycsb/run-operations.js';
import * as journal from '../workload/ycsb/transaction-journal.js';
import { verifyRaw } from '../workload/ycsb/verify-raw.js';
import * as verification from '../workload/ycsb/verify-transactions.js';

/** @deprecated Use `registry`. */
export const workloads = core.coreWorkloads;
/** @deprecated Use `Workload.name`, a string. */
export type WorkloadName = core.WorkloadName;
/** @deprecated Run the workloads A to F of `registry`. */
export type OperationKind = core.OperationKind;
/** @deprecated Kinds of operation are strings. */
export type MeasuredKind = OperationKind | 'transfer' | 'snapshot';
/** @deprecated Use `TransactionMode`. */
export type TxnMode = TransactionMode;

/** @deprecated Run the workloads A to F of `registry`. */
export const latest = choosers.latest;
/** @deprecated Run the workloads A to F of `registry`. */
export const scrambledZipfian = choosers.scrambledZipfian;
/** @deprecated Run the workloads A to F of `registry`. */
export const uniform = choosers.uniform;
/** @deprecated Run the workloads A to F of `registry`. */
export type KeyChooser = choosers.KeyChooser;
/** @deprecated Run the workloads A to F of `registry`. */
export const Zipfian = zipfian.Zipfian;
/** @deprecated Run the workloads A to F of `registry`. */
export type Zipfian = zipfian.Zipfian;
/** @deprecated Run the workloads A to F of `registry`. */
export const ycsbTheta = zipfian.ycsbTheta;

/** @deprecated Run the workloads A to F of `registry`. */
export const OperationSource = operations.OperationSource;
/** @deprecated Run the workloads A to F of `registry`. */
export type OperationSource = operations.OperationSource;
/** @deprecated Run the workloads A to F of `registry`. */
export type Operation = operations.Operation;
/** @deprecated Run the workloads A to F of `registry`. */
export const recordKey = operations.recordKey;
/** @deprecated Run the workloads A to F of `registry`. */
export const uniqueValue = operations.uniqueValue;
/** @deprecated Use `WorkloadJob.load`. */
export const loadRecords = run.loadRecords;
/** @deprecated Use `WorkloadJob.run`. */
export const runWorkload = run.runOperations;
/** @deprecated Use `WorkloadJob.run`. */
export const performRaw = run.performRaw;
/** @deprecated Use `WorkloadJob.run`. */
export const performTransaction = transactions.performTransaction;

/** @deprecated Use `TransactionSession`. */
export const TransactionJournal = journal.TransactionJournal;
/** @deprecated Use `TransactionSession`. */
export type TransactionJournal = journal.TransactionJournal;
/** @deprecated Use `judgeRawHistory`. */
export const verifyRun = verifyRaw;
/** @deprecated Use `judgeTransactions`. */
export const verifyTransactions = verification.verifyTransactions;
