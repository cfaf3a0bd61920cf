import type { EmbeddedCluster } from '@tikv-client/embedded-tikv';
import { etcdVersion } from '@tikv-client/etcd-server/internal';
import {
  announceReady,
  loggerWithFlagNames,
  peerTlsFlags,
  readFlagsOf,
  runServerCommand,
  serverResources,
} from '@tikv-client/etcd-server/internal/cli';
import type { CommandProcess, ServerLogger } from '@tikv-client/etcd-server/internal/cli';
import { toolkitVersion, version } from '../../package.json';
import { createEtcdFrontEnd } from '../front-end/front-end.js';
import type { EtcdFrontEnd } from '../front-end/front-end.js';
import { listenerWithFlagNames, messageWithFlags, pdTlsFlags } from './flag-names.js';
import { flagTable } from './flags.js';
import { frontEndConfig } from './front-end-config.js';
import type { FrontEndConfig } from './front-end-config.js';
import { usage, usageLine } from './usage.js';

/** Runs one front end until the process is asked to stop. Resolves with the exit code. */
export function runFrontEnd(io: CommandProcess): Promise<number> {
  return runServerCommand(io, {
    name: 'etcd-tikv',
    version,
    toolkitVersion,
    usage,
    usageLine,
    readFlags: () => readFlagsOf(flagTable, io),
    configure: (flags) => frontEndConfig(flags, io),
    serve: (config, log) => serve(config, log, io),
  });
}

async function serve(config: FrontEndConfig, log: ServerLogger, io: CommandProcess): Promise<number> {
  log.info('starting an etcd server', { 'etcd-version': etcdVersion, ...config.settings });
  const stopping = new AbortController();
  const { signal } = stopping;
  void io.stopped.then(() => stopping.abort());
  let embedded: EmbeddedCluster | undefined;
  let frontEnd: EtcdFrontEnd | undefined;
  let exitCode = 0;
  try {
    const { clients, peers, ...resources } = await serverResources(config, undefined, log);
    let { tikv } = config;
    if (tikv === undefined) {
      embedded = await startEmbeddedCluster();
      tikv = { pd: embedded.pdEndpoints };
      log.info('started an embedded TiKV cluster', { pd: embedded.pdEndpoints.join() });
    }
    const deps = {
      ...resources,
      clients: listenerWithFlagNames(clients, ''),
      peers: { ...peers, listener: listenerWithFlagNames(peers.listener, 'peer-') },
      logger: loggerWithFlagNames(log, peerTlsFlags),
      tikv: { logger: loggerWithFlagNames(log, pdTlsFlags) },
    };
    frontEnd = await createEtcdFrontEnd({ ...config.frontEnd, tikv }, deps, { signal });
    await frontEnd.ready(signal);
    const { clusterId, memberId } = frontEnd.status;
    log.info('started', { 'cluster-id': clusterId.toString(16), 'member-id': memberId.toString(16) });
    announceReady(frontEnd.endpoints, config, log, io);
    const why = await Promise.race([io.stopped, frontEnd.failed]);
    if (why !== 'signal') {
      log.fatal('the store can no longer be served', { error: messageWithFlags(why) });
      exitCode = 1;
    }
  } catch (error) {
    if (!signal.aborted) {
      log.fatal('failed to start the etcd server', { error: messageWithFlags(error) });
      exitCode = 1;
    }
  }
  await frontEnd?.close();
  await embedded?.close();
  if (exitCode === 0) log.info('stopped the etcd server', { name: config.frontEnd.name });
  return exitCode;
}

async function startEmbeddedCluster(): Promise<EmbeddedCluster> {
  const { createEmbeddedCluster } = await import('@tikv-client/embedded-tikv');
  return createEmbeddedCluster({ stores: 1 });
}
