import { Command, CommanderError, InvalidArgumentError } from 'commander';
import type { EmbeddedClusterOptions } from '../cluster/cluster-options.js';
import { findRelease, tikvVersions } from '../version/release.js';
import type { TikvVersion } from '../version/release.js';

/** What the command line asks for. */
export interface CliOptions {
  readonly cluster: EmbeddedClusterOptions;
  /** Serve the admin API. */
  readonly admin: boolean;
}

/** The command line does not start a cluster: `text` is for the terminal, `exitCode` 0 after `--help` and `--version`. */
export interface CliRefusal {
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
  readonly apiVersion?: 'v1' | 'v1ttl' | 'v2' | 1 | 2;
  readonly enableTtl?: true;
  readonly splitKeys?: number;
  readonly gcLifeTimeMs?: number;
  readonly admin?: true;
}

function count(text: string): number {
  if (!/^\d{1,15}$/.test(text)) {
    throw new InvalidArgumentError('A whole number is wanted.');
  }
  return Number(text);
}

function address(text: string): string {
  const port = /^(?:\[[0-9A-Fa-f:.]+\]|[^:\s]+):(\d{1,5})$/.exec(text)?.[1];
  if (port === undefined || Number(port) > 65_535) {
    throw new InvalidArgumentError('host:port is wanted, such as 127.0.0.1:2379; port 0 takes any free one.');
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
  throw new InvalidArgumentError('v1, v1ttl or v2 is wanted.');
}

function releaseName(text: string): TikvVersion {
  const release = findRelease(text);
  if (release === undefined) {
    throw new InvalidArgumentError(`Expected one of ${tikvVersions.join(', ')}.`);
  }
  return release.name;
}

/** Reads the arguments after the program's name. Defaults are the cluster's own. */
export function parseCli(args: readonly string[], version: string): CliOptions | CliRefusal {
  let text = '';
  const collect = (part: string) => {
    text += part;
  };
  const command = new Command('embedded-tikv')
    .description('Runs a TiKV-compatible cluster (PD and stores) in this process until SIGTERM or SIGINT.')
    .option(
      '--pd-addr <host:port>',
      'address of the first PD member; its host is that of every port (default: 127.0.0.1:0, any free port)',
      address,
    )
    .option(
      '--advertise-host <host>',
      "host that PD and stores name to clients (default: that of --pd-addr; for 0.0.0.0 this machine's first outside address)",
    )
    .option(
      `--tikv-version <${tikvVersions.join('|')}>`,
      'version of TiKV and PD to imitate (default: main)',
      releaseName,
    )
    .option('--pds <n>', 'PD members (default: 1)', count)
    .option('--stores <n>', 'stores (default: 3)', count)
    .option('--regions <n>', 'regions to start with: even parts of the key space (default: 1)', count)
    .option('--api-version <v1|v1ttl|v2>', 'API version of the stores; 1 and 2 are fine too (default: v1)', apiVersion)
    .option('--enable-ttl', 'storage.enable-ttl; with API version 1 only raw commands are served then')
    .option('--split-keys <n>', 'split regions that hold more keys than this (default: never)', count)
    .option('--gc-life-time-ms <n>', 'how long old versions of transactional keys are kept (default: 180000)', count)
    .option('--admin', 'serve faults and changes of the cluster under /embedded/v1 on the PD ports')
    .version(version, '--version', 'print the version')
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
