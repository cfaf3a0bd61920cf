import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { checkDeps, ConfigError } from '@tikv-client/errors';
import { engineFamilies } from '@tikv-client/etcd-server';
import { guardedLogger, MemoryDisk, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import { createGrpcListener, MemoryNetwork } from '@tikv-client/transport';
import type { Listener } from '@tikv-client/transport';
import { rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openEngine } from '../engine/open-engine.js';
import type { EngineName } from '../engine/open-engine.js';
import { depNames, resolveClusterOptions } from './cluster-options.js';
import type { ClusterEnvironment, EtcdClusterOptions } from './cluster-options.js';
import { generateClusterTls } from './cluster-tls.js';
import type { ClusterTls } from './cluster-tls.js';
import { EtcdCluster } from './etcd-cluster.js';

/** Replacements for the resources that a test cluster uses. */
export interface EtcdClusterDeps {
  /**
   * Accepts client connections. On a `MemoryNetwork`, the members' addresses are `etcd-1:2379` and so on.
   * @default gRPC on free loopback ports
   */
  readonly transport?: Listener | undefined;
  /** The clock of all members. @default the system clock */
  readonly clock?: Clock | undefined;
  /** The source of randomness. @default the system's */
  readonly random?: Random | undefined;
  /** Receives the log lines of all members. @default no logging */
  readonly logger?: Logger | undefined;
  /** Creates a member's data directory. @default a directory in memory, which lasts as long as the cluster */
  readonly createDisk?: ((member: string) => Disk) | undefined;
  /**
   * Opens a member's engine with `engineFamilies`, each time the member starts. A persistent engine must return the
   * same member's data again.
   * @default the engine named by `engine`. RocksDB uses a temporary folder, which `close` removes.
   */
  readonly openEngine?: ((member: string) => OrderedEngine | Promise<OrderedEngine>) | undefined;
}

/**
 * Starts an etcd cluster in this process, for tests, and resolves when it serves clients.
 *
 * @throws ConfigError if an option is invalid
 * @example
 * const cluster = await createEtcdCluster({ members: 3 });
 * console.log(cluster.endpoints);
 * await cluster.close();
 */
export async function createEtcdCluster(
  options: EtcdClusterOptions = {},
  deps: EtcdClusterDeps = {},
): Promise<EtcdCluster> {
  checkDeps(deps, depNames);
  const { transport, clock = systemClock, random = systemRandom } = deps;
  const logger = guardedLogger(deps.logger ?? silentLogger);
  const resolved = resolveClusterOptions(options);
  if (resolved.engine === 'rocksdb' && deps.createDisk !== undefined && deps.openEngine === undefined) {
    throw new ConfigError(
      'openEngine',
      'is required with createDisk and RocksDB, so that the log and the keys of a member have the same lifetime',
    );
  }
  return EtcdCluster.start(resolved, {
    clock,
    random,
    logger,
    clients: transport ?? createGrpcListener({ clock, logger }),
    tls: await tlsOf(options),
    address: (name, port) => (transport instanceof MemoryNetwork ? `${name}:${port}` : '127.0.0.1:0'),
    createDisk: deps.createDisk ?? (() => new MemoryDisk()),
    ...(await enginesOf(resolved.engine, deps.openEngine, logger)),
  });
}

async function tlsOf({ tls = false }: EtcdClusterOptions): Promise<ClusterTls | undefined> {
  if (tls === false) return undefined;
  return typeof tls === 'object' ? { server: tls, client: undefined } : generateClusterTls(tls === 'mutual');
}

async function enginesOf(
  engine: EngineName,
  open: EtcdClusterDeps['openEngine'],
  logger: Logger,
): Promise<Pick<ClusterEnvironment, 'openEngine' | 'release'>> {
  if (open !== undefined || engine === 'memory') {
    const openInMemory = (): OrderedEngine => createMemoryEngine({ families: engineFamilies });
    return { openEngine: async (member) => (open ?? openInMemory)(member), release: () => Promise.resolve() };
  }
  const folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  // A test runner may exit after a failure without closing the cluster.
  const removeAtExit = (): void => rmSync(folder, { recursive: true, force: true });
  process.once('exit', removeAtExit);
  return {
    openEngine: (member, check) => openEngine(engine, join(folder, member), { check, logger }),
    async release() {
      await rm(folder, { recursive: true, force: true });
      process.off('exit', removeAtExit);
    },
  };
}
