// Shared with sibling packages of this workspace. Not public API: it may change in any release.
export { isolationLevels } from './isolation/isolation-profiles.js';
export { orderOf } from './orders/find-failing-order.js';
export { compareOutput } from './paste/compare-output.js';
export { describeReading, describeUnused } from './paste/describe-reading.js';
export { inFile, readScheduleFile } from './paste/read-report.js';
export type { ScheduleFile } from './paste/read-report.js';
export { withOriginal } from './paste/to-schedule.js';
export { lineAfterWriting, pinCollation, recordParsedSchedule, writeAnswers } from './run/run-schedule.js';
export { chooseCollation } from './sandbox/collation.js';
export { parsePermissions } from './sandbox/permissions.js';
export { assertAllowed } from './sandbox/plan-sandbox.js';
export { describeOutcome, describeWait } from './syntax/expectation.js';
export { isIsolationLevel } from './syntax/facts.js';
export { describeValue } from './syntax/literal.js';
