import { ConfChangeScript } from './conf-change-script.js';
import { performInteraction } from './commands.js';
import { InteractionEnv } from './interaction-env.js';
import type { InteractionOptions } from './interaction-env.js';
import { performQuorumCommand } from './quorum-script.js';
import type { Command } from './script-command.js';

/** A function that runs one script command and returns its output. */
export type Perform = (command: Command) => string;

/**
 * Creates the interpreter for one script. `firstCommand` selects which of etcd's three languages it accepts:
 * interaction, `confchange` or `quorum`. The returned function throws where etcd's own tests would abort.
 */
export function createPerformer(firstCommand: string, options: InteractionOptions = {}): Perform {
  if (firstCommand === 'committed' || firstCommand === 'vote') return performQuorumCommand;
  if (/^(simple|enter-joint|leave-joint)$/.test(firstCommand)) {
    const script = new ConfChangeScript();
    return (command) => script.perform(command);
  }
  const env = new InteractionEnv(options);
  return (command) => performInteraction(env, command);
}
