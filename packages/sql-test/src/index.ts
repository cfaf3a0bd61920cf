// The definition, execution and comparison of SQL tests.
export { compareRuns } from './differential/compare-runs.js';
export type { ComparedRun, ResultChange, RunComparison, TestChange } from './differential/compare-runs.js';
export { compareServers } from './differential/compare-servers.js';
export type { CompareServersOptions } from './differential/compare-servers.js';
export type { ComparedServer, ComparisonOptions, ServerComparison } from './differential/comparison.js';
export { fuzzServers } from './fuzz/fuzz-servers.js';
export type { FuzzServersOptions } from './fuzz/budget.js';
export type { FuzzFeature } from './fuzz/one-server/features.js';
export type { FuzzServerResult } from './fuzz/one-server/fuzz-log.js';
export { fuzzServer } from './fuzz/one-server/fuzz-server.js';
export type { FuzzServerOptions } from './fuzz/one-server/fuzz-server.js';
export { goldenTest } from './golden/golden-test.js';
export type { GoldenTestOptions } from './golden/golden-test.js';
export { mutateTest } from './mutation/mutate-test.js';
export type { MutateTestOptions, Mutation, MutationReport } from './mutation/mutate-test.js';
export type { DataFolderOptions } from './suite/data-folder.js';
export { ExpectationError, Expectations } from './suite/expectations.js';
export type {
  OrderGroup,
  OrdersResult,
  Outcome,
  SourceLine,
  StatementRecord,
  StepResult,
  TestFailure,
  TestResult,
} from './suite/result.js';
export { runTest } from './suite/run-test.js';
export type { RunTestDeps, RunTestOptions } from './suite/run-test.js';
export { defineTest } from './suite/test.js';
export type { PerProduct, Test, TestContext, TestDefinition } from './suite/test.js';
export { connected, connectionHandlers, connectionStates, releaseConnection } from './workflow/connection-states.js';
export type { ConnectionContext, ConnectionState } from './workflow/connection-states.js';
export { standardWorkflow } from './workflow/standard-workflow.js';
export { InvalidArgumentError } from '@tikv-client/errors';
