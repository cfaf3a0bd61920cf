import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import type { CommandProcess } from './command-process.js';
import type { FileFlags } from './config-file.js';
import type { FlagTable } from './flag.js';
import { flagTable } from './flags.js';
import { FlagError, parseFlagsOf, UsageError } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';
import { dataDirOf, serverConfig } from './server-config.js';

type Invocation = Pick<CommandProcess, 'args' | 'environment'>;

/** Reads the settings of `etcd-raft`. @throws FlagError */
export function readFlags(io: Invocation): Promise<GivenFlags> {
  return fromFileOrProcess(flagTable, io, flagsInFile);
}

/** Reads the settings of another server command. @throws FlagError */
export function readFlagsOf<Name extends string>(
  table: FlagTable<Name | 'config-file'>,
  io: Invocation,
): Promise<GivenFlags<Name | 'config-file'>> {
  return fromFileOrProcess(table, io, async (file) => {
    const { readConfigFile } = await import('./config-file.js');
    const { exact, repaired } = readConfigFile(file, table);
    const flags = preferExact(
      orFlagError(() => parseFile(table, exact())),
      orFlagError(() => parseFile(table, repaired())),
    );
    if (flags instanceof FlagError) throw flags;
    return flags;
  });
}

/** The settings of the configuration file if one is named, and otherwise the flags and environment variables. */
async function fromFileOrProcess<Name extends string>(
  table: FlagTable<Name | 'config-file'>,
  { args, environment }: Invocation,
  readFile: (file: string) => Promise<GivenFlags<Name | 'config-file'>>,
): Promise<GivenFlags<Name | 'config-file'>> {
  const commandLine = parseFlagsOf(table, args, {});
  const file = commandLine.given.has('config-file')
    ? commandLine.values['config-file']
    : (environment['ETCD_CONFIG_FILE'] ?? '');
  if (file === '') return parseFlagsOf(table, args, environment);
  const flags = await readFile(file);
  const ignored = [
    ...Array.from(commandLine.given, (name) => `--${name}`),
    ...Object.keys(environment).filter((variable) => variable.startsWith('ETCD_') && environment[variable]),
  ].filter((name) => name !== '--config-file' && name !== 'ETCD_CONFIG_FILE');
  if (ignored.length === 0 && commandLine.warnings.length === 0) return flags;
  const names = ignored.length === 0 ? '' : ` (${ignored.join(', ')})`;
  return withWarning(flags, `using only ${file}: other flags and environment variables are ignored${names}`);
}

/**
 * Release 6db4c0f5 ignored some keys that take effect here, so a member may be running without them. Applying them must neither keep
 * it from starting nor separate it from its data.
 */
async function flagsInFile(file: string): Promise<GivenFlags> {
  const { readConfigFile } = await import('./config-file.js');
  const readings = readConfigFile(file);
  const all = preferExact(checked(readings.exact), checked(readings.repaired));
  const earlier = checked(readings.earlier);
  if (all instanceof FlagError) {
    if (earlier instanceof FlagError) throw all;
    // An undecodable value is kept only for a member that already runs with it.
    const isGarbled = Object.values(earlier.values).some((value) => value.includes('\ufffd'));
    if (isGarbled && !(await hasData(dataDirOf(earlier.values)))) throw all;
    return withWarning(
      earlier,
      `${all.message}. The member starts anyway: socket-options and keys of ${file} that are not in lower case are ignored`,
    );
  }
  if (!(earlier instanceof FlagError)) await rejectAbandonedData(file, earlier.values, all.values);
  return all;
}

/** A Unicode space can be part of a path, name or password. It is replaced only if it makes the file invalid or hides a key. */
function preferExact<Flags extends GivenFlags<string>>(
  exact: Flags | FlagError,
  repaired: Flags | FlagError,
): Flags | FlagError {
  if (exact instanceof FlagError) return repaired;
  return repaired instanceof FlagError || exact.warnings.length <= repaired.warnings.length ? exact : repaired;
}

async function rejectAbandonedData(
  file: string,
  earlier: GivenFlags['values'],
  now: GivenFlags['values'],
): Promise<void> {
  const logDirOf = (values: GivenFlags['values']): string => join(values['wal-dir'] || dataDirOf(values), 'log');
  for (const directoryOf of [dataDirOf, logDirOf]) {
    const [from, to] = [resolve(directoryOf(earlier)), resolve(directoryOf(now))];
    if (from === to || !(await hasData(from))) continue;
    throw new FlagError(
      `${file} selects ${to} through a key that is not in lower case or has an invisible character, but ${from} has data from a run ` +
        'that ignored that key. To keep that data, move the directory or remove the key. To leave it behind, retype the key in lower case',
    );
  }
}

async function hasData(directory: string): Promise<boolean> {
  return (await readdir(directory).catch(() => [])).length > 0;
}

function checked(read: () => FileFlags): GivenFlags | FlagError {
  return orFlagError(() => {
    const flags = parseFile(flagTable, read());
    serverConfig(flags);
    return flags;
  });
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
    throw error instanceof UsageError ? new FlagError(`configuration file: ${error.message}`) : error;
  }
}

function withWarning<Name extends string>(flags: GivenFlags<Name>, warning: string): GivenFlags<Name> {
  return { ...flags, warnings: [...flags.warnings, warning] };
}
