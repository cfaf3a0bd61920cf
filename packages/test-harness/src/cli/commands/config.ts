import { writeFileSync } from 'node:fs';
import { extname } from 'node:path';
import { parseConfig, readConfigFile } from '../../config/config-file.js';
import { resolveConfig } from '../../config/resolve-config.js';
import { chooseServer } from '../../config/server-choice.js';
import { allSettings } from '../../config/settings.js';
import { describeConfig, generateConfig } from '../../config/show-config.js';
import type { CommandDefinition, Invocation } from '../command.js';
import { rejectFlags } from '../plan/reject-flags.js';
import { UsageError } from '../usage-error.js';

type ConfigInvocation = Invocation<typeof allSettings>;

export const configCommand: CommandDefinition<typeof allSettings> = {
  name: 'config',
  summary: 'Print, generate or validate the configuration',
  description:
    'Print, generate or validate the configuration. Flags override environment variables, which override the configuration file.',
  args: {
    '<action>':
      '"print" shows each setting and its source, "generate" writes a file with every setting except secrets, and "validate" checks a file',
    '[file]': 'TOML or JSON file to generate or validate. Without one, "generate" prints TOML',
  },
  examples: [
    'config print --host db:4000',
    'config generate tikv-harness.toml --workers 8',
    'config validate tikv-harness.toml',
  ],
  settings: allSettings,
  plan(invocation) {
    const [action, file] = invocation.args;
    if (action === 'print' && file === undefined) return { kind: 'tool', execute: () => printConfig(invocation) };
    if (action === 'generate') return { kind: 'tool', execute: () => generate(file, invocation) };
    if (action !== 'validate' || file === undefined)
      throw new UsageError('config: use print, generate [file] or validate <file>');
    const reason = 'has no effect, because validate checks only the file';
    rejectFlags(
      invocation.config,
      allSettings,
      Object.fromEntries(Object.keys(allSettings).map((key) => [key, reason])),
    );
    return { kind: 'tool', execute: () => validate(file, invocation) };
  },
};

function printConfig({ config, io }: ConfigInvocation): number {
  // Called only for its validation: it throws if the server settings contradict each other.
  chooseServer(config);
  for (const line of describeConfig(allSettings, config)) io.print(line);
  return 0;
}

function generate(file: string | undefined, { config, io }: ConfigInvocation): number {
  const format = file !== undefined && extname(file).toLowerCase() !== '.toml' ? 'json' : 'toml';
  const content = generateConfig(allSettings, config, format);
  if (file === undefined) {
    io.print(content.trimEnd());
    return 0;
  }
  // Called only for its validation: it throws if the harness cannot read a configuration file with this extension.
  parseConfig(file, content);
  try {
    writeFileSync(file, content, { flag: 'wx' });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UsageError(code === 'EEXIST' ? `${file} already exists` : `${file} cannot be written (${code})`);
  }
  io.print(`wrote ${file}`);
  return 0;
}

async function validate(file: string, { io }: ConfigInvocation): Promise<number> {
  chooseServer(resolveConfig(allSettings, { flags: {}, environment: {}, file: await readConfigFile(file) }));
  io.print(`${file} is valid`);
  return 0;
}
