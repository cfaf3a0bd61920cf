import { systemClock } from '@tikv-client/runtime';
import { Coordinator } from './coordinator.js';
import type { CoordinatorOptions, MemberStatus } from './coordinator.js';
import { runWorkflow } from './run-workflow.js';
import type { RunWorkflowOptions, WorkflowRun } from './run-workflow.js';

/** A function that runs one workflow of a group. It receives its run options and the group's coordinator. */
type Member<Context> = (options: RunWorkflowOptions, coordinator: Coordinator) => Promise<WorkflowRun<Context>>;

/** The result of {@link runTogether}. */
export interface TogetherRun<Name extends string, Context> {
  /** The overall outcome: `failed` if any member failed. */
  readonly outcome: 'completed' | 'failed';
  /** Each member's result, by name. */
  readonly runs: Readonly<Record<Name, WorkflowRun<Context>>>;
  /** Each member's final status. */
  readonly statuses: readonly MemberStatus[];
}

/** Options of {@link runTogether}. The run options apply to each member. */
export interface RunTogetherOptions extends RunWorkflowOptions, Pick<CoordinatorOptions, 'onFailure'> {
  /** How long members wait for each other, in milliseconds. Default 30,000. */
  readonly waitTimeoutMs?: number | undefined;
}

/**
 * Runs workflows concurrently. By default a failure affects only its own member. With `onFailure: 'stop'` it aborts the
 * others.
 *
 * Members can use the coordinator to report readiness, wait for each other, meet at barriers and exchange events.
 *
 * @example
 * const { outcome, runs } = await runTogether(eachOf(workflow, { a: contextA, b: contextB }));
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

/** Builds members for {@link runTogether} that run the same workflow, one for each context. */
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
