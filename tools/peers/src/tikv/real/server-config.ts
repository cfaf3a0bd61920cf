import type { ApiVersion } from '../peers.js';

/** Mutual TLS. All servers share one certificate, whose files these are, and accept only its common name. */
export interface ServerTls {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  readonly commonName: string;
}

export interface ClusterSetup {
  readonly tls?: ServerTls;
  /** `storage.reserve-space`. @default 0 */
  readonly reserveMib?: number;
  /** A folder for each store, which the caller removes. @default the cluster's temporary folder */
  readonly storeFolders?: readonly string[];
}

/**
 * PD's configuration. Balancing, merging and the eviction of slow stores are off, so that regions and leaders stay where
 * a test puts them, also on a busy machine.
 */
export function pdConfig(replicas: number, { tls }: ClusterSetup = {}): string {
  return `${security('cacert-path', tls)}
[replication]
max-replicas = ${replicas}
[schedule]
leader-schedule-limit = 0
hot-region-schedule-limit = 0
merge-schedule-limit = 0
low-space-ratio = 0.99
high-space-ratio = 0.98
[[schedule.schedulers]]
type = "evict-slow-store"
disable = true
[pd-server]
dashboard-address = "none"
[dashboard]
enable-telemetry = false
`;
}

/**
 * A store's configuration. It reduces memory, disk, thread and file usage. Timing is the default, except that store
 * heartbeats are more frequent: until a store's first heartbeat, PD considers it down and gives it no replicas.
 */
export function storeConfig(api: ApiVersion, { tls, reserveMib = 0 }: ClusterSetup = {}): string {
  return `${security('ca-path', tls)}
[server]
grpc-concurrency = 1
[readpool.unified]
max-thread-count = 2
[storage]
api-version = ${api === 'v2' ? 2 : 1}
enable-ttl = ${api !== 'v1'}
reserve-space = "${reserveMib}MiB"
scheduler-worker-pool-size = 2
[storage.block-cache]
capacity = "64MiB"
[raftstore]
capacity = "10GiB"
pd-store-heartbeat-tick-interval = "2s"
[rocksdb]
max-open-files = 256
[raftdb]
max-open-files = 256
[raft-engine]
enable-log-recycle = false
[log-backup]
enable = false
`;
}

function security(caSetting: string, tls: ServerTls | undefined): string {
  if (tls === undefined) return '';
  return `[security]
${caSetting} = ${JSON.stringify(tls.ca)}
cert-path = ${JSON.stringify(tls.cert)}
key-path = ${JSON.stringify(tls.key)}
cert-allowed-cn = ${JSON.stringify([tls.commonName])}`;
}
