import type { OrderedEngine } from '@tikv-client/engine';
import { ConfigError, describeValue } from '@tikv-client/errors';
import type { RaftNodeOptions } from '@tikv-client/raft-node';
import { resolveNodeOptions } from '@tikv-client/raft-node/internal';
import type { Clock, Disk, Logger, Random } from '@tikv-client/runtime';
import type { Listener, ServerTls } from '@tikv-client/transport';
import { engineNames, isEngineName } from '../member/open-engine.js';
import type { EngineName } from '../member/open-engine.js';
import { settleServiceOptions } from '../server/server-options.js';
import type { EtcdServiceOptions } from '../server/server-options.js';
import type { ClusterTls } from './cluster-tls.js';

export interface EtcdClusterOptions {
  /** 1 to 9. @default 1 */
  readonly members?: number | undefined;
  /** Where members keep their keys: `rocksdb` takes the package `@tikv-client/engine-rocksdb`. @default 'memory' */
  readonly engine?: EngineName | undefined;
  /** Milliseconds; see the command's `--heartbeat-interval` and `--election-timeout`. @default 100 and 1000 */
  readonly heartbeatMs?: number | undefined;
  readonly electionMs?: number | undefined;
  /** Writes after which a member saves a snapshot and cuts its log. @default 10000 */
  readonly snapshotCount?: number | undefined;
  readonly snapshotCatchUpEntries?: number | undefined;
  /** As etcd: changes of members are refused until the others have been connected for 5 s. @default false */
  readonly strictReconfigCheck?: boolean | undefined;
  /** Keys are pages too, at `keyEndpoint` of each member. @default false */
  readonly keyApi?: boolean | undefined;
  /**
   * Serves clients over TLS. `true` generates certificates, and `'mutual'` also requires a client certificate: pass
   * `cluster.clientTls` to the client. An object supplies your own certificates. @default false
   */
  readonly tls?: boolean | 'mutual' | ServerTls | undefined;
  /** Limits of the services. */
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

/** What the second argument of `createEtcdCluster` has. */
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

/** What a cluster stands on. */
export interface ClusterWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly clients: Listener;
  readonly tls: ClusterTls | undefined;
  /** Where a member listens: 2379 for clients, 9121 for keys as pages. */
  readonly address: (name: string, port: number) => string;
  readonly createDisk: (name: string) => Disk;
  /** Opens the keys of a member, which are there again after a restart if the engine keeps them. */
  readonly openEngine: (name: string) => OrderedEngine | Promise<OrderedEngine>;
  /** Called once no member runs any more. */
  readonly release: () => Promise<void>;
}

/** @throws ConfigError */
export function resolveClusterOptions(options: EtcdClusterOptions): ResolvedClusterOptions {
  const given: unknown = options;
  if (typeof given !== 'object' || given === null) {
    throw new ConfigError('options', `must be an object, got ${describeValue(given)}`);
  }
  for (const name of Object.keys(options)) {
    if (!Object.hasOwn(known, name)) {
      throw ConfigError.unknown(name, Object.keys(known), depNames);
    }
  }
  const { members = 1, engine = 'memory', electionMs, heartbeatMs, snapshotCatchUpEntries, snapshotCount } = options;
  if (!Number.isInteger(members) || members < 1 || members > 9) {
    throw new ConfigError('members', `must be a whole number from 1 to 9, got ${describeValue(members)}`);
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
  settleServiceOptions(services);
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
