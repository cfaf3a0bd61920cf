// The built-in SQL test suites, workloads and test data.
export { delimitedText } from '../data/delimited-text.js';
export type { DelimitedOptions, Field } from '../data/delimited-text.js';
export { employee, employeeColumns, people } from '../data/people.js';
export type { Person } from '../data/people.js';
export { suiteTests } from './all-tests.js';
export { sqlBank } from '../workloads/bank.js';
export type { SqlBankOptions } from '../workloads/bank.js';
export { runSqlWorkload } from '../workloads/run-sql-workload.js';
export type { RunSqlWorkloadOptions, SqlWorkloadResult } from '../workloads/run-sql-workload.js';
export type { OperationOutcome, SqlOperation, SqlWorkload, SqlWorkloadRun } from '../workloads/sql-workload.js';
export { sqlWorkloads } from '../workloads/sql-workloads.js';
