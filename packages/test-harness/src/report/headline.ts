import type { Invariant } from '@tikv-client/workloads';
import { labelOf } from '@tikv-client/workloads/internal';
import type { DemoResult, WorkloadResult } from '../run/result.js';

/** What a person wants to know first, in words that every report uses. */
export interface Headline {
  readonly verdict: string;
  /** A number and what it counts. */
  readonly figures: ReadonlyArray<readonly [value: string, of: string]>;
  /** The longest time in which no call ended well; undefined where nothing ran. */
  readonly stall: string | undefined;
}

export function headlineOf(result: DemoResult): Headline {
  const { workloads } = result;
  const calls = workloads.reduce((sum, { operations }) => sum + operations, 0);
  const failed = workloads.reduce((sum, { failedCalls }) => sum + failedCalls, 0);
  const invariants = workloads.flatMap((workload) => workload.invariants);
  const held = invariants.filter((invariant) => invariant.result === 'held').length;
  const faults = workloads.reduce((sum, row) => sum + row.faults.filter(({ error }) => error === undefined).length, 0);
  return {
    verdict: verdictOf(result, invariants),
    figures: [
      [`${held} of ${invariants.length}`, 'invariants held'],
      [counted(calls), `calls, ${counted(failed)} failed`],
      [counted(faults), faults === 1 ? 'fault' : 'faults'],
    ],
    stall: worstStall(workloads),
  };
}

function verdictOf({ ok, interrupted, workloads, failure }: DemoResult, invariants: readonly Invariant[]): string {
  const count = (of: Invariant['result']): number => invariants.filter(({ result }) => result === of).length;
  if (count('violated') > 0) return `NOT OK: ${several(count('violated'), 'invariant')} violated`;
  if (count('unknown') > 0) return `NOT OK: ${several(count('unknown'), 'invariant')} could not be checked`;
  if (failure !== undefined) return `NOT OK: ${failure}`;
  if (interrupted && workloads.length === 0) return 'interrupted before a workload was through';
  if (interrupted)
    return `interrupted in or after ${counted(workloads.length)} ${workloads.length === 1 ? 'workload' : 'workloads'}, with no invariant violated`;
  return ok ? 'OK: every invariant held' : 'NOT OK';
}

function worstStall(workloads: readonly WorkloadResult[]): string | undefined {
  const worst = workloads.reduce<WorkloadResult | undefined>(
    (most, row) => (most === undefined || row.stall.ms > most.stall.ms ? row : most),
    undefined,
  );
  if (worst === undefined) return undefined;
  const { atMs, ms } = worst.stall;
  const meanwhile = worst.faults.filter(
    (fault) => fault.error === undefined && fault.atMs < atMs + ms && (fault.untilMs ?? fault.atMs + 200) > atMs,
  );
  const why = meanwhile.length === 0 ? '' : `: ${[...new Set(meanwhile.map(({ what }) => what))].join(', ')}`;
  return `${seconds(ms)} without a successful call, in ${labelOf(worst)} after ${seconds(atMs)}${why}`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(ms < 995 ? 2 : 1)} s`;
}

/** `1 test`, `1,234 tests`. */
export function several(number: number, what: string): string {
  return `${counted(number)} ${what}${number === 1 ? '' : 's'}`;
}

/** 1234567 as 1,234,567. */
export function counted(number: number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}
