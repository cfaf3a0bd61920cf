import type { EmbeddedCluster, EmbeddedClusterDeps } from '@tikv-client/embedded-tikv';
import type { KeyMode, Target, TargetFaults } from '@tikv-client/workloads';
import type { TikvClientDeps } from 'tikv-client';
import type { Logger } from '@tikv-client/runtime';
import { openClient } from './client-target.js';
import { boundaryKey, wirePrefix } from './wire-key.js';

/** The shape of an embedded TiKV cluster. */
export interface EmbeddedTargetOptions {
  /** TiKV's API version. Only version 2 can hold raw and transactional keys together. */
  readonly apiVersion: 1 | 2;
  /** The number of stores. */
  readonly stores: number;
  /** The initial number of regions. */
  readonly regions: number;
}

/** The dependencies that a simulation injects into the cluster and its clients. */
export interface EmbeddedTargetDeps extends Pick<EmbeddedClusterDeps, 'clock' | 'random' | 'seededBugs'> {
  /** The clients' logger. */
  readonly logger?: Logger | undefined;
  /** @default loopback sockets */
  readonly network?: (EmbeddedClusterDeps['listener'] & TikvClientDeps['transport']) | undefined;
}

/** Id of the keyspace DEFAULT. */
const defaultKeyspace = 0;
const pds = 1;
/** Makes change feeds deliver promptly. With TiKV's defaults, a feed would lag by up to 4 s in a 5 s workload. */
const promptFeeds = { cdcResolvedTsIntervalMs: 200, rawTimestampLagMs: 0 };

/** The RPCs that faults may drop, delay or fail, by mode. */
const methods: Readonly<Record<KeyMode, readonly string[]>> = {
  raw: ['RawGet', 'RawPut', 'RawBatchPut', 'RawScan', 'RawCompareAndSwap'],
  txn: ['KvGet', 'KvScan', 'KvPrewrite', 'KvCommit', 'KvPessimisticLock', 'KvResolveLock'],
};

/** Starts an embedded TiKV cluster as a target with faults. */
export async function openEmbeddedTarget(options: EmbeddedTargetOptions, deps?: EmbeddedTargetDeps): Promise<Target> {
  return (await startEmbeddedTarget(options, deps)).target;
}

/** As `openEmbeddedTarget`, and also returns the cluster. */
export async function startEmbeddedTarget(
  { apiVersion, stores, regions }: EmbeddedTargetOptions,
  { network, clock, random, logger, seededBugs }: EmbeddedTargetDeps = {},
): Promise<{ readonly cluster: EmbeddedCluster; readonly target: Target }> {
  const { createEmbeddedCluster, tikvFault, tikvFaults } = await import('@tikv-client/embedded-tikv');
  // Garbage collection is off, because the checks compare outcomes with every stored version.
  const cluster = await createEmbeddedCluster(
    { pds, stores, regions, apiVersion, gcLifeTimeMs: Infinity, ...promptFeeds },
    { clock, random, listener: network, seededBugs },
  );
  const keyspace = apiVersion === 2 ? 'DEFAULT' : undefined;
  const keyspaceId = apiVersion === 2 ? defaultKeyspace : undefined;
  const storeIds = cluster.stores.map(({ id }) => id);
  const faults: TargetFaults = {
    names: tikvFaults.map(({ name }) => name),
    draw(name, random, mode, keys) {
      const boundaries = keys.map((key) => boundaryKey(mode, keyspaceId, key));
      const row = tikvFault(name);
      const fault = row.draw(random, { storeIds, pds, keys: boundaries, methods: methods[mode] });
      return { name, text: fault.text, lasts: row.lasts, perform: () => fault.perform(cluster) };
    },
  };
  const target: Target = {
    description: `embedded cluster, ${pds} PD, ${stores} stores${apiVersion === 2 ? ', API version 2' : ''}`,
    prefix: Buffer.from('demo/'),
    hasSerializable: true,
    hasChangeFeed: true,
    connect: (options) =>
      openClient({ pd: cluster.pdEndpoints, apiVersion, keyspace }, options, {
        clock,
        random,
        logger,
        transport: network,
      }),
    split: (mode, boundaries) =>
      spread(
        cluster,
        boundaries.map((boundary) => boundaryKey(mode, keyspaceId, boundary)),
      ),
    faults,
    truth: async (key) => {
      const { writes } = cluster.mvcc(Buffer.concat([wirePrefix('txn', keyspaceId), key]));
      return { writes: writes.map(({ commitTs, record: { kind, startTs } }) => ({ kind, startTs, commitTs })) };
    },
    close: () => cluster.close(),
  };
  return { cluster, target };
}

/** Splits regions at these keys and spreads the leaders over the stores. */
async function spread(cluster: EmbeddedCluster, boundaries: readonly Uint8Array[]): Promise<void> {
  const { stores } = cluster;
  for (const [at, boundary] of boundaries.entries()) {
    await cluster.splitRegion(boundary);
    const region = cluster.regions().findLast(({ startKey }) => Buffer.compare(startKey, boundary) <= 0);
    const store = stores[at % stores.length];
    if (region !== undefined && store !== undefined) cluster.transferLeader(region.id, store.id);
  }
}
