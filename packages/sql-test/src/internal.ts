// Shared with sibling packages of this workspace. Not public API: it may change in any release.
export { isSteady } from './differential/compare-runs.js';
export { describeAnswer } from './suite/answer.js';
export { isUrl } from './suite/data-location.js';
export { describeOpen, noteWaits } from './suite/open-statements.js';
export type { OpenStatement } from './suite/open-statements.js';
export { parseS3Url } from './suite/s3-bucket.js';
export { randomRunTag, schemaNameOf, withoutRunTag } from './suite/schema-name.js';
export { shorten } from './suite/show.js';
export { StepLog } from './suite/step-log.js';
export { TestFaults } from './suite/test-faults.js';
export type { Heal } from './suite/test-faults.js';
export { anomalyTests } from './suites/isolation/anomaly-matrix.js';
export type { AnomalyFound } from './suites/isolation/anomaly-matrix.js';
export { interleavingTest } from './suites/isolation/interleaving-test.js';
export { scheduleTests } from './suites/isolation/schedule-tests.js';
export { workloadTests } from './suites/workloads/workload-tests.js';
