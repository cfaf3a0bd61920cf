import { deadlineAfter, runWithin, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { completed, whyNot } from './workflow.js';
import type { StateScope, WorkflowDefinition } from './workflow.js';

export interface RunWorkflowOptions {
  /** States it may pass through: a workflow that runs in circles ends there. Default 1,000. */
  readonly maxSteps?: number | undefined;
  /** For each of `enter`, `execute` and `exit`. Default 60,000. */
  readonly stateTimeoutMs?: number | undefined;
  /** For all of it. Default: no limit. */
  readonly timeoutMs?: number | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly clock?: Clock | undefined;
  /** Told of every phase when it has ended. */
  readonly observe?: ((entry: TraceEntry) => void) | undefined;
}

/** One phase of one state. Times are the clock's, in milliseconds. */
export interface TraceEntry {
  readonly step: number;
  readonly state: string;
  readonly phase: 'enter' | 'execute' | 'exit';
  readonly startedAt: number;
  readonly durationMs: number;
  /** Of `execute`. */
  readonly next?: string | undefined;
  readonly error?: unknown;
}

/** How a workflow ended, and how it got there. */
export interface WorkflowRun<Context> {
  readonly outcome: 'completed' | 'failed';
  /** The last state that was reached. */
  readonly state: string;
  readonly error?: unknown;
  readonly context: Context;
  readonly trace: readonly TraceEntry[];
}

/** A workflow went where it may not, too far, or took too long. */
export class WorkflowError extends Error {
  override readonly name = 'WorkflowError';
  readonly state: string;

  constructor(state: string, problem: string) {
    super(`${state}: ${problem}`);
    this.state = state;
  }
}

/** Goes from state to state until `completed`. Failures are told by the result; nothing is thrown. */
export async function runWorkflow<State extends string, Context>(
  definition: WorkflowDefinition<State, Context>,
  context: Context,
  options: RunWorkflowOptions = {},
): Promise<WorkflowRun<Context>> {
  const trace: TraceEntry[] = [];
  const journey = new Journey(definition, context, options, trace);
  let error: unknown;
  try {
    await journey.travel();
  } catch (problem) {
    error = problem;
  }
  try {
    await definition.release?.(context);
  } catch (problem) {
    error ??= problem;
  }
  const end = { state: journey.state, context, trace };
  return error === undefined ? { ...end, outcome: 'completed' } : { ...end, outcome: 'failed', error };
}

class Journey<State extends string, Context> {
  state: string;
  readonly #definition: WorkflowDefinition<State, Context>;
  readonly #context: Context;
  readonly #options: RunWorkflowOptions;
  readonly #clock: Clock;
  readonly #trace: TraceEntry[];
  readonly #locals = new Map<string, Map<string, unknown>>();

  constructor(
    definition: WorkflowDefinition<State, Context>,
    context: Context,
    options: RunWorkflowOptions,
    trace: TraceEntry[],
  ) {
    this.state = definition.initial;
    this.#definition = definition;
    this.#context = context;
    this.#options = options;
    this.#clock = options.clock ?? systemClock;
    this.#trace = trace;
  }

  async travel(): Promise<void> {
    const { maxSteps = 1_000, timeoutMs = Infinity, signal } = this.#options;
    const deadline = timeoutMs === Infinity ? Infinity : deadlineAfter(this.#clock, timeoutMs);
    let state: State = this.#definition.initial;
    let previous: State | undefined;
    for (let step = 1; ; step++) {
      if (step > maxSteps) throw new WorkflowError(state, `no end after ${maxSteps} steps`);
      const late = (): Error => new WorkflowError(state, `the run took longer than ${timeoutMs} ms`);
      const next = await runWithin(
        (ends) => this.#visit(state, previous, step, ends),
        this.#clock,
        { deadline, signal },
        late,
      );
      const problem = whyNot(this.#definition, state, next);
      if (problem !== undefined) throw new WorkflowError(state, problem);
      this.state = next;
      if (next === completed) return;
      previous = state;
      state = next as State;
    }
  }

  async #visit(state: State, previous: State | undefined, step: number, signal: AbortSignal): Promise<string> {
    const handler = this.#definition.states[state];
    const scope = { state, previous, step, context: this.#context, local: this.#localOf(state) };
    const phase = <T>(
      name: TraceEntry['phase'],
      ends: AbortSignal | undefined,
      work: (all: StateScope<Context>) => T,
    ): Promise<Awaited<T>> =>
      this.#phase({ step, state, phase: name }, ends, (own) =>
        work({ ...scope, localOf: (of) => this.#localOf(of), signal: own }),
      );
    let next: string;
    try {
      await phase('enter', signal, (all) => handler.enter?.(all));
      next = await phase('execute', signal, (all) => handler.execute(all));
    } catch (error) {
      // The first failure is the one to tell; the trace has the other.
      await phase('exit', undefined, (all) => handler.exit?.(all)).catch(() => {});
      throw error;
    }
    // What has to be tidied up is, even after the time of the run.
    await phase('exit', undefined, (all) => handler.exit?.(all));
    return next;
  }

  /** A handler that does not listen to its signal is left behind: the workflow goes on without it. */
  async #phase<T>(
    which: Pick<TraceEntry, 'step' | 'state' | 'phase'>,
    ends: AbortSignal | undefined,
    work: (signal: AbortSignal) => T,
  ): Promise<Awaited<T>> {
    const { stateTimeoutMs = 60_000 } = this.#options;
    const startedAt = this.#clock.monotonic();
    const stop = new AbortController();
    const tell = (rest: Pick<TraceEntry, 'next' | 'error'>): void => {
      const entry = { ...which, startedAt, durationMs: this.#clock.monotonic() - startedAt, ...rest };
      this.#trace.push(entry);
      this.#options.observe?.(entry);
    };
    const late = (): Error => new WorkflowError(which.state, `${which.phase} took longer than ${stateTimeoutMs} ms`);
    const limits = { deadline: deadlineAfter(this.#clock, stateTimeoutMs), signal: ends };
    try {
      const begun = (async () => await work(stop.signal))();
      const result = await waitWithin(begun, this.#clock, limits, late);
      tell(which.phase === 'execute' ? { next: String(result) } : {});
      return result;
    } catch (error) {
      stop.abort(error);
      tell({ error });
      throw error;
    }
  }

  #localOf(state: string): Map<string, unknown> {
    const local = this.#locals.get(state) ?? new Map<string, unknown>();
    this.#locals.set(state, local);
    return local;
  }
}
