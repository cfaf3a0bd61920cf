import type { ParsedCommand } from '../command.js';
import type { CliIo } from '../io.js';
import type { Plan } from './plan.js';

/** Turns a parsed command line into a plan, using the command's definition. No server is contacted. */
export async function planCommand(
  { definition, config, args, modules, replay }: ParsedCommand,
  io: CliIo,
): Promise<Plan> {
  return definition.plan({ config, args, modules, replay, io });
}
