import {
  checkElectionTimeout,
  checkUrls,
  durationMs,
  featuresOf,
  FlagError,
  hostOf,
  isTrue,
  listOf,
  networkOf,
  portsOf,
  requireClientUrls,
  retentionOf,
  servicesOf,
  settingsOf,
} from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess, NetworkConfig } from '@tikv-client/etcd-server/internal/cli';
import type { LogFields } from '@tikv-client/runtime';
import type { ConnectionUrlOptions } from 'tikv-client';
import { resolveFrontEndOptions } from '../front-end/front-end-options.js';
import type { EtcdFrontEndOptions } from '../front-end/front-end-options.js';
import { clusterOf } from './cluster-flag.js';
import { messageWithFlags } from './flag-names.js';
import { activeFlags, ignoredFlags } from './flags.js';
import type { FrontEndFlags } from './flags.js';

/** The validated configuration of the command. */
export interface FrontEndConfig extends NetworkConfig {
  /** The TiKV cluster, or `undefined` for an embedded one. */
  readonly tikv: ConnectionUrlOptions | undefined;
  readonly frontEnd: Omit<EtcdFrontEndOptions, 'tikv'>;
  /** The value of `--auth-token`. */
  readonly authToken: string;
  readonly warnings: readonly string[];
  /** All settings, as fields of the startup log line. */
  readonly settings: LogFields;
}

/** Validates the flags and builds the configuration. @throws FlagError for an invalid value or combination */
export function frontEndConfig(flags: FrontEndFlags, io: Pick<CommandProcess, 'args' | 'environment'>): FrontEndConfig {
  try {
    const config = configOf(flags, clusterOf(flags, io));
    resolveFrontEndOptions({ ...config.frontEnd, tikv: config.tikv ?? { pd: [] } });
    return config;
  } catch (error) {
    throw new FlagError(messageWithFlags(error), { cause: error });
  }
}

function configOf(flags: FrontEndFlags, tikv: ConnectionUrlOptions | undefined): FrontEndConfig {
  const warnings = [...flags.warnings];
  checkUrls(flags.values);
  const peerUrl = peerUrlOf(flags.values, warnings);
  const values = { ...flags.values, 'initial-advertise-peer-urls': peerUrl };
  requireClientUrls(flags.given);
  if (isTrue(values['force-new-cluster'])) {
    throw new FlagError(
      '--force-new-cluster is not supported: front ends need no quorum, and a new --store starts empty',
    );
  }
  const electionMs = Number(values['election-timeout']);
  if (electionMs === 0) throw new FlagError('--election-timeout must be >0 (set to 0ms)');
  checkElectionTimeout(electionMs);
  const features = featuresOf(values, warnings);
  const ignored = [
    ...[...flags.given].filter((name) => ignoredFlags.includes(name)).map((name) => `--${name}`),
    ...['InitialCorruptCheck', 'CompactHashCheck'].filter((gate) => features.has(gate)),
  ];
  if (ignored.length > 0) {
    warnings.push(
      `a front end has no Raft log and no files, and serves only the data in TiKV; ignoring ${ignored.join(', ')}`,
    );
  }
  if (tikv === undefined) {
    warnings.push(
      '--pd is not set, so an embedded cluster keeps the data in memory: ALL DATA IS LOST when this process exits',
    );
  } else if (isLoopback(peerUrl) && ![tikv.pd].flat().every((address) => isLoopback(`tikv://${address}`))) {
    warnings.push(
      `front ends on other hosts cannot reach this one at ${peerUrl}: set --listen-peer-urls and --initial-advertise-peer-urls`,
    );
  }
  return {
    tikv,
    authToken: values['auth-token'],
    ...networkOf(values, features, warnings),
    frontEnd: {
      ...portsOf(values),
      name: values.name,
      store: values.store,
      mustExist: values['initial-cluster-state'] === 'existing',
      // With port 0, the front end builds the URL from the port that the operating system assigns.
      peerUrl: peerUrl.endsWith(':0') ? undefined : peerUrl,
      retention: compactionOf({ ...flags, values }, warnings),
      garbageCollector: isTrue(values.gc) && { retentionMs: gcRetentionMs(values['gc-retention']) },
      maxCommandBytes: Number(values['max-command-bytes']),
      maxReadBytes: Number(values['max-read-bytes']),
      services: servicesOf(values, features, warnings),
    },
    warnings,
    settings: settingsOf(activeFlags, values),
  };
}

function peerUrlOf(values: FrontEndFlags['values'], warnings: string[]): string {
  const [advertised, ...others] = listOf(values['initial-advertise-peer-urls']);
  if (others.length > 0)
    warnings.push(`a front end has one peer URL: using only ${advertised} of --initial-advertise-peer-urls`);
  const [listening] = listOf(values['listen-peer-urls']);
  if (listening === undefined) throw new FlagError('--listen-peer-urls must not be empty');
  const url = advertised ?? listening.replace(/\/\/(?:0\.0\.0\.0|\[::\]):/, '//localhost:');
  if (url.endsWith(':0') && (url !== listening || !url.startsWith('http:'))) {
    throw new FlagError(
      `other front ends cannot connect to ${url}: set a port in --listen-peer-urls and --initial-advertise-peer-urls`,
    );
  }
  return url;
}

/** Returns whether a URL reaches only the caller's own host. That includes wildcard addresses and Unix sockets. */
function isLoopback(url: string): boolean {
  return url.startsWith('unix') || /^(?:localhost|127\.[\d.]+|0\.0\.0\.0|::1?)$/i.test(hostOf(url));
}

function compactionOf({ values, given }: FrontEndFlags, warnings: string[]): EtcdFrontEndOptions['retention'] {
  const mode = values['auto-compaction-mode'];
  const written = values['auto-compaction-retention'];
  const retention = retentionOf(mode, written);
  // etcd reads a duration as a huge number of revisions, and then never compacts.
  if (retention?.mode === 'revision' && !/^\d+$/.test(written)) {
    const got = given.has('auto-compaction-retention') ? `, got ${written}` : '';
    throw new FlagError(
      `--auto-compaction-mode=revision needs a number of revisions in --auto-compaction-retention${got}`,
    );
  }
  if (retention === undefined) {
    warnings.push(
      'automatic compaction is off: TiKV cannot collect garbage in the whole cluster unless clients compact',
    );
  }
  return retention ?? false;
}

function gcRetentionMs(written: string): number {
  const ms = Math.round(durationMs(written)!);
  if (ms < 1_000) throw new FlagError(`--gc-retention must be at least 1s, got ${written}`);
  return ms;
}
