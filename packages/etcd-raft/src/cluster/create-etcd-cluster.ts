import { createMemoryEngine } from '@tikv-client/engine';
import type { OrderedEngine } from '@tikv-client/engine';
import { checkDeps, ConfigError } from '@tikv-client/errors';
import { MemoryDisk, silentLogger, systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import { createGrpcListener, MemoryNetwork } from '@tikv-client/transport';
import type { Listener } from '@tikv-client/transport';
import { rmSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openEngine } from '../member/open-engine.js';
import type { EngineName } from '../member/open-engine.js';
import { engineFamilies } from '../store/store-space.js';
import { depNames, resolveClusterOptions } from './cluster-options.js';
import type { ClusterWorld, EtcdClusterOptions } from './cluster-options.js';
import { generateClusterTls } from './cluster-tls.js';
import type { ClusterTls } from './cluster-tls.js';
import { EtcdCluster } from './etcd-cluster.js';

export interface EtcdClusterDeps {
  /** Where clients come from: a `MemoryNetwork`, on which members are called `etcd-1:2379` and so on. @default gRPC on free local ports */
  readonly transport?: Listener | undefined;
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  readonly logger?: Logger | undefined;
  /** The data directory of each member. @default in memory, as long as the cluster lives */
  readonly createDisk?: ((member: string) => Disk) | undefined;
  /**
   * Opens the engine of each member, with the families of `engineFamilies`, whenever it starts. One that keeps its keys has to have those of
   * the same member again. @default what `engine` says; RocksDB in a folder of the system's for temporary files, which goes with the cluster
   */
  readonly openEngine?: ((member: string) => OrderedEngine | Promise<OrderedEngine>) | undefined;
}

/**
 * Starts an etcd cluster in this process and resolves when it serves: an etcd for tests, without a container.
 * @throws ConfigError
 */
export async function createEtcdCluster(
  options: EtcdClusterOptions = {},
  deps: EtcdClusterDeps = {},
): Promise<EtcdCluster> {
  checkDeps(deps, depNames);
  const { transport, clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
  const resolved = resolveClusterOptions(options);
  if (resolved.engine === 'rocksdb' && deps.createDisk !== undefined && deps.openEngine === undefined) {
    throw new ConfigError(
      'openEngine',
      'is needed beside createDisk: log and keys of a member have to last equally long',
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
    ...(await enginesOf(resolved.engine, deps.openEngine)),
  });
}

async function tlsOf({ tls = false }: EtcdClusterOptions): Promise<ClusterTls | undefined> {
  if (tls === false) return undefined;
  return typeof tls === 'object' ? { server: tls, client: undefined } : generateClusterTls(tls === 'mutual');
}

async function enginesOf(
  engine: EngineName,
  open: EtcdClusterDeps['openEngine'],
): Promise<Pick<ClusterWorld, 'openEngine' | 'release'>> {
  if (open !== undefined || engine === 'memory') {
    const openInMemory = (): OrderedEngine => createMemoryEngine({ families: engineFamilies });
    return { openEngine: open ?? openInMemory, release: () => Promise.resolve() };
  }
  const folder = await mkdtemp(join(tmpdir(), 'etcd-raft-'));
  // Runners of tests end the process when a test has failed, and nobody closes the cluster then.
  const removeAtExit = (): void => rmSync(folder, { recursive: true, force: true });
  process.once('exit', removeAtExit);
  return {
    openEngine: (member) => openEngine(engine, join(folder, member)),
    async release() {
      await rm(folder, { recursive: true, force: true });
      process.off('exit', removeAtExit);
    },
  };
}
