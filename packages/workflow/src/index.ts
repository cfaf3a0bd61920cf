// State-machine workflows, and the coordination of several that run concurrently.
export { Barrier, BarrierError } from './barrier.js';
export type { BarrierOptions } from './barrier.js';
export { Broadcast } from './broadcast.js';
export type { BroadcastOptions, WaitOptions } from './broadcast.js';
export { Coordinator } from './coordinator.js';
export type { CoordinatorOptions, MemberState, MemberStatus } from './coordinator.js';
export { eachOf, runTogether } from './run-together.js';
export type { RunTogetherOptions, TogetherRun } from './run-together.js';
export { runWorkflow, WorkflowError } from './run-workflow.js';
export type { RunWorkflowOptions, TraceEntry, WorkflowRun } from './run-workflow.js';
export { defineWorkflow, WorkflowDefinitionError } from './workflow.js';
export type { StateHandler, StateScope, WorkflowDefinition } from './workflow.js';
