import { createSystemDisk, systemClock, systemRandom } from '@tikv-client/runtime';
import { createGrpcListener, createGrpcTransport } from '@tikv-client/transport';
import { join } from 'node:path';
import { collectDefaultMetrics, Registry } from 'prom-client';
import { CorruptionError } from '../member/corruption-check.js';
import { EtcdMember } from '../member/etcd-member.js';
import type { EtcdMemberDeps } from '../member/etcd-member.js';
import { openEngine } from '../member/open-engine.js';
import { etcdVersion } from '../server/server-options.js';
import type { SignedTokens } from '../server/signed-tokens.js';
import { atAnyAddress } from './any-address.js';
import { connectionLimit } from './connection-limit.js';
import { makeDataFolder } from './data-folder.js';
import { directoryProblem } from './data-of-etcd.js';
import type { DiscoverDeps } from './discovery/discover.js';
import { DiscoveryError } from './discovery/discovery-error.js';
import type { Discovery } from './discovery/discovery-flags.js';
import type { Resolver } from './discovery/srv-records.js';
import { systemResolver } from './discovery/system-resolver.js';
import { measuredDisk } from './metrics/measured-disk.js';
import { measuredEngine } from './metrics/measured-engine.js';
import { measuredPeers } from './metrics/measured-peers.js';
import { tellOpenFiles } from './metrics/open-files.js';
import { logOutputs } from './log-outputs.js';
import { logRotationOf } from './log-rotation.js';
import { FlagError, isTrue, UsageError } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';
import type { CommandProcess } from './command-process.js';
import { readFlags } from './read-flags.js';
import { serverConfig } from './server-config.js';
import type { ServerConfig } from './server-config.js';
import type { SecurePorts } from './tls/secure-ports.js';
import type { Ways } from './tls/secure-ways.js';
import { createServerLog, serverLogLevel } from './server-log.js';
import type { ServerLogger } from './server-log.js';
import { discoveryTlsFlags, loggerWithFlagNames, peerTlsFlags, withFlagNames } from './tls-hints.js';
import { usage, usageLine } from './usage.js';

/** Runs one member until the process is asked to stop. Resolves with the exit code. */
export async function runServer(io: CommandProcess, resolver: Resolver = systemResolver): Promise<number> {
  if (io.args.some((argument) => /^--?(version|version=true)$/.test(argument))) {
    io.writeOut(versionText());
    return 0;
  }
  if (io.args.some((argument) => /^--?(h|help)$/.test(argument))) {
    io.writeOut(usage());
    return 0;
  }
  let config: ServerConfig;
  let log = createServerLog({ write: io.writeError, clock: systemClock, level: 'info', format: 'json' });
  try {
    const flags = await readFlags(io);
    log = logOf(flags.values, io);
    config = serverConfig(flags);
  } catch (error) {
    if (error instanceof UsageError) {
      io.writeError(`${error.message}\n${usageLine}`);
      return 2;
    }
    log.warn('failed to verify flags', { error: messageOf(error) });
    return 1;
  }
  io.onUnexpected((message, fatal) => (fatal ? log.fatal(message) : log.warn(message)));
  for (const warning of config.warnings) log.warn(warning);
  return serve(config, log, io, resolver);
}

async function serve(config: ServerConfig, log: ServerLogger, io: CommandProcess, resolver: Resolver): Promise<number> {
  const { authToken, dataDir, discovery, engine, keepalive, localAddress, member: options, settings, walDir } = config;
  const { clientTls, deferBdpPingAcks, inlineWalWrites, peerTls, reusePort } = config;
  const { name } = options.initialCluster;
  log.info('starting an etcd server', { 'etcd-version': etcdVersion, ...settings, 'data-dir': dataDir });
  const stopping = new AbortController();
  void io.stopped.then(() => stopping.abort());
  let member: EtcdMember;
  try {
    await makeDataFolder(dataDir);
    if (walDir !== undefined) await makeDataFolder(walDir);
    const deps = { clock: systemClock, logger: log };
    const listener = atAnyAddress(createGrpcListener(deps));
    const plain: Ways = {
      listener: { listen: (handlers, settings) => listener.listen(handlers, { ...settings, reusePort }) },
      transport: createGrpcTransport({ clock: systemClock, localAddress }),
    };
    const ways = async (ports: SecurePorts | undefined, side: 'client' | 'peer'): Promise<Ways> => {
      if (ports === undefined) return plain;
      const { secureWays } = await import('./tls/secure-ways.js');
      return secureWays(plain, ports, side, dataDir, deps);
    };
    const metrics = new Registry();
    collectDefaultMetrics({ register: metrics });
    tellOpenFiles(metrics);
    const peers = measuredPeers(await ways(peerTls, 'peer'), systemClock, metrics);
    const clients = await ways(clientTls, 'client');
    const maxConnections = await connectionLimit();
    const signedTokens = authToken === 'simple' ? undefined : await tokensOf(authToken);
    const walDisk = createSystemDisk(walDir ?? dataDir, { inlineWrites: inlineWalWrites });
    const logDisk = measuredDisk(walDisk, systemClock, metrics);
    member = await EtcdMember.open(options, {
      clock: systemClock,
      logger: loggerWithFlagNames(log, peerTlsFlags),
      ...(walDir === undefined ? { disk: logDisk } : { disk: createSystemDisk(dataDir), logDisk }),
      engine: measuredEngine(await openEngine(engine, join(dataDir, 'engine')), systemClock, metrics),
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
      clients: {
        listen: (handlers, settings) =>
          clients.listener.listen(handlers, { ...settings, ...keepalive, deferBdpPingAcks, maxConnections }),
      },
    });
  } catch (error) {
    if (stopping.signal.aborted) return 0;
    if (error instanceof DiscoveryError) {
      log.warn('failed to bootstrap; discovery token was already used', { error: error.message });
      log.warn('do not reuse discovery token; generate a new one to bootstrap a cluster');
    }
    log.fatal('failed to start the etcd server', { error: withFlagNames(messageOf(error), peerTlsFlags) });
    return 1;
  }
  const { clusterId, memberId } = member.node.status;
  log.info('started', { 'cluster-id': clusterId.toString(16), 'member-id': memberId.toString(16) });
  let refuse!: (error: CorruptionError) => void;
  const refused = new Promise<CorruptionError>((resolve) => (refuse = resolve));
  const joined = member.join(stopping.signal).then(
    () => {
      const address = member.endpoints.join();
      const manner = clientTls === undefined ? 'insecurely; this is strongly discouraged!' : 'securely';
      log.info(`serving client traffic ${manner}`, { traffic: 'grpc+http', address });
      log.info('ready to serve client requests');
      io.tellReady().then(
        (told) => told !== undefined && log.info(told),
        (error: unknown) => log.error('failed to notify systemd for readiness', { error }),
      );
    },
    (error: unknown) => {
      if (error instanceof CorruptionError) refuse(error);
      else if (!stopping.signal.aborted) log.error('failed to join the cluster', { error: messageOf(error) });
    },
  );
  const why = await Promise.race([io.stopped, member.node.stopped, refused]);
  stopping.abort();
  await joined;
  if (why === 'removed')
    log.warn(
      'the member has been permanently removed from the cluster; the server stops. To add it again, remove its data directory first',
    );
  await member.close();
  if (why instanceof CorruptionError) {
    log.fatal('checkInitialHashKV failed', { error: why.message });
    return 1;
  }
  log.info('stopped the etcd server', { name });
  return 0;
}

function discoverBy(discovery: Discovery, deps: DiscoverDeps): EtcdMemberDeps['discover'] {
  return async (own) => {
    const { discover } = await import('./discovery/discover.js');
    return discover(own, discovery, deps);
  };
}

async function tokensOf(authToken: string): Promise<SignedTokens | undefined> {
  const { authTokens } = await import('./auth-token.js');
  return authTokens(authToken, systemClock);
}

function logOf(values: GivenFlags['values'], io: CommandProcess): ServerLogger {
  const { logger } = values;
  if (logger === 'capnslog') throw new FlagError('--logger=capnslog is removed in v3.5');
  if (logger !== 'zap') throw new FlagError(`unknown logger option ${JSON.stringify(logger)}`);
  // systemd units and scripts can leave them empty: --log-level=${LEVEL}.
  const level = serverLogLevel(values['log-level'] || 'info');
  const format = values['log-format'] || 'json';
  if (level === undefined) throw new FlagError(`unrecognized level: ${JSON.stringify(values['log-level'])}`);
  if (format !== 'json' && format !== 'console')
    throw new FlagError(`unknown log format: ${format}, supported values json, console`);
  const rotation = isTrue(values['enable-log-rotation'])
    ? logRotationOf(values['log-rotation-config-json'])
    : undefined;
  const write = logOutputs(values['log-outputs'], rotation, io, systemClock);
  return createServerLog({ write, clock: systemClock, level, format });
}

/** Returns the output of `--version`. Other programs parse the first line. */
function versionText(): string {
  const lines = [
    `etcd Version: ${etcdVersion}`,
    'Git SHA: etcd-raft',
    `Node Version: ${process.version}`,
    `Node OS/Arch: ${process.platform}/${process.arch}`,
  ];
  return `${lines.join('\n')}\n`;
}

function messageOf(error: unknown): string {
  if (error instanceof Error && 'code' in error && error.code === 'ENOENT') {
    const { syscall, path } = error as NodeJS.ErrnoException;
    return `${syscall} ${path}: no such file or directory`;
  }
  return directoryProblem(error);
}
