import type { Clock, Logger, Random } from '@tikv-client/runtime';
import { runSchedule } from '@tikv-client/simulator';
import { performFault } from './perform-fault.js';
import type { FaultMark } from './result.js';
import { planFaults } from './schedule.js';
import type { FaultPlanOptions } from './schedule.js';

/** The period over which faults are spread if a workload has only an operation limit. */
const faultsWithinMs = 8000;

export interface UnderFaultsOptions extends Omit<FaultPlanOptions, 'faults' | 'durationMs'> {
  /** Undefined injects no faults. */
  readonly faults: FaultPlanOptions['faults'] | undefined;
  readonly durationMs: number | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly startedAt: number;
  /** An array to which the time and description of each injected fault are appended. */
  readonly marks: FaultMark[];
  readonly logger?: Logger | undefined;
}

/** Injects faults while `work` runs. All of them are healed when it finishes or calls `heal`. */
export async function underFaults<T>(
  options: UnderFaultsOptions,
  work: (heal: () => Promise<void>) => Promise<T>,
): Promise<T> {
  const { faults, durationMs = faultsWithinMs, clock, random, startedAt, marks, logger } = options;
  const over = new AbortController();
  const plan = faults === undefined ? [] : planFaults({ ...options, faults, durationMs }, random);
  const { signal } = over;
  const schedule = runSchedule(plan, (timed) => performFault(timed, { clock, signal, startedAt, marks, logger }), {
    clock,
    signal,
  }).catch((error: unknown) => {
    if (error !== over.signal.reason) throw error;
  });
  const heal = async (): Promise<void> => {
    over.abort(new Error('the workload is over'));
    await schedule;
  };
  try {
    return await work(heal);
  } finally {
    await heal();
  }
}
