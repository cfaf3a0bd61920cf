// Histories and their checkers: linearizability of models and registers, lost writes, and transactional workloads
// (bank, list append, snapshot reads).
export { checkBank } from './models/bank/check-bank.js';
export type { BankOptions, BankVerdict } from './models/bank/check-bank.js';
export type { TransferRecord } from './models/bank/transfer.js';
export type { BankFinding, BankFindingKind } from './models/bank/bank-finding.js';
export { checkFinalState } from './models/register/check-final-state.js';
export type { FinalStateVerdict, LostWrite } from './models/register/check-final-state.js';
export { attemptsByKey, attemptsOf, entriesOf } from './history/attempt.js';
export type { Attempt, AttemptOutcome } from './history/attempt.js';
export type { EntryKind, HistoryEntry, RegisterInput, RegisterOp, RegisterOutput } from './history/entry.js';
export { formatHistory, mergeHistories, parseHistory, parseTransactions } from './history/json-lines.js';
export { HistoryRecorder } from './history/recorder.js';
export type { HistoryMark, RecordedAttempt, RecorderOptions } from './history/recorder.js';
export { keyOf, valueOf } from './history/value.js';
export type { Value } from './history/value.js';
export { checkLinearizability } from './models/register/check-linearizability.js';
export type { LinearizabilityVerdict } from './models/register/check-linearizability.js';
export { checkKeyAttempts, checkKeyLinearizability } from './models/register/check-key.js';
export type { CheckOptions, KeyVerdict, Violation } from './models/register/check-key.js';
export { describeAttempt, describeVerdict } from './models/register/describe.js';
export type { Anomaly, AnomalyKind, Dependency } from './models/list-append/anomaly.js';
export { checkReadWriteRegisters } from './models/read-write-register/check-read-write-registers.js';
export { checkListAppend } from './models/list-append/check-list-append.js';
export type { ListAppendOptions, ListAppendVerdict } from './models/list-append/check-list-append.js';
export { checkSnapshotReads } from './models/transaction/check-snapshot-reads.js';
export type { SnapshotReadsOptions, SnapshotReadsVerdict } from './models/transaction/check-snapshot-reads.js';
export type {
  ListElement,
  TransactionEntry,
  TransactionInput,
  TransactionOutput,
  TransactionStep,
} from './history/transaction/entry.js';
export { OperationRecorder } from './history/operation.js';
export type { Operation, RecordedOperation } from './history/operation.js';
export { checkModel } from './search/check-model.js';
export type { CheckModelOptions, Model, ModelVerdict, ModelViolation } from './search/check-model.js';
export { TransactionRecorder } from './history/transaction/recorder.js';
export type {
  RecordedTransaction,
  TransactionRecorderOptions,
  TransactionResult,
} from './history/transaction/recorder.js';
export { transactionEntriesOf, transactionsOf } from './history/transaction/transaction.js';
export type { Transaction, TransactionHistory } from './history/transaction/transaction.js';
export type { TransactionTruth } from './history/transaction/truth.js';
