import { etcdVersion } from '@tikv-client/etcd-server/internal';
import {
  announceReady,
  discoveryTlsFlags,
  loggerWithFlagNames,
  etcdMessageOf,
  peerTlsFlags,
  runServerCommand,
  serverResources,
  withFlagNames,
} from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess, ServerLogger } from '@tikv-client/etcd-server/internal/cli';
import { checkDirectories } from '@tikv-client/raft-node/internal';
import { ReplicationError } from '@tikv-client/replication';
import { createSystemDisk, systemClock, systemRandom, waitWithin } from '@tikv-client/runtime';
import { join } from 'node:path';
import { toolkitVersion, version } from '../../package.json';
import { engineFolder } from '../engine/engine-files.js';
import { openEngine } from '../engine/open-engine.js';
import { CorruptionError } from '../member/corruption-check.js';
import { EtcdMember } from '../member/etcd-member.js';
import type { EtcdMemberDeps } from '../member/etcd-member.js';
import { makeDataFolder } from './data-folder.js';
import { startProblem } from './data-of-etcd.js';
import type { DiscoverDeps } from './discovery/discover.js';
import { DiscoveryError } from './discovery/discovery-error.js';
import type { Discovery } from './discovery/discovery-flags.js';
import type { Resolver } from './discovery/srv-records.js';
import { systemResolver } from './discovery/system-resolver.js';
import { addDiskSpaceMetrics } from './metrics/disk-space.js';
import { measuredDisk } from './metrics/measured-disk.js';
import { measuredEngine } from './metrics/measured-engine.js';
import { measuredPeers } from './metrics/measured-peers.js';
import { serverConfig } from './server-config.js';
import type { ServerConfig } from './server-config.js';
import { warnOnce } from './sync-warning.js';
import { usage, usageLine } from './usage.js';
import { readFlags } from './member-flags.js';

/** Runs one member until the process is asked to stop, or the member is removed or fails. Resolves with the exit code. */
export function runServer(io: CommandProcess, resolver: Resolver = systemResolver): Promise<number> {
  return runServerCommand(io, {
    name: 'etcd-raft',
    version,
    toolkitVersion,
    usage,
    usageLine,
    readFlags,
    configure: serverConfig,
    serve: (config, log) => serve(config, log, io, resolver),
  });
}

async function serve(config: ServerConfig, log: ServerLogger, io: CommandProcess, resolver: Resolver): Promise<number> {
  const { dataDir, discovery, engine, inlineWalWrites, member: options, settings, walDir } = config;
  const { name } = options.initialCluster;
  log.info('starting an etcd server', { 'etcd-version': etcdVersion, ...settings, 'data-dir': dataDir });
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort());
  let member: EtcdMember;
  try {
    const logger = warnOnce((message, fields) => log.warn(message, fields));
    await makeDataFolder(dataDir, logger);
    if (walDir !== undefined) await makeDataFolder(walDir, logger);
    await checkDirectories({
      disk: createSystemDisk(dataDir),
      logDisk: walDir === undefined ? undefined : createSystemDisk(walDir),
    });
    const { clients, metrics, signedTokens, ...resources } = await serverResources(config, dataDir, log);
    addDiskSpaceMetrics(metrics, { data: dataDir, wal: walDir ?? dataDir }, systemClock);
    const peers = measuredPeers(resources.peers, systemClock, metrics);
    const walDisk = createSystemDisk(walDir ?? dataDir, { inlineWrites: inlineWalWrites, logger });
    const logDisk = measuredDisk(walDisk, systemClock, metrics);
    member = await EtcdMember.open(options, {
      clock: systemClock,
      logger: loggerWithFlagNames(log, peerTlsFlags),
      ...(walDir === undefined ? { disk: logDisk } : { disk: createSystemDisk(dataDir, { logger }), logDisk }),
      openEngine: async (check) =>
        measuredEngine(
          await openEngine(engine, join(dataDir, engineFolder), { check, logger: log }),
          systemClock,
          metrics,
        ),
      metrics,
      random: systemRandom,
      signedTokens,
      addressOf: (host) => resolver.address(host),
      discover:
        discovery &&
        discoverBy(discovery, {
          clock: systemClock,
          logger: loggerWithFlagNames(log, discoveryTlsFlags),
          resolver,
          signal: stopping.signal,
        }),
      peers,
      clients,
    });
  } catch (error) {
    if (stopping.signal.aborted) return 0;
    if (error instanceof DiscoveryError) {
      log.warn('failed to bootstrap; discovery token was already used', { error: error.message });
      log.warn('do not reuse discovery token; generate a new one to bootstrap a cluster');
    }
    log.fatal('failed to start the etcd server', { error: withFlagNames(startProblem(error), peerTlsFlags) });
    return 1;
  }
  const { clusterId, memberId } = member.node.status;
  log.info('started', { 'cluster-id': clusterId.toString(16), 'member-id': memberId.toString(16) });
  const joined = member.join(stopping.signal).then(() => announceReady(member.endpoints, config, log, io));
  const reason = await Promise.race([io.stopped, member.node.stopped, fatalErrorOf(member, joined)]);
  stopping.abort();
  await joined.catch(() => undefined);
  if (typeof reason !== 'string') {
    // The process must exit with the cause even if the disk that failed also prevents a clean shutdown.
    const deadline = systemClock.monotonic() + member.node.maxCallMs;
    await waitWithin(member.close(), systemClock, { deadline }, () => new Error('timed out')).catch((error: unknown) =>
      log.warn('failed to stop the etcd server', { error: etcdMessageOf(error) }),
    );
    log.fatal(reason.message, { error: etcdMessageOf(reason.error) });
    return 1;
  }
  if (reason === 'removed')
    log.warn(
      'the member has been permanently removed from the cluster; the server stops. To add it again, remove its data directory first',
    );
  await member.close();
  log.info('stopped the etcd server', { name });
  return 0;
}

/** An error after which the member cannot serve until it is restarted, with the message to log. */
interface FatalError {
  readonly message: string;
  readonly error: unknown;
}

function fatalErrorOf({ node }: EtcdMember, joined: Promise<void>): Promise<FatalError> {
  return new Promise((resolve) => {
    void node.failed.then((error) => resolve({ message: 'the member can no longer use its storage', error }));
    joined.catch((error: unknown) => {
      // A member that is removed while it joins exits normally.
      if (error instanceof ReplicationError && error.code === 'stopped') return;
      const message = error instanceof CorruptionError ? 'checkInitialHashKV failed' : 'failed to join the cluster';
      resolve({ message, error });
    });
  });
}

function discoverBy(discovery: Discovery, deps: DiscoverDeps): EtcdMemberDeps['discover'] {
  return async (own) => {
    const { discover } = await import('./discovery/discover.js');
    return discover(own, discovery, deps);
  };
}
