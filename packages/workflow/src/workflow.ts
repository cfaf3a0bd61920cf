/** What a handler is given when its state is reached. */
export interface StateScope<Context> {
  readonly state: string;
  /** Where it came from; undefined in the first state. */
  readonly previous: string | undefined;
  /** From 1. */
  readonly step: number;
  /** Shared by all states: whatever the workflow is about. */
  readonly context: Context;
  /** Of this state alone; still there when it is reached again. */
  readonly local: Map<string, unknown>;
  /** What another state keeps. */
  readonly localOf: (state: string) => Map<string, unknown>;
  /** Aborted when the state or the run has taken too long, or the run is cancelled. */
  readonly signal: AbortSignal;
}

/** What happens in one state: `enter`, then `execute`, which says where to go, then `exit`, whatever happened before. */
export interface StateHandler<Context, Next extends string> {
  readonly enter?: (scope: StateScope<Context>) => Promise<void> | void;
  readonly execute: (scope: StateScope<Context>) => Promise<Next> | Next;
  readonly exit?: (scope: StateScope<Context>) => Promise<void> | void;
}

/** Ends a workflow well. Anything else that ends it is a failure. */
export const completed = 'completed';

export interface WorkflowDefinition<State extends string, Context> {
  readonly initial: State;
  readonly states: Readonly<Record<State, StateHandler<Context, State | typeof completed>>>;
  /** Where a state may lead. One that is not listed may lead anywhere. */
  readonly transitions?: { readonly [S in State]?: readonly (State | typeof completed)[] };
  /** Gives back what the context holds; always runs, last. */
  readonly release?: (context: Context) => Promise<void> | void;
}

/** A workflow that names a state which does not exist. */
export class WorkflowDefinitionError extends Error {
  override readonly name = 'WorkflowDefinitionError';
}

/** Checks that every state that is named exists. */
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

/** Why a workflow may not go from one state to the next; undefined when it may. */
export function whyNot<State extends string, Context>(
  { states, transitions }: WorkflowDefinition<State, Context>,
  from: State,
  to: string,
): string | undefined {
  const allowed: readonly string[] | undefined = transitions?.[from];
  if (allowed !== undefined && !allowed.includes(to))
    return `${from} may lead to ${allowed.join(', ') || 'nothing'}, not to ${to}`;
  if (to === completed || Object.hasOwn(states, to)) return undefined;
  return `${from} led to ${to}, which has no handler; known: ${[...Object.keys(states), completed].join(', ')}`;
}
