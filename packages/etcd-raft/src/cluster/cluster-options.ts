import type { OrderedEngine } from '@tikv-client/engine';
import { ConfigError, checkConfigNames, describeValue } from '@tikv-client/errors';
import type { EtcdServiceOptions } from '@tikv-client/etcd-server';
import { resolveServiceOptions } from '@tikv-client/etcd-server/internal';
import type { RaftNodeOptions } from '@tikv-client/raft-node';
import { resolveNodeOptions } from '@tikv-client/raft-node/internal';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import type { Listener, ServerTls } from '@tikv-client/transport';
import { engineNames, isEngineName } from '../engine/open-engine.js';
import type { EngineName } from '../engine/open-engine.js';
import type { ClusterTls } from './cluster-tls.js';

/** The options of `createEtcdCluster`. */
export interface EtcdClusterOptions {
  /** The number of members, from 1 to 9. @default 1 */
  readonly members?: number | undefined;
  /** The storage engine. `rocksdb` needs the package `@tikv-client/engine-rocksdb`. @default 'memory' */
  readonly engine?: EngineName | undefined;
  /** The interval between a leader's heartbeats, in milliseconds. @default 100 */
  readonly heartbeatMs?: number | undefined;
  /** The election timeout, in milliseconds. @default 1000 */
  readonly electionMs?: number | undefined;
  /** The number of writes after which a member takes a snapshot and truncates its log. @default 10000 */
  readonly snapshotCount?: number | undefined;
  /** The number of entries before a snapshot that are kept for slow followers. @default 5000 */
  readonly snapshotCatchUpEntries?: number | undefined;
  /** Rejects membership changes until the other members have been connected for 5 s, as etcd does. @default false */
  readonly strictReconfigCheck?: boolean | undefined;
  /** Serves the HTTP key-value API at each member's `keyEndpoint`. @default false */
  readonly keyApi?: boolean | undefined;
  /**
   * Serves clients over TLS. `true` generates certificates, and `'mutual'` also requires a client certificate: pass
   * `cluster.clientTls` to the client. An object supplies your own certificates. @default false
   */
  readonly tls?: boolean | 'mutual' | ServerTls | undefined;
  /** The limits of the gRPC services. */
  readonly services?: EtcdServiceOptions | undefined;
}

const known = {
  members: true,
  engine: true,
  heartbeatMs: true,
  electionMs: true,
  snapshotCount: true,
  snapshotCatchUpEntries: true,
  strictReconfigCheck: true,
  keyApi: true,
  tls: true,
  services: true,
} satisfies Record<keyof EtcdClusterOptions, true>;

/** The keys of the second argument of `createEtcdCluster`. */
export const depNames = {
  transport: true,
  clock: true,
  random: true,
  logger: true,
  createDisk: true,
  openEngine: true,
} as const;

export interface ResolvedClusterOptions {
  readonly members: number;
  readonly engine: EngineName;
  readonly keyApi: boolean;
  readonly token: string;
  readonly node: Partial<RaftNodeOptions>;
  readonly services: EtcdServiceOptions;
}

/** The resolved dependencies of a cluster. */
export interface ClusterEnvironment {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly clients: Listener;
  readonly tls: ClusterTls | undefined;
  /** The address at which a member listens. `port` is 2379 for clients, and 9121 for the HTTP key-value API. */
  readonly address: (name: string, port: number) => string;
  readonly createDisk: (name: string) => Disk;
  /** Opens a member's engine. A persistent engine has the same keys after a restart. */
  readonly openEngine: (name: string, check: (appliedIndex: bigint) => void) => OrderedEngine | Promise<OrderedEngine>;
  /** Frees the cluster's temporary files. It is called after all members have stopped. */
  readonly release: () => Promise<void>;
}

/** @throws ConfigError */
export function resolveClusterOptions(options: EtcdClusterOptions): ResolvedClusterOptions {
  const given: unknown = options;
  if (typeof given !== 'object' || given === null) {
    throw new ConfigError('options', `must be an object, got ${describeValue(given)}`);
  }
  checkConfigNames(options, known, { deps: depNames });
  const { members = 1, engine = 'memory', electionMs, heartbeatMs, snapshotCatchUpEntries, snapshotCount } = options;
  if (!Number.isInteger(members) || members < 1 || members > 9) {
    throw new ConfigError('members', `must be an integer from 1 to 9, got ${describeValue(members)}`);
  }
  if (!isEngineName(engine)) {
    throw new ConfigError('engine', `must be one of ${engineNames.join(', ')}, got ${describeValue(engine)}`);
  }
  const { keyApi = false, strictReconfigCheck = false, services = {} } = options;
  for (const [name, value] of Object.entries({ keyApi, strictReconfigCheck })) {
    if (typeof value !== 'boolean') throw new ConfigError(name, `must be true or false, got ${describeValue(value)}`);
  }
  checkTls(options.tls);
  const node = { electionMs, heartbeatMs, snapshotCatchUpEntries, snapshotCount, strictReconfigCheck, maxLearners: 9 };
  resolveNodeOptions({ name: '', ...node });
  resolveServiceOptions(services);
  return {
    members,
    engine,
    keyApi,
    token: 'etcd-cluster',
    node,
    services: { electionTimeoutMs: electionMs, ...services },
  };
}

function checkTls(tls: unknown): void {
  if (tls === undefined || typeof tls === 'boolean' || tls === 'mutual') return;
  if (typeof tls === 'object' && tls !== null && 'cert' in tls && 'key' in tls) return;
  // The value is not printed, because it may be a private key.
  throw new ConfigError('tls', "must be true, false, 'mutual' or an object with cert and key");
}
