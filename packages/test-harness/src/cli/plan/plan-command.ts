import type { ParsedCommand } from '../command.js';
import type { CliIo } from '../io.js';
import type { Plan } from './plan.js';

/** Step 2: lets the command's definition in `commands` turn its settings into a plan. No server is contacted. */
export async function planCommand(
  { definition, config, args, modules, replay }: ParsedCommand,
  io: CliIo,
): Promise<Plan> {
  return definition.plan({ config, args, modules, replay, io });
}
