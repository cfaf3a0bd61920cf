import { SeededRandom } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import type { SqlServer } from '@tikv-client/sql-session';
import { runSqlWorkload } from '@tikv-client/sql-test/suites';
import type { SqlWorkload } from '@tikv-client/sql-test/suites';
import { RunStatistics } from '@tikv-client/workloads';
import type { RunLimits, TargetFaults } from '@tikv-client/workloads';
import type { FaultMark, WorkloadResult } from './result.js';
import { resultOf } from './run-workload.js';
import type { WorkloadProgress } from './run-workload.js';
import { logWorkload } from './log-workload.js';
import { underFaults } from './under-faults.js';
import { notReadBack } from './verify-workload.js';

export interface RunSqlOptions {
  readonly clients: number;
  readonly seed: number;
  /** Run first on every connection. */
  readonly prepare: readonly string[];
  readonly faultNames: readonly string[];
  /** What can go wrong on the way to this server. */
  readonly faults: TargetFaults | undefined;
}

export interface RunSqlDeps {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: WorkloadProgress) => void;
  readonly logger?: Logger | undefined;
}

/** One workload on a server for SQL, measured and told as those on keys and values are. */
export async function runSql(
  server: SqlServer,
  workload: SqlWorkload,
  limits: RunLimits,
  { clients, seed, prepare, faultNames, faults }: RunSqlOptions,
  { clock, signal, onProgress, logger }: RunSqlDeps,
): Promise<WorkloadResult> {
  const row = { mode: 'sql', name: workload.name, title: `${clients} clients` } as const;
  const statistics = new RunStatistics(clock.monotonic());
  const marks: FaultMark[] = [];
  const report = (phase: WorkloadProgress['phase']): void =>
    onProgress({ label: `sql ${row.name}`, title: row.title, phase, statistics, limits, faults: marks });
  report('run');
  const judged = underFaults(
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
        // Whoever interrupts it wants to know what was seen so far.
        until: signal,
        async beforeJudging() {
          await heal();
          report('verify');
        },
      }),
  );
  const invariants = await judged.then(
    (result) => result.invariants,
    (error: unknown) => {
      // Who never got to work has called a server that is not there, or cannot be used.
      if (statistics.operations === 0) throw error;
      if (statistics.endedAt === undefined) statistics.end(clock.monotonic());
      return [notReadBack(error)];
    },
  );
  const judgedIn = clock.monotonic() - (statistics.endedAt ?? clock.monotonic());
  const attempts = { attempts: statistics.operations, retries: 0, regionErrors: {}, failures: {} };
  const counts = { attempts, backoffs: {}, locksResolved: 0 };
  const result = resultOf(row, statistics, counts, marks, invariants, judgedIn / 1000);
  logWorkload(result, logger);
  return result;
}
