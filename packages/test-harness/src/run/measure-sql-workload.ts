import { SeededRandom } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { SqlServer } from '@tikv-client/sql-session';
import { runSqlWorkload } from '@tikv-client/sql-test/suites';
import type { SqlWorkload } from '@tikv-client/sql-test/suites';
import { RunStatistics } from '@tikv-client/workloads';
import type { RunLimits, TargetFaults } from '@tikv-client/workloads';
import type { FaultMark, WorkloadResult } from './result.js';
import { resultOf } from './measure-workload.js';
import type { WorkloadProgress } from './measure-workload.js';
import { logWorkload } from './log-workload.js';
import { underFaults } from './under-faults.js';
import { notReadBack } from './verify-workload.js';

export interface MeasureSqlOptions {
  readonly clients: number;
  readonly seed: number;
  /** Statements that each connection runs first. */
  readonly prepare: readonly string[];
  readonly faultNames: readonly string[];
  /** The faults that this server supports. */
  readonly faults: TargetFaults | undefined;
}

export interface MeasureSqlDeps {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: WorkloadProgress) => void;
  readonly logger?: Logger | undefined;
}

/** Runs one workload on a SQL server under faults, and returns the same kind of result as a key-value workload. */
export async function measureSqlWorkload(
  server: SqlServer,
  workload: SqlWorkload,
  limits: RunLimits,
  { clients, seed, prepare, faultNames, faults }: MeasureSqlOptions,
  { clock, signal, onProgress, logger }: MeasureSqlDeps,
): Promise<WorkloadResult> {
  const row = { mode: 'sql', name: workload.name, title: `${clients} clients` } as const;
  const statistics = new RunStatistics(clock.monotonic());
  const marks: FaultMark[] = [];
  const report = (phase: WorkloadProgress['phase']): void =>
    onProgress({ label: `sql ${row.name}`, title: row.title, phase, statistics, limits, faults: marks });
  report('run');
  const finished = underFaults(
    {
      faults,
      names: faultNames,
      durationMs: limits.durationMs,
      mode: 'txn',
      keys: [],
      clock,
      random: new SeededRandom(seed).fork('faults'),
      startedAt: statistics.startedAt,
      marks,
      logger,
    },
    (heal) =>
      runSqlWorkload(server, workload, {
        ...limits,
        clients,
        seed,
        prepare,
        statistics,
        clock,
        // An interrupted run still checks the operations so far.
        until: signal,
        async beforeCheck() {
          await heal();
          report('verify');
        },
      }),
  );
  const invariants = await finished.then(
    (result) => result.invariants,
    (error: unknown) => {
      // With no operation completed, the server is unreachable or unusable, and there is nothing to report.
      if (statistics.operations === 0) throw error;
      if (statistics.endedAt === undefined) statistics.end(clock.monotonic());
      return [notReadBack(error)];
    },
  );
  const verifyMs = clock.monotonic() - (statistics.endedAt ?? clock.monotonic());
  const attempts = { attempts: statistics.operations, retries: 0, regionErrors: {}, failures: {} };
  const counts = { attempts, backoffs: {}, locksResolved: 0 };
  const result = resultOf(row, statistics, counts, marks, invariants, verifyMs / 1000);
  logWorkload(result, logger);
  return result;
}
