import { Secrets } from '@tikv-client/sql-session/internal';
import { Command, Option } from 'commander';
import { readConfigFile } from '../config/config-file.js';
import { longFlag, resolveConfig } from '../config/resolve-config.js';
import type { ResolvedConfig } from '../config/resolve-config.js';
import type { Settings } from '../config/setting.js';
import { allSettings, logSettings } from '../config/settings.js';
import { withPassword } from '../config/show-config.js';
import { forTerminal } from '../report/printable.js';
import { quoteWord } from '../run/replay.js';
import type { CliIo } from './io.js';
import { withLog } from './open-log.js';

/** How a command is called. */
export interface Invocation<Rows extends Settings> {
  readonly config: ResolvedConfig<Rows>;
  readonly args: readonly string[];
  /** The command that does the same again, without secrets. */
  readonly replay: string;
  readonly io: CliIo;
}

export interface SettingsCommand<Rows extends Settings> {
  readonly name: string;
  readonly about: string;
  /** As commander reads them: `<path...>`. */
  readonly args?: string | undefined;
  /** Lines of the help, without the program's name. */
  readonly examples: readonly string[];
  /** What a newcomer has to know besides, at the end of the help. */
  readonly notes?: string | undefined;
  readonly settings: Rows;
  /** Resolves to the exit code. */
  readonly run: (invocation: Invocation<Rows>) => Promise<number>;
}

export type Begin = (io: CliIo) => Promise<number>;

/** Gives a command its flags, and calls back with what it is to do. */
export function buildCommand<Rows extends Settings>(
  command: SettingsCommand<Rows>,
  chosen: (begin: Begin) => void,
): Command {
  const built = new Command(command.name).description(command.about);
  if (command.args !== undefined) built.arguments(command.args);
  built.option(
    '-c, --config <file>',
    'settings from a file, TOML or JSON (default: tikv-harness.toml or .json, if there is one)',
  );
  const keys = new Map<string, string>();
  const rows: Settings = { ...command.settings, ...logSettings };
  for (const [key, row] of Object.entries(rows)) {
    const usual = typeof row.fallback === 'boolean' || row.fallback === undefined ? '' : ` (default: ${row.fallback})`;
    const option = new Option(row.flag, `${row.about}${usual}`);
    // `config` has the settings of all commands: there a flag belongs to the first of them.
    if (keys.has(option.attributeName())) continue;
    keys.set(option.attributeName(), key);
    built.addOption(option);
  }
  const examples = command.examples.map((line) => `  tikv-harness ${line}`).join('\n');
  const notes = command.notes === undefined ? '' : `\n\n${command.notes}`;
  built.addHelpText('after', `\nExamples:\n${examples}${notes}`);
  built.action(() => {
    const options = built.opts<Record<string, unknown>>();
    // Only what was really given: commander has defaults of its own for --no-… flags.
    const flags: Record<string, unknown> = {};
    for (const [name, key] of keys) if (built.getOptionValueSource(name) === 'cli') flags[key] = options[name];
    const { args } = built;
    chosen(async (io) => {
      const file = await readConfigFile(options['config'] as string | undefined);
      const given = { flags, environment: io.environment, file };
      const config = resolveConfig(command.settings, given, { ...allSettings, ...command.settings });
      const replay = replayOf(command, config, args, file?.name);
      const secrets = new Secrets();
      // The login's password is added when the server is chosen.
      for (const [key, { value }] of config.written)
        if (rows[key]?.secret === true && key !== 'server.password') secrets.add(String(value));
      const print = (line: string): void => io.print(forTerminal(line));
      const say = (line: string): void => io.say(forTerminal(line));
      return withLog({ given, known: { ...allSettings, ...command.settings }, command: replay, secrets }, (log) =>
        command.run({ config, args, io: { ...io, print, say, secrets, log: log ?? io.log }, replay }),
      );
    });
  });
  return built;
}

/** Says what was given where it was given, so that the same counts again. */
function replayOf(
  { name, settings }: { readonly name: string; readonly settings: Settings },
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
