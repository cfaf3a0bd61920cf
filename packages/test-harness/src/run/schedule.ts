import type { Random } from '@tikv-client/runtime';
import { randomSchedule } from '@tikv-client/simulator';
import type { Schedule } from '@tikv-client/simulator';
import type { KeyMode, RunLimits, TargetFault, TargetFaults } from '@tikv-client/workloads';
import { etcdFaultNames } from '../target/etcd/etcd-faults.js';
import { isReal } from './options.js';
import type { DemoOptions } from './options.js';

/** What happens where nobody says what. */
export const usualFaults: readonly string[] = ['split', 'transfer-leader', 'stop-store', 'pd-leaderless'];

/** The faults of a run: those asked for, or the usual ones of its system. */
export function faultsOf({ faults, pd, etcd }: Pick<DemoOptions, 'faults' | 'pd' | 'etcd'>): readonly string[] {
  return faults ?? (isReal({ pd, etcd }) ? [] : etcd === undefined ? usualFaults : etcdFaultNames);
}

/** How often a fault happens in one workload, where it is not once: these last a moment and hurt little. */
const frequent: Readonly<Record<string, number>> = { split: 2, 'transfer-leader': 4 };

/** A fault lasts this share of a workload, and no longer than that. */
const longestShare = 0.2;
const longestMs = 2000;

/** A fault, and when it is taken back. */
export interface TimedFault {
  readonly fault: TargetFault;
  readonly durationMs: number;
}

export interface FaultPlanOptions {
  readonly faults: TargetFaults;
  /** Of the catalogue. */
  readonly names: readonly string[];
  readonly durationMs: number;
  readonly mode: KeyMode;
  readonly keys: readonly Uint8Array[];
}

/** The faults of one workload, each somewhere in its time, all taken back before its end. */
export function planFaults(
  { faults, names, durationMs, mode, keys }: FaultPlanOptions,
  random: Random,
): Schedule<TimedFault> {
  const lasting = Math.min(longestMs, durationMs * longestShare);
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

/** The whole job, where no limits are given, ends within a minute, whatever the machine is busy with. */
const budgetMs = 51_000;
/** Longest run of one workload without limits. */
const usualMs = 5000;
const leastMs = 500;

export interface Progress {
  /** Workloads that are still to be run, the next one included. */
  readonly left: number;
  readonly done: ReadonlyArray<{ readonly seconds: number }>;
  readonly elapsedMs: number;
}

/** How long the next workload runs: as asked, or its part of the time that is left once loading, healing and judging are counted. */
export function limitsOf({ durationMs, operations }: RunLimits, { left, done, elapsedMs }: Progress): RunLimits {
  if (durationMs !== undefined || operations !== undefined) return { durationMs, operations };
  const ranMs = done.reduce((sum, { seconds }) => sum + seconds * 1000, 0);
  const overheadMs = done.length === 0 ? 1000 : (elapsedMs - ranMs) / done.length;
  const share = (budgetMs - elapsedMs) / left - overheadMs;
  return { durationMs: Math.floor(Math.min(usualMs, Math.max(leastMs, share))) };
}
