// Store-independent workloads, the interfaces that a store implements for them, and their checks.
export type { LatencySummary } from './measure/latency-recorder.js';
export { RunStatistics } from './measure/run-statistics.js';
export type { Stall } from './measure/run-statistics.js';
export type { TimelinePoint } from './measure/timeline.js';
export { checkRawHistory } from './plans/check-raw-history.js';
export { checkWatches } from './plans/check-revisions.js';
export type { Change, RevisionedCall, RevisionedResponse } from './plans/check-revisions.js';
export { randomRawCall } from './plans/raw-call.js';
export type { RawCall, RawCallMix } from './plans/raw-call.js';
export { randomRegisterCall } from './plans/register-call.js';
export type { RegisterCall } from './plans/register-call.js';
export { RevisionedRegisters } from './plans/revisioned-registers.js';
export type { PerformRegisterCall, RevisionedRegistersOptions } from './plans/revisioned-registers.js';
export { RawSession } from './raw-registers/raw-session.js';
export type { RawSessionParts } from './raw-registers/raw-session.js';
export { AttemptStatistics } from './target/attempts/attempt-statistics.js';
export type { AttemptCounts } from './target/attempts/attempt-statistics.js';
export type { AttemptCall, AttemptInterceptor } from './target/attempts/raw-messages.js';
export { recordRawAttempts } from './target/attempts/record-raw-attempts.js';
export type { RecordRawAttemptsOptions } from './target/attempts/record-raw-attempts.js';
export { confineTo, prefixEnd } from './target/confined-target.js';
export { confineTxnTo } from './target/confined-txn-target.js';
export { codeOf } from './target/failure.js';
export type { Pair, RawTarget, SwapResult } from './target/raw-target.js';
export type { KeyMode, OpenedClient, Target, TargetFault, TargetFaults } from './target/target.js';
export { bytesOf, textOf } from './target/text.js';
export type {
  KeyVersions,
  KeyWrite,
  SnapshotHandle,
  TransactionBody,
  TransactionHandle,
  TransactionMode,
  TxnReads,
  TxnTarget,
} from './target/txn-target.js';
export { bank } from './transactions/bank.js';
export type { BankOptions } from './transactions/bank.js';
export { bookings } from './transactions/bookings.js';
export type { BookingsOptions } from './transactions/bookings.js';
export { checkTransactions } from './transactions/check-transactions.js';
export type { CheckTransactionsOptions, Outcomes, TransactionsVerdict } from './transactions/check-transactions.js';
export { elementsOf, listAppend } from './transactions/list-append.js';
export type { ListAppendOptions } from './transactions/list-append.js';
export { registers } from './transactions/registers.js';
export type { RegistersOptions } from './transactions/registers.js';
export { TransactionSession } from './transactions/transaction-session.js';
export type { SessionStyle } from './transactions/transaction-session.js';
export type { Evidence, PlannedTransaction, TransactionWorkload } from './transactions/transaction-workload.js';
export { InvariantViolation } from './workload/invariant-violation.js';
export type { CheckResult, Invariant } from './workload/invariant.js';
export type { RunLimits } from './workload/run-workers.js';
export type { Workload, WorkloadEnvironment, WorkloadJob, WorkloadSettings } from './workload/workload.js';
export type { CoreWorkload } from './ycsb/core-workloads.js';
export type { FeedBatch, FeedChange, FeedTarget } from './target/feed-target.js';
