import { deadlineAfter, runWithin, systemClock, waitWithin } from '@tikv-client/runtime';
import type { Clock } from '@tikv-client/runtime';
import { completed, transitionProblem } from './workflow.js';
import type { StateScope, WorkflowDefinition } from './workflow.js';

/** Options of {@link runWorkflow}. */
export interface RunWorkflowOptions {
  /** The maximum number of states to visit, which stops a workflow that loops. Default 1,000. */
  readonly maxSteps?: number | undefined;
  /** The timeout for each of `enter`, `execute` and `exit`, in milliseconds. Default 60,000. */
  readonly stateTimeoutMs?: number | undefined;
  /** The timeout for the whole run, in milliseconds. Default: no limit. */
  readonly timeoutMs?: number | undefined;
  /** Cancels the run. The current state's `exit` and the workflow's `release` still run. */
  readonly signal?: AbortSignal | undefined;
  /** The clock for timeouts and the trace. Default: the system clock. */
  readonly clock?: Clock | undefined;
  /** Called after each phase finishes. */
  readonly observe?: ((entry: TraceEntry) => void) | undefined;
}

/** The record of one phase of one state. */
export interface TraceEntry {
  /** The number of the state visit, starting at 1. */
  readonly step: number;
  /** The state's name. */
  readonly state: string;
  /** The handler function that ran. */
  readonly phase: 'enter' | 'execute' | 'exit';
  /** When the phase started, in milliseconds on the monotonic clock. */
  readonly startedAt: number;
  /** How long the phase took, in milliseconds. */
  readonly durationMs: number;
  /** The state that `execute` returned. */
  readonly next?: string | undefined;
  /** The error, if the phase failed. */
  readonly error?: unknown;
}

/** The result of a workflow run. */
export interface WorkflowRun<Context> {
  /** Whether the workflow reached `completed` and released its resources. */
  readonly outcome: 'completed' | 'failed';
  /** The last state reached. */
  readonly state: string;
  /** The first error, if the run failed. */
  readonly error?: unknown;
  /** The context as the workflow left it. */
  readonly context: Context;
  /** Every phase that ran, in order. */
  readonly trace: readonly TraceEntry[];
}

/** The error for a forbidden transition, too many steps, or a timeout. */
export class WorkflowError extends Error {
  override readonly name = 'WorkflowError';
  /** The state in which the error occurred. */
  readonly state: string;

  constructor(state: string, problem: string) {
    super(`${state}: ${problem}`);
    this.state = state;
  }
}

/**
 * Runs a workflow from its initial state until `completed`. It never rejects: the result reports any failure.
 *
 * @example
 * const { outcome, error, trace } = await runWorkflow(workflow, { attempts: 0 }, { timeoutMs: 5_000 });
 */
export async function runWorkflow<State extends string, Context>(
  definition: WorkflowDefinition<State, Context>,
  context: Context,
  options: RunWorkflowOptions = {},
): Promise<WorkflowRun<Context>> {
  const trace: TraceEntry[] = [];
  const runner = new WorkflowRunner(definition, context, options, trace);
  let error: unknown;
  try {
    await runner.run();
  } catch (problem) {
    error = problem;
  }
  try {
    await definition.release?.(context);
  } catch (problem) {
    error ??= problem;
  }
  const end = { state: runner.state, context, trace };
  return error === undefined ? { ...end, outcome: 'completed' } : { ...end, outcome: 'failed', error };
}

class WorkflowRunner<State extends string, Context> {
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

  async run(): Promise<void> {
    const { maxSteps = 1_000, timeoutMs = Infinity, signal } = this.#options;
    const deadline = timeoutMs === Infinity ? Infinity : deadlineAfter(this.#clock, timeoutMs);
    let state: State = this.#definition.initial;
    let previous: State | undefined;
    for (let step = 1; ; step++) {
      if (step > maxSteps) throw new WorkflowError(state, `did not complete within ${maxSteps} steps (maxSteps)`);
      const late = (): Error => new WorkflowError(state, `the run took longer than ${timeoutMs} ms`);
      const next = await runWithin(
        (ends) => this.#visit(state, previous, step, ends),
        this.#clock,
        { deadline, signal },
        late,
      );
      const problem = transitionProblem(this.#definition, state, next);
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
      // Throw the error of `enter` or `execute`. If `exit` fails too, its error appears only in the trace.
      await phase('exit', undefined, (all) => handler.exit?.(all)).catch(() => {});
      throw error;
    }
    // `exit` gets no signal from the run, so that it can clean up even after the run's deadline.
    await phase('exit', undefined, (all) => handler.exit?.(all));
    return next;
  }

  /**
   * Runs one phase (`enter`, `execute` or `exit`). On a timeout or cancellation, it aborts the handler's signal and
   * rejects without waiting for the handler to return.
   */
  async #phase<T>(
    which: Pick<TraceEntry, 'step' | 'state' | 'phase'>,
    ends: AbortSignal | undefined,
    work: (signal: AbortSignal) => T,
  ): Promise<Awaited<T>> {
    const { stateTimeoutMs = 60_000 } = this.#options;
    const startedAt = this.#clock.monotonic();
    const stop = new AbortController();
    const record = (rest: Pick<TraceEntry, 'next' | 'error'>): void => {
      const entry = { ...which, startedAt, durationMs: this.#clock.monotonic() - startedAt, ...rest };
      this.#trace.push(entry);
      this.#options.observe?.(entry);
    };
    const late = (): Error => new WorkflowError(which.state, `${which.phase} took longer than ${stateTimeoutMs} ms`);
    const limits = { deadline: deadlineAfter(this.#clock, stateTimeoutMs), signal: ends };
    try {
      const begun = (async () => await work(stop.signal))();
      const result = await waitWithin(begun, this.#clock, limits, late);
      record(which.phase === 'execute' ? { next: String(result) } : {});
      return result;
    } catch (error) {
      stop.abort(error);
      record({ error });
      throw error;
    }
  }

  #localOf(state: string): Map<string, unknown> {
    const local = this.#locals.get(state) ?? new Map<string, unknown>();
    this.#locals.set(state, local);
    return local;
  }
}
