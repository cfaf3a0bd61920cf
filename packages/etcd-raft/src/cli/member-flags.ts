import { FlagError, preferExact, readFlagsOf, withWarning } from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess, ParseReading } from '@tikv-client/etcd-server/internal/cli';
import { readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { flagTable } from './flags.js';
import type { FlagName, MemberFlags } from './flags.js';
import { dataDirOf, serverConfig } from './server-config.js';

/** Reads the settings of `etcd-raft`. @throws FlagError */
export function readFlags(io: Pick<CommandProcess, 'args' | 'environment'>): Promise<MemberFlags> {
  return readFlagsOf(flagTable, io, flagsInFile);
}

/**
 * Reads the flags of a configuration file. Release 0.2 ignored some keys that now take effect. Such a key must not keep
 * an existing member from starting, or make it use another data directory.
 */
async function flagsInFile(parse: ParseReading<FlagName>, file: string): Promise<MemberFlags> {
  const all = preferExact(parse('exact', serverConfig), parse('repaired', serverConfig));
  const earlier = parse('earlier', serverConfig);
  if (all instanceof FlagError) {
    if (earlier instanceof FlagError) throw all;
    // Release 0.2 replaced invalid UTF-8 with U+FFFD. Accept such a value only for a member that already has data.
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

async function rejectAbandonedData(
  file: string,
  earlier: MemberFlags['values'],
  now: MemberFlags['values'],
): Promise<void> {
  const logDirOf = (values: MemberFlags['values']): string => join(values['wal-dir'] || dataDirOf(values), 'log');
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
