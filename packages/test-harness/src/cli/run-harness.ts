import { withCommandIo } from './command-io.js';
import { commands } from './commands/commands.js';
import { executePlan } from './execute/execute-plan.js';
import type { CliIo } from './io.js';
import { parseCommandLine } from './parse/parse-command-line.js';
import { planCommand } from './plan/plan-command.js';
import { reportOutcome } from './report/report-outcome.js';

/**
 * Runs one `tikv-harness` command line in four steps: parse, plan, execute and report. Each step has a folder beside
 * this file.
 *
 * @returns the exit code
 * @throws an error for which `isUsageError` holds if the command line is invalid or the server is unreachable
 */
export async function runHarness(args: readonly string[], processIo: CliIo, version = ''): Promise<number> {
  const command = await parseCommandLine(args, commands, { environment: processIo.environment, version });
  if (command.kind === 'help') {
    processIo.print(command.text);
    return 0;
  }
  return withCommandIo(command, processIo, async (io, logCommand) => {
    const plan = await planCommand(command, io).finally(logCommand);
    const outcome = await executePlan(plan, io);
    return reportOutcome(outcome, plan.outputs, io);
  });
}
