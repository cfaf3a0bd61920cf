import type { Invariant } from '@tikv-client/workloads';
import { labelOf } from '@tikv-client/workloads/internal';
import type { DemoResult, WorkloadResult } from '../run/result.js';

/** The summary that the terminal output and the HTML report share. */
export interface Headline {
  /** The verdict in one line, starting with `OK`, `FAILED`, `INCONCLUSIVE` or `INTERRUPTED`. */
  readonly verdict: string;
  /** The main figures, each as a formatted number and its label. */
  readonly figures: ReadonlyArray<readonly [value: string, of: string]>;
  /** Explains why failed calls do not contradict a verdict of `OK`. Undefined for other verdicts, or if none failed. */
  readonly note?: string | undefined;
  /** A description of the longest period without a successful call. Undefined if no workload ran. */
  readonly stall: string | undefined;
}

/** Returns the verdict and the main figures of a result. */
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
    note: result.ok && failed > 0 ? noteOnFailures(faults) : undefined,
    stall: worstStall(workloads),
  };
}

function noteOnFailures(faults: number): string {
  const why = faults > 0 ? 'Some calls are expected to fail under faults.' : 'A failed call is not a violation.';
  return `${why} The checks cover the failed calls too.`;
}

function verdictOf({ ok, interrupted, workloads, failure }: DemoResult, invariants: readonly Invariant[]): string {
  const count = (of: Invariant['result']): number => invariants.filter(({ result }) => result === of).length;
  if (count('violated') > 0) return `FAILED: ${plural(count('violated'), 'invariant')} violated`;
  if (failure !== undefined) return `FAILED: ${failure}`;
  if (count('unknown') > 0) return `INCONCLUSIVE: ${plural(count('unknown'), 'invariant')} could not be checked`;
  if (interrupted && workloads.length === 0) return 'INTERRUPTED: no workload finished';
  if (interrupted) return `INTERRUPTED: no invariant violated in ${plural(workloads.length, 'workload')}`;
  return ok ? 'OK: all invariants held' : 'FAILED';
}

function worstStall(workloads: readonly WorkloadResult[]): string | undefined {
  const worst = workloads.reduce<WorkloadResult | undefined>(
    (max, row) => (max === undefined || row.stall.ms > max.stall.ms ? row : max),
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
export function plural(number: number, what: string): string {
  return `${counted(number)} ${what}${number === 1 ? '' : 's'}`;
}

/** 1234567 as 1,234,567. */
export function counted(number: number): string {
  return String(number).replace(/\B(?=(\d{3})+$)/g, ',');
}
