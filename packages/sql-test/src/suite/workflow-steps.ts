import type { StateHandler, WorkflowDefinition } from '@tikv-client/workflow';
import type { StepLog } from './step-log.js';

/** Wraps a workflow so that every phase of its states is recorded as a step. */
export function withSteps<State extends string, Context>(
  definition: WorkflowDefinition<State, Context>,
  steps: StepLog,
): WorkflowDefinition<State, Context> {
  type Handler = StateHandler<Context, State | 'completed'>;
  const stepped = ([state, handler]: [string, Handler]): [string, Handler] => {
    const { enter, exit } = handler;
    return [
      state,
      {
        execute: (scope) => steps.run(state, async () => handler.execute(scope)),
        ...(enter && { enter: (scope) => steps.run(`${state}: enter`, async () => enter.call(handler, scope)) }),
        ...(exit && { exit: (scope) => steps.run(`${state}: exit`, async () => exit.call(handler, scope)) }),
      },
    ];
  };
  const states = Object.entries<Handler>(definition.states).map(stepped);
  return { ...definition, states: Object.fromEntries(states) as Record<State, Handler> };
}
