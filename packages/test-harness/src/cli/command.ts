import type { ResolvedConfig } from '../config/resolve-config.js';
import type { Settings, Values } from '../config/setting.js';
import type { logSettings } from '../config/settings.js';
import type { TestModule } from '../plugin/load-module.js';
import type { CliIo } from './io.js';
import type { Plan } from './plan/plan.js';

/** A subcommand: its help, its flags and how it is planned. The folder `commands` has one file for each. */
export interface CommandDefinition<Rows extends Settings = Settings> {
  readonly name: string;
  /** One line for the list of commands. */
  readonly summary: string;
  readonly description: string;
  /** Descriptions of the positional arguments, by their commander syntax, such as `<path...>`. */
  readonly args?: Readonly<Record<string, string>> | undefined;
  /** Command lines without the program's name. */
  readonly examples: readonly string[];
  /** Printed at the end of the help. */
  readonly notes?: string | undefined;
  readonly settings: Rows;
  /** Whether the configuration file applies. @default true */
  readonly readsConfigFile?: boolean | undefined;
  /** Whether a positional argument may be a test module, which can define more flags. @default false */
  readonly takesModules?: boolean | undefined;
  /** Checks how the flags combine, reads input files and decides what to run. It contacts no server. */
  plan(invocation: Invocation<Rows>): Plan | Promise<Plan>;
}

/** The input of a command's `plan`. */
export interface Invocation<Rows extends Settings> {
  readonly config: ResolvedConfig<Rows>;
  readonly args: readonly string[];
  /** The test modules among `args`, already imported. */
  readonly modules: readonly TestModule[];
  /** The command line that repeats this run, without secrets. */
  readonly replay: string;
  readonly io: CliIo;
}

/** The result of the parse step: a command whose settings are each valid. */
export interface ParsedCommand extends Omit<Invocation<Settings>, 'io'> {
  readonly kind: 'command';
  readonly definition: CommandDefinition;
  readonly log: Values<typeof logSettings>;
}
