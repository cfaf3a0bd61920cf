import { Command, CommanderError } from 'commander';
import { readConfigFile } from '../../config/config-file.js';
import { longFlag, resolveConfig } from '../../config/resolve-config.js';
import type { ResolvedConfig } from '../../config/resolve-config.js';
import type { Settings } from '../../config/setting.js';
import { allSettings, logSettings } from '../../config/settings.js';
import { withPassword } from '../../config/show-config.js';
import { isModulePath, loadTestModule } from '../../plugin/load-module.js';
import type { TestModule } from '../../plugin/load-module.js';
import { forTerminal } from '../../report/printable.js';
import { quoteWord } from '../../run/replay.js';
import type { CommandDefinition, ParsedCommand } from '../command.js';
import type { CliIo } from '../io.js';
import { UsageError } from '../usage-error.js';
import { buildCommand } from './build-command.js';
import type { MatchedCommand } from './build-command.js';
import { hasAmbiguousFlag, loadPositionals } from './load-positionals.js';

/** The output of `--help` or `--version`. */
export interface HelpRequest {
  readonly kind: 'help';
  readonly text: string;
}

export interface ParseOptions {
  readonly environment: CliIo['environment'];
  readonly version: string;
}

const programHelp = `
Examples:
  tikv-harness demo
  tikv-harness workload bank
  tikv-harness workload bank --target tidb://root@127.0.0.1:4000
  tikv-harness isolation --target mysql://root@127.0.0.1:3306
  tikv-harness run txn --target tidb://root@127.0.0.1:4000 --junit results.xml
  tikv-harness run --json before.json      # before an upgrade
  tikv-harness run --compare before.json   # after it

Exit codes: 0 success, 1 failed or inconclusive, 2 usage error or server unreachable, 130 interrupted.`;

/**
 * Turns a command line, the environment and the configuration file into a command with valid settings.
 *
 * A test module can define flags. It is imported only after the built-in flags have been validated, and the command line
 * is then parsed again with the module's flags. The first pass is skipped if it cannot tell a flag from a value.
 *
 * @throws UsageError, SettingsError or ModuleLoadError
 */
export async function parseCommandLine(
  args: readonly string[],
  definitions: readonly CommandDefinition[],
  options: ParseOptions,
): Promise<ParsedCommand | HelpRequest> {
  const named = definitions.find(({ name }) => name === args[0]);
  if (named?.takesModules !== true || !args.some(isModulePath)) return parseWith(args, definitions, [], options);
  if (!hasAmbiguousFlag(args.slice(1), named.settings)) await parseWith(args, definitions, 'not loaded', options);
  const modules = await loadPositionals(args.slice(1), named.settings, isModulePath, loadTestModule);
  const settings = Object.assign({}, named.settings, ...modules.map((module) => module.settings)) as Settings;
  return parseWith(args, [{ ...named, settings }], modules, options);
}

/** While the modules are `not loaded`, unknown flags are accepted, because a module may define them. */
async function parseWith(
  args: readonly string[],
  definitions: readonly CommandDefinition[],
  modules: readonly TestModule[] | 'not loaded',
  { environment, version }: ParseOptions,
): Promise<ParsedCommand | HelpRequest> {
  let output = '';
  let matched: MatchedCommand | undefined;
  const program = new Command('tikv-harness')
    .description('Run workloads and tests on TiKV, etcd, TiDB, MySQL and MariaDB, and check the results.')
    .version(version, '--version', 'Print the version')
    .helpCommand('help [command]', 'Print the help of a command')
    .addHelpText('after', programHelp);
  for (const definition of definitions)
    program.addCommand(
      buildCommand(definition, (match) => (matched = match)).allowUnknownOption(modules === 'not loaded'),
    );
  const write = (text: string): void => void (output += text);
  for (const command of [program, ...program.commands])
    command
      .helpOption('-h, --help', 'Print this help')
      .exitOverride()
      .configureOutput({ writeOut: write, writeErr: write });
  try {
    program.parse([...args], { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    const text = forTerminal(withoutShortPassword(output)).trimEnd();
    if (error.exitCode === 0) return { kind: 'help', text };
    throw new UsageError(text);
  }
  if (matched === undefined) throw new UsageError(program.helpInformation().trimEnd());
  return resolveSettings(matched, modules === 'not loaded' ? [] : modules, environment);
}

async function resolveSettings(
  { definition, flags, args, configFile }: MatchedCommand,
  modules: readonly TestModule[],
  environment: ParseOptions['environment'],
): Promise<ParsedCommand> {
  const file = definition.readsConfigFile === false ? undefined : await readConfigFile(configFile);
  const given = { flags, environment, file };
  const known = { ...allSettings, ...definition.settings };
  const config = resolveConfig(definition.settings, given, known);
  const log = resolveConfig(logSettings, given, known).values;
  return {
    kind: 'command',
    definition,
    config,
    args,
    modules,
    log,
    replay: replayOf(definition, config, args, file?.name),
  };
}

/** Users of the `mysql` client write `-pPASSWORD`, which commander quotes in full as an unknown option. */
function withoutShortPassword(text: string): string {
  return text.replace(
    /^(error: unknown option '-p)[^]*'/,
    "$1'. Pass a password with --password-file or TIDB_PASSWORD",
  );
}

/**
 * Builds the command line that repeats a run. A value from a flag is written as a flag, and a value from the
 * environment as a variable assignment, so that each keeps its precedence.
 */
function replayOf(
  { name, settings }: CommandDefinition,
  { written }: ResolvedConfig<Settings>,
  args: readonly string[],
  file: string | undefined,
): string {
  const [variables, flags]: [string[], string[]] = [[], []];
  for (const [key, { value, source }] of written) {
    const row = settings[key];
    if (row === undefined || row.secret === true || key.startsWith('output.') || key === 'run.record') continue;
    const word = quoteWord(String(withPassword(key, value, '')));
    if (source === 'environment') variables.push(`${row.variable}=${word}`);
    if (source === 'flag') flags.push(longFlag(row), ...(typeof value === 'boolean' ? [] : [word]));
  }
  const config = file === undefined ? [] : ['--config', quoteWord(file)];
  return [...variables, 'tikv-harness', name, ...args.map(quoteWord), ...config, ...flags].join(' ');
}
