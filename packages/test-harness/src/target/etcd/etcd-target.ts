import type { EtcdClient, EtcdClientDeps, EtcdClientOptions } from '@tikv-client/etcd-client';
import type { EtcdCluster, EtcdClusterDeps } from '@tikv-client/etcd-raft';
import { systemClock, systemRandom } from '@tikv-client/runtime';
import type { Clock, Logger, Random } from '@tikv-client/runtime';
import type { AttemptInterceptor, OpenedClient, Target } from '@tikv-client/workloads';
import { randomPrefix } from '@tikv-client/workloads/internal';
import { etcdFaults } from './etcd-faults.js';
import type { EtcdReads } from './etcd-raw-target.js';
import { maxTxnOperations } from './transaction-limit.js';

export interface EtcdTargetDeps<Transport = EtcdClientDeps['transport']> {
  readonly clock?: Clock | undefined;
  readonly random?: Random | undefined;
  readonly logger?: Logger | undefined;
  /** @default gRPC */
  readonly transport?: Transport | undefined;
}

/** TLS and login options. */
type Access = Pick<EtcdClientOptions, 'tls' | 'user' | 'password'>;

/** The timeout of the first request. */
const connectMs = 3_000;

/** Opens a real etcd cluster. The target uses a random prefix, which `close` deletes, and has no faults. */
export async function openEtcdTarget(
  {
    endpoints,
    timeoutMs,
    tls,
    user,
    password,
    ...reads
  }: EtcdReads & {
    readonly endpoints: readonly string[];
    readonly timeoutMs: number;
  } & Access,
  deps: EtcdTargetDeps = {},
): Promise<Target> {
  const { random = systemRandom } = deps;
  const prefix = randomPrefix(random);
  const connect = await connector(endpoints, reads, deps, { tls, user, password });
  const { etcd, close } = connect(timeoutMs);
  try {
    // Fail early if the cluster is unreachable.
    await etcd.range(prefix, { timeoutMs: Math.min(timeoutMs, connectMs) });
  } catch (error) {
    await close();
    throw error;
  }
  return {
    description: `etcd at ${endpoints.join(', ')}, prefix ${Buffer.from(prefix).toString()}`,
    prefix,
    mostKeys: maxTxnOperations,
    connect: async ({ interceptors, timeoutMs: callMs }) => connect(callMs).open(interceptors),
    async close() {
      try {
        await etcd.delete({ prefix });
      } finally {
        await close();
      }
    },
  };
}

/** Members and clients share one transport. */
type EmbeddedEtcdDeps = EtcdTargetDeps<EtcdClusterDeps['transport'] & EtcdClientDeps['transport']>;

export interface EmbeddedEtcdOptions extends EtcdReads {
  readonly members: number;
}

/** Starts an embedded `etcd-raft` cluster as a target with faults. */
export async function openEmbeddedEtcdTarget(
  { members, ...reads }: EmbeddedEtcdOptions,
  deps: EmbeddedEtcdDeps = {},
): Promise<Target> {
  const { createEtcdCluster } = await import('@tikv-client/etcd-raft');
  const cluster: EtcdCluster = await createEtcdCluster({ members }, deps);
  const connect = await connector(cluster.endpoints, reads, deps);
  return {
    description: `embedded etcd, ${members} members`,
    prefix: Buffer.from('demo/'),
    mostKeys: maxTxnOperations,
    connect: async ({ interceptors, timeoutMs }) => connect(timeoutMs).open(interceptors),
    faults: etcdFaults(cluster),
    close: () => cluster.close(),
  };
}

/** Imports the etcd client on demand, and returns a function that creates clients with a given timeout. */
async function connector(endpoints: readonly string[], reads: EtcdReads, deps: EtcdTargetDeps, access: Access = {}) {
  const { createEtcdClient } = await import('@tikv-client/etcd-client');
  const { etcdRawTarget } = await import('./etcd-raw-target.js');
  const { etcdTxnTarget } = await import('./etcd-txn-target.js');
  const { clock = systemClock, random = systemRandom } = deps;
  return (timeoutMs: number) => {
    // One client per member, used in rotation. A read then often reaches a different member than the write before it,
    // which reveals stale reads.
    const clients = endpoints.map((_, at) =>
      createEtcdClient({ endpoints: [...endpoints.slice(at), ...endpoints.slice(0, at)], timeoutMs, ...access }, deps),
    );
    let calls = 0;
    const next = (): EtcdClient => clients[calls++ % clients.length]!;
    const close = async (): Promise<void> => clients.forEach((client) => client.close());
    const open = (interceptors: readonly AttemptInterceptor[]): OpenedClient => ({
      raw: etcdRawTarget(next, interceptors, reads),
      txn: etcdTxnTarget(next, { clock, random }),
      rawWirePrefix: new Uint8Array(0),
      backoffs: () => ({}),
      close,
    });
    return { etcd: next(), close, open };
  };
}
