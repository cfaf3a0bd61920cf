/** The argument that a state's handler functions receive. */
export interface StateScope<Context> {
  /** The current state's name. */
  readonly state: string;
  /** The previous state, or undefined in the first step. */
  readonly previous: string | undefined;
  /** The number of this state visit, starting at 1. */
  readonly step: number;
  /** The data that all states share. */
  readonly context: Context;
  /** Storage private to this state. It persists between visits. */
  readonly local: Map<string, unknown>;
  /** Returns another state's `local` storage. */
  readonly localOf: (state: string) => Map<string, unknown>;
  /** A signal that aborts when the state or the run times out, or the run is cancelled. */
  readonly signal: AbortSignal;
}

/** The behaviour of one state: `enter`, then `execute`, then `exit`. */
export interface StateHandler<Context, Next extends string> {
  /** Prepares the state. If it fails, `execute` is skipped. */
  readonly enter?: (scope: StateScope<Context>) => Promise<void> | void;
  /** Does the state's work and returns the next state, or `completed`. */
  readonly execute: (scope: StateScope<Context>) => Promise<Next> | Next;
  /** Cleans up. It runs even if `enter` or `execute` failed. */
  readonly exit?: (scope: StateScope<Context>) => Promise<void> | void;
}

/** The final state of a successful workflow. */
export const completed = 'completed';

/** A state machine: its states, their handlers and the allowed transitions. */
export interface WorkflowDefinition<State extends string, Context> {
  /** The first state. */
  readonly initial: State;
  /** The handler of each state. */
  readonly states: Readonly<Record<State, StateHandler<Context, State | typeof completed>>>;
  /** The allowed successors of each state. A state that is not listed can lead to any state. */
  readonly transitions?: { readonly [S in State]?: readonly (State | typeof completed)[] };
  /** Releases the context's resources. It always runs, after the last state. */
  readonly release?: (context: Context) => Promise<void> | void;
}

/** The error for a definition that names a state without a handler. */
export class WorkflowDefinitionError extends Error {
  override readonly name = 'WorkflowDefinitionError';
}

/**
 * Validates a workflow definition and returns it. Throws WorkflowDefinitionError if it names an unknown state.
 *
 * @example
 * const workflow = defineWorkflow({
 * initial: 'greet',
 * states: { greet: { execute: () => 'completed' } },
 * });
 */
export function defineWorkflow<State extends string, Context>(
  definition: WorkflowDefinition<State, Context>,
): WorkflowDefinition<State, Context> {
  const known = new Set<string>([...Object.keys(definition.states), completed]);
  const check = (state: string, where: string): void => {
    if (!known.has(state)) throw new WorkflowDefinitionError(`${where} names ${state}, which has no handler`);
  };
  check(definition.initial, 'initial');
  for (const [from, list] of Object.entries<readonly string[] | undefined>(definition.transitions ?? {})) {
    check(from, 'transitions');
    for (const to of list ?? []) check(to, `transitions of ${from}`);
  }
  return definition;
}

/** Returns the reason why a transition is forbidden, or undefined if it is allowed. */
export function transitionProblem<State extends string, Context>(
  { states, transitions }: WorkflowDefinition<State, Context>,
  from: State,
  to: string,
): string | undefined {
  const allowed: readonly string[] | undefined = transitions?.[from];
  if (allowed !== undefined && !allowed.includes(to))
    return `${from} may lead to ${allowed.join(', ') || 'nothing'}, not to ${to}`;
  if (to === completed || Object.hasOwn(states, to)) return undefined;
  return `${from} led to ${to}, which has no handler; known states: ${[...Object.keys(states), completed].join(', ')}`;
}
