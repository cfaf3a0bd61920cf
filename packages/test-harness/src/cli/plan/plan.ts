import type { SqlServerOptions } from '@tikv-client/sql-session';
import type { DataFolderOptions, Test } from '@tikv-client/sql-test';
import type { SqlWorkload } from '@tikv-client/sql-test/suites';
import type { RunLimits, Workload } from '@tikv-client/workloads';
import type { EtcdLogin } from '../../config/cluster-target.js';
import type { PythonFile } from '../../plugin/python/find-python-files.js';
import type { MeasureSqlOptions } from '../../run/measure-sql-workload.js';
import type { DemoOptions } from '../../run/options.js';
import type { Shard } from '../../run/tests/order-jobs.js';
import type { CommandOutcome } from '../outcome.js';
import type { Baseline } from './baseline.js';
import type { ReplayTarget, SqlTarget } from './choose-target.js';
import type { Outputs } from './outputs.js';

/** The result of the plan step: what to execute, and where to report it. */
export type Plan = TestsPlan | ClusterWorkloadsPlan | SqlWorkloadPlan | SavedResultPlan | ToolPlan;

/** Tests to run: `run`, `isolation` and `python`. */
export interface TestsPlan {
  readonly kind: 'tests';
  readonly source: SqlTests | PythonTests | WorkloadTests;
  readonly workers: number;
  readonly repeat: number;
  readonly order: 'listed' | 'random';
  readonly seed: number;
  readonly shard: Shard | undefined;
  readonly baseline: Baseline | undefined;
  readonly replay: string;
  readonly outputs: Outputs;
}

/** Built-in suites, test modules and schedules, on a SQL server or a recording. */
export interface SqlTests {
  readonly kind: 'sql';
  readonly target: SqlTarget | ReplayTarget;
  /** The second server of a comparison. */
  readonly against?: SqlTarget | undefined;
  readonly tests: readonly Test[];
  readonly seed: number;
  /** Fraction of each test's nominal row count. */
  readonly scale: number;
  readonly timeoutMs: number;
  readonly keepFailedSchemas: boolean;
  /** Where tests put the files that the server reads. */
  readonly files?: DataFolderOptions | undefined;
  /** The file of `--record`. */
  readonly record: string | undefined;
  readonly findings: Findings | undefined;
}

/** Text that a command prints before the summary, such as the isolation matrix. */
export interface Findings {
  /** Called before the first test. */
  prepare?(): void;
  /** Called after the last test. */
  describe(): string;
}

/** Python plugins. */
export interface PythonTests extends Pick<SqlTests, 'timeoutMs' | 'keepFailedSchemas' | 'record'> {
  readonly kind: 'python';
  /** Undefined for mock connections. */
  readonly target: SqlTarget | ReplayTarget | undefined;
  /** The connection settings that handlers see in their context. */
  readonly login: SqlServerOptions;
  readonly files: readonly PythonFile[];
  readonly interpreter: string;
  /** A handler runs if its ID contains one of these strings, ignoring case. Undefined selects all. */
  readonly filters: readonly string[] | undefined;
}

/** The `workloads` suite on TiKV or etcd. */
export interface WorkloadTests {
  readonly kind: 'workloads';
  readonly options: DemoOptions;
  readonly login: EtcdLogin | undefined;
  readonly workloads: readonly Workload[];
  readonly scale: number;
}

/** Workloads on TiKV or etcd: `demo` and `workload`. */
export interface ClusterWorkloadsPlan {
  readonly kind: 'cluster-workloads';
  readonly options: DemoOptions;
  /** Kept apart from `options`, which are written into reports. */
  readonly login: EtcdLogin | undefined;
  /** Whether to announce the workloads, their progress and each result on standard output, as `demo` does. */
  readonly announces: boolean;
  readonly replay: string;
  readonly outputs: Outputs;
}

/** One workload on a SQL server: `workload`. */
export interface SqlWorkloadPlan {
  readonly kind: 'sql-workload';
  readonly target: SqlTarget;
  readonly name: string;
  readonly workload: SqlWorkload;
  readonly limits: RunLimits;
  readonly options: Omit<MeasureSqlOptions, 'faults'>;
  readonly replay: string;
  readonly outputs: Outputs;
}

/** An earlier result, which only needs reporting: `report` and `compare`. */
export interface SavedResultPlan {
  readonly kind: 'saved-result';
  readonly outcome: CommandOutcome;
  readonly outputs: Outputs;
}

/** A command that runs no tests and prints its own output, such as `list` or `cluster`. */
export interface ToolPlan {
  readonly kind: 'tool';
  /** Returns the exit code. */
  readonly execute: () => number | Promise<number>;
  readonly outputs?: undefined;
}
