// The building blocks of the YCSB workloads. They are internal to the workloads in `registry`.
import type { TransactionMode } from '@tikv-client/workloads';
import * as ycsb from '@tikv-client/workloads/internal';

/** @deprecated Use `registry`. */
export const workloads = ycsb.coreWorkloads;
/** @deprecated Use `Workload.name`, a string. */
export type WorkloadName = ycsb.WorkloadName;
/** @deprecated Run the workloads A to F of `registry`. */
export type OperationKind = ycsb.OperationKind;
/** @deprecated Kinds of operation are strings. */
export type MeasuredKind = OperationKind | 'transfer' | 'snapshot';
/** @deprecated Use `TransactionMode`. */
export type TxnMode = TransactionMode;

/** @deprecated Run the workloads A to F of `registry`. */
export const latest = ycsb.latest;
/** @deprecated Run the workloads A to F of `registry`. */
export const scrambledZipfian = ycsb.scrambledZipfian;
/** @deprecated Run the workloads A to F of `registry`. */
export const uniform = ycsb.uniform;
/** @deprecated Run the workloads A to F of `registry`. */
export type KeyChooser = ycsb.KeyChooser;
/** @deprecated Run the workloads A to F of `registry`. */
export const Zipfian = ycsb.Zipfian;
/** @deprecated Run the workloads A to F of `registry`. */
export type Zipfian = ycsb.Zipfian;
/** @deprecated Run the workloads A to F of `registry`. */
export const ycsbTheta = ycsb.ycsbTheta;

/** @deprecated Run the workloads A to F of `registry`. */
export const OperationSource = ycsb.OperationSource;
/** @deprecated Run the workloads A to F of `registry`. */
export type OperationSource = ycsb.OperationSource;
/** @deprecated Run the workloads A to F of `registry`. */
export type Operation = ycsb.Operation;
/** @deprecated Run the workloads A to F of `registry`. */
export const recordKey = ycsb.recordKey;
/** @deprecated Run the workloads A to F of `registry`. */
export const uniqueValue = ycsb.uniqueValue;
/** @deprecated Use `WorkloadJob.load`. */
export const loadRecords = ycsb.loadRecords;
/** @deprecated Use `WorkloadJob.run`. */
export const runWorkload = ycsb.runOperations;
/** @deprecated Use `WorkloadJob.run`. */
export const performRaw = ycsb.performRaw;
/** @deprecated Use `WorkloadJob.run`. */
export const performTransaction = ycsb.performTransaction;

/** @deprecated Use `TransactionSession`. */
export const TransactionJournal = ycsb.TransactionJournal;
/** @deprecated Use `TransactionSession`. */
export type TransactionJournal = ycsb.TransactionJournal;
/** @deprecated Use `checkRawHistory`. */
export const verifyRun = ycsb.verifyRaw;
/** @deprecated Use `checkTransactions`. */
export const verifyTransactions = ycsb.verifyTransactions;
