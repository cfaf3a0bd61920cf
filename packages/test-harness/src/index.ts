// Workloads with their verdicts, what they run on, and reports: what the `tikv-harness` program is made of.
export { delimitedText } from './data/delimited-text.js';
export type { DelimitedOptions, Field } from './data/delimited-text.js';
export { employee, employeeColumns, people } from './data/people.js';
export type { Person } from './data/people.js';
export { compareRuns } from './differential/compare-runs.js';
export type { AnswerChange, ComparedRun, RunComparison, TestChange } from './differential/compare-runs.js';
export { goldenTest } from './golden/golden-test.js';
export type { GoldenTestOptions } from './golden/golden-test.js';
export type { ImportJob } from './import-jobs/import-job.js';
export { watchImportJobs } from './import-jobs/watch-import-jobs.js';
export type { WatchImportJobsOptions } from './import-jobs/watch-import-jobs.js';
export { startImportServer } from './import-server/start-import-server.js';
export type { ImportServer, ImportServerOptions } from './import-server/start-import-server.js';
export { mutateTest } from './mutation/mutate-test.js';
export type { MutateTestOptions, Mutation, MutationReport } from './mutation/mutate-test.js';
export { recordServer } from './recording/record-server.js';
export type { RecordedServer } from './recording/record-server.js';
export { formatRecording, parseRecording, RecordingError } from './recording/recording.js';
export type { RecordedAnswer, RecordedSession, Recording } from './recording/recording.js';
export { NotRecordedError, replayServer } from './recording/replay-server.js';
export { headlineOf } from './report/headline.js';
export type { Headline } from './report/headline.js';
export type { ReportAssets } from './report/render-report.js';
export { renderTimeline } from './report/timeline/render-timeline.js';
export type { Timeline, TimelineEvent, TimelineKind, TimelineSection } from './report/timeline/timeline.js';
export { apiVersionOf, demoOptionsSchema, modesOf } from './run/options.js';
export type { DemoInput, DemoOptions, ModeChoice } from './run/options.js';
export { registry } from './run/registry.js';
export type { DemoResult, FaultMark, WorkloadResult } from './run/result.js';
export type { DemoDeps } from './run/run-demo.js';
export type { WorkloadProgress } from './run/run-workload.js';
export type { FaultPlanOptions, TimedFault } from './run/schedule.js';
export { ExpectationError, Expectations } from './suite/expectations.js';
export type { Outcome, StatementRecord, StepResult, TestFailure, TestResult } from './suite/result.js';
export { CircuitBreaker, CircuitOpenError } from './resilience/circuit-breaker.js';
export type { CircuitBreakerOptions, CircuitState } from './resilience/circuit-breaker.js';
export { OperationError, ResilientSessions, sqlErrorOf } from './resilience/resilient-sessions.js';
export type { ResilientSessionsOptions } from './resilience/resilient-sessions.js';
export { RetriesExhaustedError, retry, RetryBudget } from './resilience/retry.js';
export type { RetryOptions } from './resilience/retry.js';
export { runSqlTransaction } from './resilience/run-sql-transaction.js';
export type { SqlTransactionEnd, SqlTransactionOptions } from './resilience/run-sql-transaction.js';
export { anomalies } from './schedule/anomalies/anomalies.js';
export { interleave } from './schedule/interleave.js';
export type { Interleaved, Made, Move } from './schedule/interleave.js';
export { hermitage } from './schedule/isolation/hermitage.js';
export type { Anomaly } from './schedule/isolation/hermitage.js';
export { isolationProfiles } from './schedule/isolation/isolation-profiles.js';
export type { IsolationProfile } from './schedule/isolation/isolation-profiles.js';
export { probeIsolation } from './schedule/isolation/probe-isolation.js';
export type { AnomalyVerdict, ProbeOptions } from './schedule/isolation/probe-isolation.js';
export { findFailingOrder } from './schedule/orders/find-failing-order.js';
export type { FindFailingOrderOptions, FoundOrder } from './schedule/orders/find-failing-order.js';
export { parseSchedule, ScheduleSyntaxError } from './schedule/parse-schedule.js';
export type { Schedule } from './schedule/parse-schedule.js';
export { recordSchedule, runSchedule, ScheduleError } from './schedule/run-schedule.js';
export type { RunScheduleOptions, ScheduleRun } from './schedule/run-schedule.js';
export { describeSandbox } from './schedule/sandbox/describe-sandbox.js';
export type { Permission } from './schedule/sandbox/permissions.js';
export { planSandbox, SandboxError } from './schedule/sandbox/plan-sandbox.js';
export type { Rejection, SandboxOptions, SandboxPlan } from './schedule/sandbox/plan-sandbox.js';
export type { ScheduleWarning } from './schedule/schedule-run.js';
export type { SourceLine } from './suite/result.js';
export { Barrier, BarrierError } from './session/barrier.js';
export type { BarrierOptions } from './session/barrier.js';
export { Broadcast } from './session/broadcast.js';
export type { BroadcastOptions, WaitOptions } from './session/broadcast.js';
export { Coordinator } from './session/coordinator.js';
export type { CoordinatorOptions, MemberState, MemberStatus } from './session/coordinator.js';
export { openSessions } from './session/open-sessions.js';
export type { OpenSessionsOptions, Sessions } from './session/open-sessions.js';
export { SessionPool } from './session/session-pool.js';
export type { PooledSession, SessionPoolOptions } from './session/session-pool.js';
export { SessionError } from './session/session.js';
export type { IsolationLevel, Session, SessionEvent, SessionOptions, StepOptions } from './session/session.js';
export type { Step, StepOutcome } from './session/step.js';
export { runTest } from './suite/run-test.js';
export type { RunTestDeps, RunTestOptions } from './suite/run-test.js';
export { defineTest } from './suite/test.js';
export type { PerProduct, Test, TestContext, TestDefinition } from './suite/test.js';
export { suiteTests } from './suites/all-tests.js';
export { CapabilityMissingError } from './sql/capabilities.js';
export type { Capability, SqlProduct } from './sql/capabilities.js';
export type { ConnectOptions, QueryOptions, SqlConnection, SqlResult, SqlServer, SqlValue } from './sql/connection.js';
export type { ErrorClass } from './sql/error-class.js';
export type { LockWait } from './sql/lock-wait.js';
export { openSqlServer } from './sql/open-sql-server.js';
export type { SqlServerDeps } from './sql/open-sql-server.js';
export { ServerAddressError } from './sql/server-address.js';
export type { SqlServerOptions } from './sql/server-address.js';
export { SqlError } from './sql/sql-error.js';
export type { SqlErrorFields } from './sql/sql-error.js';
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
export { rawTargetOf } from './target/tikv/client-target.js';
export { txnTargetOf } from './target/tikv/client-txn-target.js';
export type { CallTiming, TransactionalClient, TxnTargetOptions } from './target/tikv/client-txn-target.js';
export type {
  KeyTruth,
  KeyWrite,
  SnapshotHandle,
  TransactionBody,
  TransactionHandle,
  TransactionMode,
  TxnReads,
  TxnTarget,
} from './target/txn-target.js';
export { BrokenPromise } from './workload/broken-promise.js';
export type { Invariant, Judgement } from './workload/invariant.js';
export { judgeRawHistory } from './workload/plans/judge-raw-history.js';
export { judgeWatches } from './workload/plans/judge-revisions.js';
export type { Change, RevisionedAnswer, RevisionedCall } from './workload/plans/judge-revisions.js';
export { drawRegisterCall } from './workload/plans/register-call.js';
export type { RegisterCall } from './workload/plans/register-call.js';
export { RevisionedRegisters } from './workload/plans/revisioned-registers.js';
export type { PerformRegisterCall, RevisionedRegistersOptions } from './workload/plans/revisioned-registers.js';
export type { LatencySummary } from './workload/measure/latency-recorder.js';
export { RunStatistics } from './workload/measure/run-statistics.js';
export type { Stall } from './workload/measure/run-statistics.js';
export type { TimelinePoint } from './workload/measure/timeline.js';
export { drawRawCall } from './workload/plans/raw-call.js';
export type { RawCall, RawCallMix } from './workload/plans/raw-call.js';
export { RawSession } from './workload/raw-registers/raw-session.js';
export type { RawSessionParts } from './workload/raw-registers/raw-session.js';
export type { RunLimits } from './workload/run-workers.js';
export { bank } from './workload/transactions/bank.js';
export type { BankOptions } from './workload/transactions/bank.js';
export { judgeTransactions } from './workload/transactions/judge-transactions.js';
export type { JudgeOptions, Outcomes, TransactionsVerdict } from './workload/transactions/judge-transactions.js';
export { elementsOf, listAppend } from './workload/transactions/list-append.js';
export type { ListAppendOptions } from './workload/transactions/list-append.js';
export { registers } from './workload/transactions/registers.js';
export type { RegistersOptions } from './workload/transactions/registers.js';
export { TransactionSession } from './workload/transactions/transaction-session.js';
export type { SessionStyle } from './workload/transactions/transaction-session.js';
export type {
  Evidence,
  PlannedTransaction,
  TransactionWorkload,
} from './workload/transactions/transaction-workload.js';
export type { Workload, WorkloadEnvironment, WorkloadJob, WorkloadSettings } from './workload/workload.js';
export { sqlBank } from './workload/sql/bank.js';
export type { SqlBankOptions } from './workload/sql/bank.js';
export { runSqlWorkload } from './workload/sql/run-sql-workload.js';
export type { RunSqlWorkloadOptions, SqlWorkloadResult } from './workload/sql/run-sql-workload.js';
export type { SqlOperation, OperationEnd, SqlWorkload, SqlWorkloadRun } from './workload/sql/sql-workload.js';
export { sqlWorkloads } from './workload/sql/sql-workloads.js';
export { connected, connectionHandlers, connectionStates, releaseConnection } from './workflow/connection-states.js';
export type { ConnectionContext, ConnectionState } from './workflow/connection-states.js';
export { eachOf, runTogether } from './workflow/run-together.js';
export type { RunTogetherOptions, TogetherRun } from './workflow/run-together.js';
export { runWorkflow, WorkflowError } from './workflow/run-workflow.js';
export type { RunWorkflowOptions, TraceEntry, WorkflowRun } from './workflow/run-workflow.js';
export { standardWorkflow } from './workflow/standard-workflow.js';
export { defineWorkflow, WorkflowDefinitionError } from './workflow/workflow.js';
export type { StateHandler, StateScope, WorkflowDefinition } from './workflow/workflow.js';
export type { CoreWorkload } from './workload/ycsb/core-workloads.js';

// Current functions that also accept deprecated argument forms.
export { formatSummary, planFaults, renderReport, runDemo } from './deprecated/demo.js';
export type { MinimalTarget } from './deprecated/demo-target.js';
export type { MinimalClient, MinimalRawTarget, MinimalTxnTarget } from './deprecated/minimal-client.js';
export { openClusterTarget, openEmbeddedTarget } from './deprecated/open-targets.js';

// Deprecated names.
export { modeOf } from './deprecated/demo.js';
export type { Format1Result, Mode } from './deprecated/demo.js';
export type { DemoTarget } from './deprecated/demo-target.js';
export { describeFault, faultNames, parseFaults } from './deprecated/faults.js';
export type { FaultAction, FaultName } from './deprecated/faults.js';
export {
  latest,
  loadRecords,
  OperationSource,
  performRaw,
  performTransaction,
  recordKey,
  runWorkload,
  scrambledZipfian,
  TransactionJournal,
  uniform,
  uniqueValue,
  verifyRun,
  verifyTransactions,
  workloads,
  ycsbTheta,
  Zipfian,
} from './deprecated/ycsb.js';
export type { KeyChooser, MeasuredKind, Operation, OperationKind, TxnMode, WorkloadName } from './deprecated/ycsb.js';
