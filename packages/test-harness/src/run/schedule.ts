import type { Random } from '@tikv-client/runtime';
import { randomSchedule } from '@tikv-client/simulator';
import type { Schedule } from '@tikv-client/simulator';
import type { KeyMode, RunLimits, TargetFault, TargetFaults } from '@tikv-client/workloads';
import { defaultTikvFaults } from '../config/default-faults.js';
import { etcdFaultNames } from '../target/etcd/etcd-faults.js';
import { isReal } from './options.js';
import type { DemoOptions } from './options.js';

/** The faults of a run: those in the options, or the target's defaults. */
export function faultsOf({ faults, pd, etcd }: Pick<DemoOptions, 'faults' | 'pd' | 'etcd'>): readonly string[] {
  return faults ?? (isReal({ pd, etcd }) ? [] : etcd === undefined ? defaultTikvFaults : etcdFaultNames);
}

/** How many times each brief, mild fault is injected per workload. Any other fault is injected once. */
const frequent: Readonly<Record<string, number>> = { split: 2, 'transfer-leader': 4 };

/** A fault lasts this fraction of the workload, up to `maxFaultMs`. */
const faultFraction = 0.2;
const maxFaultMs = 2000;

/** A fault and its duration. */
export interface TimedFault {
  /** The fault to inject. */
  readonly fault: TargetFault;
  /** The time until the fault is healed, in milliseconds. */
  readonly durationMs: number;
}

/** The options of `planFaults`. */
export interface FaultPlanOptions {
  /** The target's catalogue of faults. */
  readonly faults: TargetFaults;
  /** The names of the faults to plan. */
  readonly names: readonly string[];
  /** The duration of the workload, in milliseconds. */
  readonly durationMs: number;
  /** The key space that the workload uses. */
  readonly mode: KeyMode;
  /** Keys of the workload, at which faults such as splits are aimed. */
  readonly keys: readonly Uint8Array[];
}

/** Plans the faults of one workload at random times. Each is healed before the workload finishes. */
export function planFaults(
  { faults, names, durationMs, mode, keys }: FaultPlanOptions,
  random: Random,
): Schedule<TimedFault> {
  const lasting = Math.min(maxFaultMs, durationMs * faultFraction);
  return names
    .flatMap((name) =>
      randomSchedule(random, {
        durationMs: Math.max(0, durationMs - lasting),
        count: frequent[name] ?? 1,
        draw: () => ({ action: { fault: faults.draw(name, random, mode, keys), durationMs: lasting } }),
      }),
    )
    .sort((a, b) => a.atMs - b.atMs);
}

/** The time that the workloads share if no limits are given, chosen so that the demo finishes within a minute. */
const budgetMs = 51_000;
/** The longest duration of a workload without explicit limits. */
const maxWorkloadMs = 5000;
const minWorkloadMs = 500;

export interface Progress {
  /** The number of remaining workloads, including the next one. */
  readonly left: number;
  readonly done: ReadonlyArray<{ readonly seconds: number }>;
  readonly elapsedMs: number;
}

/**
 * The limits of the next workload: those requested, or its share of the remaining budget after the expected overhead.
 */
export function limitsOf({ durationMs, operations }: RunLimits, { left, done, elapsedMs }: Progress): RunLimits {
  if (durationMs !== undefined || operations !== undefined) return { durationMs, operations };
  const ranMs = done.reduce((sum, { seconds }) => sum + seconds * 1000, 0);
  const overheadMs = done.length === 0 ? 1000 : (elapsedMs - ranMs) / done.length;
  const share = (budgetMs - elapsedMs) / left - overheadMs;
  return { durationMs: Math.floor(Math.min(maxWorkloadMs, Math.max(minWorkloadMs, share))) };
}
