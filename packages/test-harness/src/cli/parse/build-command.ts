import { Command, Option } from 'commander';
import type { Setting } from '../../config/setting.js';
import { logSettings } from '../../config/settings.js';
import type { CommandDefinition } from '../command.js';

/** The subcommand that a command line names, with its flags as they were written. */
export interface MatchedCommand {
  readonly definition: CommandDefinition;
  /** The flags' values, by the key of their setting. */
  readonly flags: Readonly<Record<string, unknown>>;
  readonly args: readonly string[];
  readonly configFile: string | undefined;
}

/** Builds the commander command for a definition. Commander calls `onMatch` if the command line names it. */
export function buildCommand(definition: CommandDefinition, onMatch: (match: MatchedCommand) => void): Command {
  const command = new Command(definition.name).summary(definition.summary).description(definition.description);
  for (const [syntax, description] of Object.entries(definition.args ?? {})) command.argument(syntax, description);
  const keys = new Map<string, string>();
  for (const [key, row] of Object.entries<Setting>({ ...definition.settings, ...logSettings })) {
    const option = new Option(row.flag, helpOf(row)).helpGroup(`${row.group ?? 'Flags of test modules'}:`);
    // Several settings can share a flag, as in `config`, which has the settings of all commands. The first setting gets
    // the flag.
    if (keys.has(option.attributeName())) continue;
    keys.set(option.attributeName(), key);
    command.addOption(option);
  }
  if (definition.readsConfigFile !== false)
    command.option(
      '-c, --config <file>',
      'Read settings from a TOML or JSON file (default: tikv-harness.toml or tikv-harness.json, if it exists)',
    );
  const examples = definition.examples.map((line) => `  tikv-harness ${line}`).join('\n');
  const notes = definition.notes === undefined ? '' : `\n\n${definition.notes}`;
  command.addHelpText('after', `\nExamples:\n${examples}${notes}`);
  return command.action(() => {
    const options = command.opts<Record<string, unknown>>();
    // Commander supplies defaults for --no-… flags, which must not override the other sources.
    const flags: Record<string, unknown> = {};
    for (const [name, key] of keys) if (command.getOptionValueSource(name) === 'cli') flags[key] = options[name];
    onMatch({ definition, flags, args: command.args, configFile: options['config'] as string | undefined });
  });
}

/** A flag's description, followed by its range, default and environment variable. */
function helpOf({ about, schema, fallback, defaultText, variable }: Setting): string {
  const byDefault = defaultText ?? (typeof fallback === 'boolean' ? undefined : fallback);
  const facts = [
    schema.description,
    byDefault === undefined ? undefined : `default: ${byDefault}`,
    variable === undefined ? undefined : `env: ${variable}`,
  ].filter((fact) => fact !== undefined);
  return facts.length === 0 ? about : `${about} (${facts.join('; ')})`;
}
