import { FlagError, listOf } from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess } from '@tikv-client/etcd-server/internal/cli';
import { parseConnectionUrl } from 'tikv-client';
import type { ConnectionUrlOptions } from 'tikv-client';
import type { FrontEndFlags } from './flags.js';

/** Flags which show that the user expects durable or shared data. Without `--pd`, they are an error. */
const durableFlags = [
  'data-dir',
  'wal-dir',
  'engine',
  'initial-cluster',
  'discovery-endpoints',
  'discovery-srv',
  'store',
];

const embeddedRisk = 'Without --pd, the data is kept in memory and is lost when the process exits';

/**
 * Returns the TiKV cluster that `--pd` selects, or `undefined` for an embedded one.
 * @throws FlagError for an invalid value, or if the embedded cluster may have been selected by mistake
 */
export function clusterOf(
  flags: FrontEndFlags,
  io: Pick<CommandProcess, 'args' | 'environment'>,
): ConnectionUrlOptions | undefined {
  const written = flags.values.pd.trim();
  if (written === '') {
    const mistake = mistakeOf(flags, io);
    if (mistake !== undefined) throw new FlagError(`${mistake}. ${embeddedRisk}`);
    return undefined;
  }
  return parsePdFlag(written);
}

/** Parses a value of `--pd` that is not empty. @throws FlagError, ConfigError */
export function parsePdFlag(written: string): ConnectionUrlOptions {
  if (/^tikv:\/\//i.test(written)) return parseConnectionUrl(written);
  // PD's own flags and tools write addresses with http://.
  const addresses = listOf(written).map((address) => address.replace(/^http:\/\/([^/]*)\/?$/i, '$1'));
  if (
    addresses.length === 0 ||
    addresses.some((address) => !/^(?:\w[\w.-]*|\[[\da-f:.]+\])(?::\d+)?$/i.test(address))
  ) {
    throw new FlagError(
      '--pd must be HOST:PORT,... or a connection URL. For TLS, write tikv://HOST:PORT?ca=FILE&cert=FILE&key=FILE',
    );
  }
  return parseConnectionUrl(`tikv://${addresses.join()}`);
}

function mistakeOf(
  { given }: { readonly given: ReadonlySet<string> },
  { args, environment }: Pick<CommandProcess, 'args' | 'environment'>,
): string | undefined {
  if (given.has('pd')) return '--pd is empty';
  // A configuration file replaces the command-line flags, so `given` does not show whether `--config-file` was set.
  if (environment['ETCD_CONFIG_FILE'] || args.some((argument) => /^--?config-file(?:=.|$)/.test(argument))) {
    return 'the configuration file must set pd, because flags and environment variables are ignored with it';
  }
  if (args.some((argument) => /^--?pd(?:=|$)/.test(argument)))
    return '--pd was read as the value of the flag before it';
  if (environment['ETCD_PD'] !== undefined) return 'ETCD_PD is empty';
  const misnamed = Object.keys(environment).find((name) => /^ETCD_(?:TIKV_)?PD(?:S|_[A-Z]+)?$/i.test(name));
  if (misnamed !== undefined) return `${misnamed} is not a setting: the variable for --pd is ETCD_PD`;
  const durable = durableFlags.find((name) => given.has(name));
  return durable === undefined ? undefined : `--${durable} needs --pd, because a front end keeps its data only in TiKV`;
}
