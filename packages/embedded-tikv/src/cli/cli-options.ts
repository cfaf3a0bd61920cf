import { Command, CommanderError, InvalidArgumentError } from 'commander';
import type { EmbeddedClusterOptions } from '../cluster/cluster-options.js';
import { findRelease, tikvVersions } from '../version/release.js';
import type { TikvVersion } from '../version/release.js';

/** The parsed command line. */
export interface CliOptions {
  readonly cluster: EmbeddedClusterOptions;
  /** Serve the admin API. */
  readonly admin: boolean;
}

/** A command line that starts no cluster. `text` is the output, and `exitCode` is 0 for `--help` and `--version`. */
export interface CliExit {
  readonly exitCode: number;
  readonly text: string;
}

interface Flags {
  readonly tikvVersion?: TikvVersion;
  readonly pdAddr?: string;
  readonly advertiseHost?: string;
  readonly pds?: number;
  readonly stores?: number;
  readonly regions?: number;
  readonly splitDefaultKeyspace?: true;
  readonly apiVersion?: 'v1' | 'v1ttl' | 'v2' | 1 | 2;
  readonly enableTtl?: true;
  readonly splitKeys?: number;
  readonly gcLifeTimeMs?: number;
  readonly admin?: true;
}

function count(text: string): number {
  if (!/^\d{1,15}$/.test(text)) {
    throw new InvalidArgumentError('Expected a non-negative integer.');
  }
  return Number(text);
}

function address(text: string): string {
  const port = /^(?:\[[0-9A-Fa-f:.]+\]|[^:\s]+):(\d{1,5})$/.exec(text)?.[1];
  if (port === undefined || Number(port) > 65_535) {
    throw new InvalidArgumentError('Expected host:port, such as 127.0.0.1:2379. Port 0 chooses a free port.');
  }
  return text;
}

function apiVersion(text: string): 'v1' | 'v1ttl' | 'v2' | 1 | 2 {
  if (text === 'v1' || text === 'v1ttl' || text === 'v2') {
    return text;
  }
  if (text === '1' || text === '2') {
    return text === '1' ? 1 : 2;
  }
  throw new InvalidArgumentError('Expected v1, v1ttl or v2.');
}

function releaseName(text: string): TikvVersion {
  const release = findRelease(text);
  if (release === undefined) {
    throw new InvalidArgumentError(`Expected one of ${tikvVersions.join(', ')}.`);
  }
  return release.name;
}

/**
 * Parses the arguments after the program's name. Omitted flags stay undefined, so that the cluster's defaults apply.
 */
export function parseCli(args: readonly string[], version: string): CliOptions | CliExit {
  let text = '';
  const collect = (part: string) => {
    text += part;
  };
  const command = new Command('embedded-tikv')
    .description('Run an in-memory TiKV-compatible cluster (PD and stores) until SIGTERM, SIGINT or SIGHUP.')
    .optionsGroup('Network:')
    .option(
      '--pd-addr <host:port>',
      'Address of the first PD member. All other listeners use free ports on the same host (default: 127.0.0.1:0, a free port)',
      address,
    )
    .option(
      '--advertise-host <host>',
      "Host that PD and the stores advertise to clients (default: the host of --pd-addr, or for 0.0.0.0 this machine's first external address)",
    )
    .optionsGroup('Cluster:')
    .option(
      `--tikv-version <${tikvVersions.join('|')}>`,
      'Version of TiKV and PD to imitate (default: main)',
      releaseName,
    )
    .option('--pds <n>', 'Number of PD members (default: 1)', count)
    .option('--stores <n>', 'Number of stores (default: 3)', count)
    .option('--regions <n>', 'Number of initial regions, which split the key space evenly (default: 1)', count)
    .option(
      '--split-default-keyspace',
      "Split regions at the DEFAULT keyspace's boundaries under API v1 too, as a real PD does",
    )
    .option(
      '--api-version <v1|v1ttl|v2>',
      'API version of the stores. 1 and 2 are accepted too (default: v1)',
      apiVersion,
    )
    .option('--enable-ttl', "Set TiKV's storage.enable-ttl. Under API v1 the stores then accept only raw commands")
    .option('--split-keys <n>', 'Split a region that has more than n keys (default: never)', count)
    .option(
      '--gc-life-time-ms <n>',
      'How long old versions of transactional keys are kept, in milliseconds (default: 180000)',
      count,
    )
    .optionsGroup('Other:')
    .helpOption('-h, --help', 'Print this help')
    .option('--admin', 'Serve the admin API, which injects faults, under /embedded/v1 on the PD ports')
    .version(version, '--version', 'Print the version')
    .allowExcessArguments(false)
    .showSuggestionAfterError(false)
    .configureOutput({ writeOut: collect, writeErr: collect })
    .exitOverride();
  try {
    command.parse(args, { from: 'user' });
  } catch (error) {
    if (error instanceof CommanderError) {
      return { exitCode: error.exitCode, text };
    }
    throw error;
  }
  return clusterOptions(command.opts<Flags>());
}

function clusterOptions({ pdAddr, admin, tikvVersion: version, ...rest }: Flags): CliOptions {
  const host = pdAddr?.slice(0, pdAddr.lastIndexOf(':'));
  return { cluster: { ...rest, version, pdAddress: pdAddr, host, addressing: 'port' }, admin: admin === true };
}
