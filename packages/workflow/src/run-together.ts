import { systemClock } from '@tikv-client/runtime';
import { Coordinator } from './coordinator.js';
import type { CoordinatorOptions, MemberStatus } from './coordinator.js';
import { runWorkflow } from './run-workflow.js';
import type { RunWorkflowOptions, WorkflowRun } from './run-workflow.js';

/** One of several workflows: what it runs, given its options and, in coordinated mode, what it shares with the others. */
type Member<Context> = (options: RunWorkflowOptions, coordinator: Coordinator) => Promise<WorkflowRun<Context>>;

export interface TogetherRun<Name extends string, Context> {
  /** `failed` when any of them did. */
  readonly outcome: 'completed' | 'failed';
  readonly runs: Readonly<Record<Name, WorkflowRun<Context>>>;
  readonly statuses: readonly MemberStatus[];
}

export interface RunTogetherOptions extends RunWorkflowOptions, Pick<CoordinatorOptions, 'onFailure'> {
  /** How long members wait for each other. Default 30,000. */
  readonly waitTimeoutMs?: number | undefined;
}

/**
 * Runs workflows at the same time. By itself a failure stays with the one that failed; with `onFailure: 'stop'` the others are
 * aborted. Members may use the coordinator: to tell that they are ready, to wait until all are, to meet at barriers, to tell
 * each other things.
 */
export async function runTogether<const Name extends string, Context>(
  members: Readonly<Record<Name, Member<Context>>>,
  options: RunTogetherOptions = {},
): Promise<TogetherRun<Name, Context>> {
  const { onFailure, waitTimeoutMs, clock = systemClock, signal, ...each } = options;
  const names = Object.keys(members) as Name[];
  const coordinator = new Coordinator(names, { onFailure, timeoutMs: waitTimeoutMs, clock });
  const signals = signal === undefined ? [coordinator.signal] : [coordinator.signal, signal];
  const runs = await Promise.all(
    names.map(async (name) => {
      const run = await members[name]({ ...each, clock, signal: AbortSignal.any(signals) }, coordinator);
      coordinator.report(name, run.outcome, run.error);
      return [name, run] as const;
    }),
  );
  return {
    outcome: runs.every(([, { outcome }]) => outcome === 'completed') ? 'completed' : 'failed',
    runs: Object.fromEntries(runs) as Record<Name, WorkflowRun<Context>>,
    statuses: coordinator.statuses,
  };
}

/** The same workflow for each of several contexts: `runTogether(eachOf(standardWorkflow, { a: …, b: … }))`. */
export function eachOf<const Name extends string, State extends string, Context>(
  definition: Parameters<typeof runWorkflow<State, Context>>[0],
  contexts: Readonly<Record<Name, Context>>,
): Record<Name, Member<Context>> {
  const entries = Object.entries<Context>(contexts).map(([name, context]): [string, Member<Context>] => [
    name,
    (options) => runWorkflow(definition, context, options),
  ]);
  return Object.fromEntries(entries) as Record<Name, Member<Context>>;
}
