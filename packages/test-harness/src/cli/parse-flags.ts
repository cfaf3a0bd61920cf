import { Command, CommanderError } from 'commander';
import { forTerminal } from '../report/printable.js';
import { clusterCommand } from './commands/cluster.js';
import { compareCommand } from './commands/compare.js';
import { configCommand } from './commands/config.js';
import { generateDataCommand } from './commands/generate-data.js';
import { isolationCommand } from './commands/isolation.js';
import { monitorCommand } from './commands/monitor.js';
import { pythonCommand } from './commands/python.js';
import { reportCommand } from './commands/report.js';
import { listCommand, loadModules, runCommand } from './commands/run.js';
import { workloadCommand } from './commands/workload.js';
import { buildDemo, demoRequest } from './demo-flags.js';
import type { DemoRequest, ExitRequest } from './demo-flags.js';
import { buildCommand } from './settings-command.js';
import type { Begin } from './settings-command.js';

/** What the command line asks for. */
export type CliRequest =
  | DemoRequest
  /** Any other command: resolves to the exit code. */
  | { readonly kind: 'command'; readonly begin: Begin }
  | ExitRequest;

const examples = [
  'demo',
  'workload bank',
  'workload bank --target tidb://root@127.0.0.1:4000',
  'isolation --target mysql://root@127.0.0.1:3306',
  'run txn --target tidb://root@127.0.0.1:4000 --junit results.xml',
  'run --json before.json, and after an upgrade: run --compare before.json',
];

const exitCodes =
  'Exit codes: 0 success, 1 a check failed or could not be completed, 2 usage error or unreachable server, 130 interrupted.';

/** Users of the `mysql` client write `-pPASSWORD`, which commander quotes in full as an unknown option. */
function withoutShortPassword(text: string): string {
  return text.replace(
    /^(error: unknown option '-p)[^]*'/,
    "$1'. Pass a password with --password-file or TIDB_PASSWORD",
  );
}

/** Reads the command line without touching the process: what to print and the exit code come back. */
export async function parseFlags(args: readonly string[], version = ''): Promise<CliRequest> {
  let text = '';
  let given: Record<string, string> | undefined;
  let begin: Begin | undefined;
  const program = new Command('tikv-harness')
    .description('Runs workloads and tests on TiKV, etcd, TiDB, MySQL and MariaDB, and checks the results.')
    .version(version, '--version', 'print the version')
    .addHelpText(
      'after',
      `\nExamples:\n${examples.map((line) => `  tikv-harness ${line}`).join('\n')}\n\n${exitCodes}`,
    );
  const chosen = (command: Begin): void => {
    begin = command;
  };
  const modules = await loadModules(args);
  for (const command of [
    buildCommand(runCommand(modules), chosen),
    buildCommand(compareCommand, chosen),
    buildCommand(listCommand(modules), chosen),
    buildCommand(isolationCommand, chosen),
    buildCommand(workloadCommand, chosen),
    buildCommand(pythonCommand, chosen),
    buildCommand(monitorCommand, chosen),
    buildCommand(generateDataCommand, chosen),
    buildCommand(configCommand, chosen),
    buildCommand(reportCommand, chosen),
    buildCommand(clusterCommand, chosen),
  ])
    program.addCommand(command);
  program.addCommand(buildDemo((flags) => (given = flags)));
  for (const command of [program, ...program.commands]) {
    command.exitOverride().configureOutput({ writeOut: (part) => (text += part), writeErr: (part) => (text += part) });
  }
  try {
    program.parse([...args], { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return { kind: 'exit', code: error.exitCode === 0 ? 0 : 2, text: forTerminal(withoutShortPassword(text)) };
  }
  if (begin !== undefined) return { kind: 'command', begin };
  if (given === undefined) return { kind: 'exit', code: 2, text: program.helpInformation() };
  const request = await demoRequest(given);
  return request.kind === 'exit' ? { ...request, text: forTerminal(request.text) } : request;
}
