import type { CommandProcess } from './command-process.js';
import type { FileFlags, FileReadings } from './config-file.js';
import type { FlagTable } from './flag.js';
import { FlagError, parseFlagsOf, UsageError } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';

/**
 * Parses a configuration file in one of the ways that `FileReadings` lists. If parsing or `validate` fails, it returns
 * the `FlagError` instead of throwing it.
 */
export type ParseReading<Name extends string> = (
  reading: keyof FileReadings,
  validate?: (flags: GivenFlags<Name>) => unknown,
) => GivenFlags<Name> | FlagError;

/**
 * Reads the settings of a server command: from the configuration file if one is named, and otherwise from the flags and
 * environment variables. `choose` selects among the ways to parse the file (see `FileReadings`).
 * @throws FlagError
 */
export async function readFlagsOf<Name extends string>(
  table: FlagTable<Name | 'config-file'>,
  { args, environment }: Pick<CommandProcess, 'args' | 'environment'>,
  choose?: (parse: ParseReading<Name | 'config-file'>, file: string) => Promise<GivenFlags<Name | 'config-file'>>,
): Promise<GivenFlags<Name | 'config-file'>> {
  const commandLine = parseFlagsOf(table, args, {});
  const file = commandLine.given.has('config-file')
    ? commandLine.values['config-file']
    : (environment['ETCD_CONFIG_FILE'] ?? '');
  if (file === '') return parseFlagsOf(table, args, environment);
  const { readConfigFile } = await import('./config-file.js');
  const readings = readConfigFile(file, table);
  const parse: ParseReading<Name | 'config-file'> = (reading, validate) =>
    orFlagError(() => {
      const parsed = parseFile(table, readings[reading]());
      validate?.(parsed);
      return parsed;
    });
  const flags = (await choose?.(parse, file)) ?? preferExact(parse('exact'), parse('repaired'));
  if (flags instanceof FlagError) throw flags;
  const ignored = [
    ...Array.from(commandLine.given, (name) => `--${name}`),
    ...Object.keys(environment).filter((variable) => variable.startsWith('ETCD_') && environment[variable]),
  ].filter((name) => name !== '--config-file' && name !== 'ETCD_CONFIG_FILE');
  if (ignored.length === 0 && commandLine.warnings.length === 0) return flags;
  const names = ignored.length === 0 ? '' : ` (${ignored.join(', ')})`;
  return withWarning(flags, `using only ${file}: other flags and environment variables are ignored${names}`);
}

/**
 * Chooses between the file as written (`exact`) and the file with plain spaces in place of Unicode ones (`repaired`). A
 * Unicode space can be part of a path, name or password, so `repaired` is chosen only if `exact` is invalid or causes
 * more warnings, for example about an unknown key.
 */
export function preferExact<Flags extends GivenFlags<string>>(
  exact: Flags | FlagError,
  repaired: Flags | FlagError,
): Flags | FlagError {
  if (exact instanceof FlagError) return repaired;
  return repaired instanceof FlagError || exact.warnings.length <= repaired.warnings.length ? exact : repaired;
}

function orFlagError<T>(read: () => T): T | FlagError {
  try {
    return read();
  } catch (error) {
    if (error instanceof FlagError) return error;
    throw error;
  }
}

function parseFile<Name extends string>(table: FlagTable<Name>, { args, warnings }: FileFlags): GivenFlags<Name> {
  try {
    const flags = parseFlagsOf(table, args, {});
    // Unlike the command line, a file may set listen-client-urls without advertise-client-urls.
    const given = new Set([...flags.given, 'advertise-client-urls' as Name]);
    return { ...flags, given, warnings: [...warnings, ...flags.warnings] };
  } catch (error) {
    throw error instanceof UsageError ? new FlagError(`configuration file: ${error.message}`, error) : error;
  }
}

/** Returns the flags with one more warning. */
export function withWarning<Name extends string>(flags: GivenFlags<Name>, warning: string): GivenFlags<Name> {
  return { ...flags, warnings: [...flags.warnings, warning] };
}
