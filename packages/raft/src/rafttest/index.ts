// An interpreter for the test scripts of etcd's Raft. It is for tests, and is not covered by semantic versioning.
export { performInteraction } from './commands.js';
export { InteractionEnv, type InteractionOptions } from './interaction-env.js';
export { createPerformer, type Perform } from './performer.js';
export type { Arg, Command } from './script-command.js';
