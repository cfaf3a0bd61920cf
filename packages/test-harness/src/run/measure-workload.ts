import { SeededRandom } from '@tikv-client/runtime';
import type { Clock, Logger } from '@tikv-client/runtime';
import { AttemptStatistics, RunStatistics } from '@tikv-client/workloads';
import type { Invariant, RunLimits, Target, Workload } from '@tikv-client/workloads';
import { labelOf, undeterminedCode } from '@tikv-client/workloads/internal';
import type { DemoOptions } from './options.js';
import type { FaultMark, WorkloadResult } from './result.js';
import { logWorkload } from './log-workload.js';
import { underFaults } from './under-faults.js';
import { verifyWorkload } from './verify-workload.js';

/** The state of a running workload, for a progress display. */
export interface WorkloadProgress {
  /** The workload's mode and name, such as `txn bank`. */
  readonly label: string;
  /** A short description of the workload. */
  readonly title: string;
  /** The current phase: loading data, running operations, or checking invariants. */
  readonly phase: 'load' | 'run' | 'verify';
  /** A description of the loading progress, if the workload reports one. */
  readonly note?: string | undefined;
  /** The live measurements. Undefined while loading. */
  readonly statistics: RunStatistics | undefined;
  /** The duration or number of operations after which the workload stops. */
  readonly limits: RunLimits;
  /** The faults injected so far. */
  readonly faults: readonly FaultMark[];
}

export interface MeasureWorkloadDeps {
  readonly clock: Clock;
  readonly target: Target;
  readonly signal: AbortSignal;
  readonly onProgress: (progress: WorkloadProgress) => void;
  /** The logger for faults and invariants. */
  readonly logger?: Logger | undefined;
}

/** Loads one workload under a separate key prefix, runs it under faults, heals them, and checks its invariants. */
export async function measureWorkload(
  workload: Workload,
  limits: RunLimits,
  faultNames: readonly string[],
  options: DemoOptions,
  { clock, target, signal, onProgress, logger }: MeasureWorkloadDeps,
): Promise<WorkloadResult> {
  const { mode, title } = workload;
  const label = labelOf(workload);
  const random = new SeededRandom(options.seed).fork(label);
  const prefix = Buffer.concat([target.prefix, Buffer.from(`${label.toLowerCase().replace(' ', '/')}/`)]);
  const below = (key: Uint8Array): Uint8Array => Buffer.concat([prefix, key]);
  const attempts = new AttemptStatistics();
  const accounts = Math.min(options.accounts, (target.mostKeys ?? Infinity) - 1);
  const marks: FaultMark[] = [];
  const report = (phase: WorkloadProgress['phase'], statistics?: RunStatistics, note?: string): void =>
    onProgress({ label, title, phase, note, statistics, limits, faults: marks });
  const say = (note: string): void => report('load', undefined, note);
  const job = workload.open({ clock, settings: { ...options, accounts }, target, prefix, random, signal, say });
  const client = await target.connect({
    interceptors: [attempts.interceptor, ...job.interceptors],
    atomic: job.atomic,
    timeoutMs: options.callTimeoutMs,
  });
  try {
    report('load');
    await target.split?.(mode, job.borders.map(below));
    await job.load(client);

    const statistics = new RunStatistics(clock.monotonic());
    report('run', statistics);
    await underFaults(
      {
        faults: target.faults,
        names: faultNames,
        durationMs: limits.durationMs,
        mode,
        keys: job.keys.map(below),
        clock,
        random: random.fork('faults'),
        startedAt: statistics.startedAt,
        marks,
        logger,
      },
      () => job.run(client, limits, statistics),
    );

    const counts = { attempts: attempts.counts(), backoffs: client.backoffs(), locksResolved: attempts.locksResolved };
    report('verify', statistics);
    const verifyFrom = clock.monotonic();
    const invariants = await verifyWorkload(job, client, { mode, clock });
    const result = resultOf(workload, statistics, counts, marks, invariants, (clock.monotonic() - verifyFrom) / 1000);
    logWorkload(result, logger);
    return result;
  } finally {
    await client.close();
  }
}

/** Builds a workload's result from its measurements and invariants. */
export function resultOf(
  { mode, name, title }: Pick<WorkloadResult, 'mode' | 'name' | 'title'>,
  statistics: RunStatistics,
  { attempts, backoffs, locksResolved }: Pick<WorkloadResult, 'attempts' | 'backoffs' | 'locksResolved'>,
  faults: readonly FaultMark[],
  invariants: WorkloadResult['invariants'],
  verifySeconds: number,
): WorkloadResult {
  const seconds = ((statistics.endedAt ?? statistics.startedAt) - statistics.startedAt) / 1000;
  const { stretchMs, points } = statistics.timeline.points();
  const regionErrors = sum(Object.values(attempts.regionErrors));
  const failedCalls = sum([...statistics.errors.values()]);
  return {
    mode,
    name,
    workload: name,
    title,
    seconds,
    loadSeconds:
      statistics.loadEndedAt === undefined ? seconds : (statistics.loadEndedAt - statistics.startedAt) / 1000,
    operations: statistics.operations,
    operationsPerSecond: seconds > 0 ? statistics.operations / seconds : 0,
    latency: statistics.latency.summary(),
    byKind: Object.fromEntries([...statistics.byKind].map(([kind, latency]) => [kind, latency.summary()])),
    stall: statistics.stall,
    attempts,
    backoffs,
    regionErrorsHealed: Math.max(0, regionErrors - (statistics.errors.get(regionErrorCode) ?? 0)),
    failedCalls,
    errors: Object.fromEntries(statistics.errors),
    conflicts: statistics.conflicts,
    locksResolved,
    undetermined: statistics.errors.get(undeterminedCode) ?? 0,
    faults,
    stretchMs,
    timeline: points,
    invariants: statistics.operations > 0 && failedCalls === statistics.operations ? [...invariants, idle] : invariants,
    verifySeconds,
  };
}

/**
 * The inconclusive invariant of a run in which no call succeeded. All other invariants hold trivially in such a run.
 */
const idle: Invariant = {
  name: 'something was done',
  title: 'at least one call succeeded',
  result: 'unknown',
  detail: 'no call succeeded, so the other invariants were not tested',
  findings: [],
};

/** The `code` of a call that failed with a region error. */
const regionErrorCode = 'REGION_ERROR';

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, number) => total + number, 0);
}
