import { ConfigError } from '@tikv-client/errors';
import { hasFakeTimers } from '@tikv-client/runtime/internal';
import { smallestPart } from '@tikv-client/simulator';
import { faultKinds, formatFault } from '../plan/fault.js';
import type { Fault, FaultKind, Plan } from '../plan/fault.js';
import { FaultPlanner } from '../plan/fault-planner.js';
import { runPlan } from '../run/run-plan.js';
import type { Run } from '../run/run-plan.js';
import type { RunFailure } from '../run/run-failure.js';
import type { Settings } from '../run/settings.js';
import { errorName } from '../story/show.js';
import { failureError, nondeterminismError } from './report.js';
import { SimulationError } from './simulation-error.js';

/** The totals of a simulation that passed. */
export interface SimulationResult {
  /** The number of different runs: one without faults, and one for each seed. */
  readonly runs: number;
  /** The number of requests that the processes sent. */
  readonly requests: number;
  /** The number of faults that struck, by kind. */
  readonly faults: Readonly<Record<FaultKind, number>>;
  /** The number of processes that exited with a client's error that a fault explains. */
  readonly explainedErrors: number;
  /** The number of processes that finished after their `signal` had aborted. They may have skipped assertions. */
  readonly stoppedProcesses: number;
}

type Execute = (plan: Plan) => Promise<Run>;

const maxShrinkRuns = 16;

const noRuns: SimulationResult = {
  runs: 0,
  requests: 0,
  faults: Object.fromEntries(faultKinds.map((kind) => [kind, 0])) as Record<FaultKind, number>,
  explainedErrors: 0,
  stoppedProcesses: 0,
};

/** Runs the application without faults and then with each seed, until a run fails. */
export async function simulate<Client, State>(settings: Settings<Client, State>): Promise<SimulationResult> {
  if (hasFakeTimers()) {
    throw new ConfigError('timers', 'a simulation cannot run under fake timers; restore the real timers first');
  }
  const execute: Execute = (plan) => runPlan(settings, plan);
  if (settings.replay !== undefined) return replay(execute, settings.replay);

  const withoutFaults: Plan = { seed: 0, faults: [] };
  const baseline = await execute(withoutFaults);
  assertSame(baseline, await execute(withoutFaults));
  if (baseline.failure !== undefined) throw failureError(baseline, baseline.failure);
  assertRequests(baseline);

  const planner = new FaultPlanner(settings.faults, baseline.logs);
  let result = add(noRuns, baseline);
  for (let seed = 1; seed <= settings.seeds; seed += 1) {
    const run = await execute(planner.plan(seed));
    if (run.failure !== undefined) throw await shrink(execute, run, run.failure);
    result = add(result, run);
  }
  if (settings.seeds > 0 && settings.faults.length > 0 && Object.values(result.faults).every((count) => count === 0)) {
    throw new SimulationError('untested', 'no fault struck; use more seeds, more kinds of fault or a larger cluster');
  }
  return result;
}

async function replay(execute: Execute, plan: Plan): Promise<SimulationResult> {
  const run = await execute(plan);
  if (run.failure !== undefined) throw failureError(run, run.failure, Infinity);
  assertRequests(run);
  const missed = plan.faults.find((fault) => !run.struck.includes(fault));
  if (missed === undefined) return add(noRuns, run);
  const advice = 'because the requests or the cluster have changed; remove the option replay';
  throw new SimulationError('untested', `the fault ${formatFault(missed)} did not strike, ${advice}`);
}

/** Removes the faults that a failure does not need, checks that the rest repeats it, and returns its error. */
async function shrink(execute: Execute, run: Run, failure: RunFailure): Promise<SimulationError> {
  let smallest = { run, failure };
  const failsAlike = async (faults: readonly Fault[]): Promise<boolean> => {
    const next = await execute({ seed: run.plan.seed, faults });
    if (next.failure?.kind !== failure.kind || errorName(next.failure.cause) !== errorName(failure.cause)) return false;
    smallest = { run: next, failure: next.failure };
    return true;
  };
  await smallestPart(run.plan.faults, failsAlike, maxShrinkRuns);
  assertSame(smallest.run, await execute(smallest.run.plan));
  return failureError(smallest.run, smallest.failure);
}

function assertSame(first: Run, second: Run): void {
  if (first.hash !== second.hash) throw nondeterminismError(first, second);
}

function assertRequests({ requests }: Run): void {
  if (requests > 0) return;
  const advice = "await the calls of the process's client, or create a client with its endpoints and deps";
  throw new SimulationError('untested', `no process read or wrote the simulated cluster; ${advice}`);
}

function add(totals: SimulationResult, run: Run): SimulationResult {
  const faults = { ...totals.faults };
  for (const { kind } of run.struck) faults[kind] += 1;
  return {
    runs: totals.runs + 1,
    requests: totals.requests + run.requests,
    faults,
    explainedErrors: totals.explainedErrors + run.gaveUp,
    stoppedProcesses: totals.stoppedProcesses + run.stopped,
  };
}
