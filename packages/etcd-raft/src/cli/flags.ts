import {
  boolean,
  duration,
  idleFlags,
  integer,
  sharedFlags,
  sharedGroups,
  text,
} from '@tikv-client/etcd-server/internal/cli';
import type { Flag, FlagTable, GivenFlags } from '@tikv-client/etcd-server/internal/cli';

const { allTls, authentication, clientTls, peerTls } = sharedGroups;

const member = {
  'config-file': sharedFlags['config-file'],
  name: sharedFlags.name,
  'data-dir': text('DIR', 'Data directory. Default: NAME.etcd, where NAME is the value of --name'),
  'feature-gates': sharedFlags['feature-gates'],
} satisfies Record<string, Flag>;

const storage = {
  engine: text(
    'ENGINE',
    'Storage engine: "memory", or "rocksdb" for data that does not fit in memory. Both are durable: every write is in the write-ahead log before it is acknowledged.',
    'memory',
  ),
  'wal-dir': text(
    'DIR',
    'Directory for the write-ahead log (WAL), such as one on a dedicated disk. Default: inside the data directory',
  ),
  'quota-backend-bytes': sharedFlags['quota-backend-bytes'],
  'snapshot-count': integer(
    'N',
    'Number of applied entries after which the member takes a snapshot and truncates its Raft log.',
    10_000,
  ),
  'snapshot-catchup-entries': integer(
    'N',
    'Number of Raft entries that are kept before a snapshot, so that slow followers can catch up from the log.',
    5_000,
  ),
  'snapshot-catchup-bytes': integer(
    'BYTES',
    'Size of the Raft log that is kept in memory for a follower while it receives a snapshot. If more is written meanwhile, the follower needs another snapshot.',
    268_435_456,
  ),
  'auto-compaction-mode': sharedFlags['auto-compaction-mode'],
  'auto-compaction-retention': sharedFlags['auto-compaction-retention'],
  'unsafe-no-fsync': boolean('Skip disk syncs. A power failure then loses acknowledged writes.'),
} satisfies Record<string, Flag>;

const clientTraffic = {
  ...sharedGroups.clientTraffic,
  'max-read-bytes': integer(
    'BYTES',
    'Maximum size of the keys and values that one request reads, up to 2 GiB. Serving a read takes up to twice its size in memory.',
    536_870_912,
  ),
} satisfies Record<string, Flag>;

const clustering = {
  'listen-peer-urls': sharedFlags['listen-peer-urls'],
  'initial-advertise-peer-urls': sharedFlags['initial-advertise-peer-urls'],
  'set-member-localaddr': sharedFlags['set-member-localaddr'],
  'initial-cluster': text(
    'NAME=URL,...',
    'Names and peer URLs of all members at the first start. Default: only this member',
  ),
  'initial-cluster-state': sharedFlags['initial-cluster-state'],
  'initial-cluster-token': text(
    'TOKEN',
    'Token that distinguishes this cluster from others with the same peer URLs.',
    'etcd-cluster',
  ),
  'force-new-cluster': boolean('Keep the data, remove all other members, and continue as a one-member cluster.'),
  'strict-reconfig-check': boolean('Reject membership changes that could lose the quorum.', true),
  'max-learners': integer('N', 'Maximum number of learners in the cluster.', 1),
  'heartbeat-interval': integer('MS', 'Interval between the heartbeats of a leader, in milliseconds.', 100),
  'election-timeout': sharedFlags['election-timeout'],
  'initial-election-tick-advance': boolean(
    'Shorten the first election timeout after a start, if other members are reachable.',
    true,
  ),
  'pre-vote': boolean('Use the pre-vote phase of Raft, so that a rejoining member does not disrupt the leader.', true),
} satisfies Record<string, Flag>;

const discovery = {
  'discovery-endpoints': text(
    'URL,...',
    'Endpoints of the discovery service: another etcd, through which the members of a new cluster find each other.',
  ),
  'discovery-token': text(
    'TOKEN',
    'Name of the new cluster in the discovery service. The key /_etcd/registry/TOKEN/_config/size must hold the number of members.',
  ),
  'discovery-user': text('NAME[:PASSWORD]', 'User for the discovery service.'),
  'discovery-password': text('PASSWORD', 'Password of --discovery-user.'),
  'discovery-cacert': text('FILE', 'CA certificates that verify the discovery service (PEM).'),
  'discovery-cert': text('FILE', 'Client certificate for the discovery service (PEM).'),
  'discovery-key': text('FILE', 'Private key of --discovery-cert (PEM).'),
  'discovery-insecure-transport': boolean('Use plain text for discovery endpoints that have no scheme.', true),
  'discovery-insecure-skip-tls-verify': boolean('Do not verify the certificate of the discovery service.'),
  'discovery-dial-timeout': duration('Timeout of one attempt to connect to the discovery service.', '2s'),
  'discovery-request-timeout': duration('Timeout of one request to the discovery service.', '5s'),
  'discovery-keepalive-time': duration(
    'Interval between keepalive pings to the discovery service during a request.',
    '2s',
  ),
  'discovery-keepalive-timeout': duration(
    'Time to wait after a keepalive ping before disconnecting from the discovery service.',
    '6s',
  ),
  'discovery-fallback': {
    kind: 'discovery fallback',
    placeholder: 'ACTION',
    default: 'exit',
    help: 'Action if discovery fails. Only "exit" is supported.',
  },
  'discovery-srv': text('DOMAIN', 'Domain whose DNS SRV records list the members of a new cluster.'),
  'discovery-srv-name': text(
    'SUFFIX',
    'Suffix of the SRV service names for --discovery-srv: _etcd-server-SUFFIX and _etcd-server-ssl-SUFFIX.',
  ),
} satisfies Record<string, Flag>;

const corruptionChecks = {
  'initial-corrupt-check': boolean('Compare the data with that of the other members before serving clients.'),
  'corrupt-check-time': duration(
    'Interval at which the leader compares the data of all members. 0 disables the check.',
    '0s',
  ),
  'compact-hash-check-enabled': boolean('Let the leader compare the hashes that members compute at each compaction.'),
  'compact-hash-check-time': duration('Interval between the comparisons of --compact-hash-check-enabled.', '1m'),
} satisfies Record<string, Flag>;

const logsAndMetrics = {
  ...sharedGroups.logsAndMetrics,
  'warning-apply-duration': duration('Log a warning for each write that takes longer than this to apply.', '100ms'),
} satisfies Record<string, Flag>;

const cpuTuning = {
  'inline-wal-writes': boolean(
    'Write small WAL appends on the event loop while the disk is fast, instead of on a worker thread. This saves CPU for each sequential write. If the disk stalls during such a write, heartbeats and health checks stall too.',
  ),
  'defer-bdp-ping-acks': sharedFlags['defer-bdp-ping-acks'],
  'tune-gc': sharedFlags['tune-gc'],
} satisfies Record<string, Flag>;

const deprecated = {
  'batch-appends': boolean('Has no effect. Followers always receive entries immediately.', true),
} satisfies Record<string, Flag>;

/** The sections of `--help`, by title. */
export const flagGroups = {
  Member: member,
  Storage: storage,
  'Client traffic': clientTraffic,
  Clustering: clustering,
  Discovery: discovery,
  'Client TLS': clientTls,
  'Peer TLS': peerTls,
  'TLS on all ports': allTls,
  Authentication: authentication,
  'Corruption checks': corruptionChecks,
  'Logs and metrics': logsAndMetrics,
  'CPU tuning': cpuTuning,
  Deprecated: deprecated,
} as const;

/** The flags of `etcd-raft`. A flag that etcd also has uses etcd's name. */
export const flags = {
  ...member,
  ...storage,
  ...clientTraffic,
  ...clustering,
  ...discovery,
  ...clientTls,
  ...peerTls,
  ...allTls,
  ...authentication,
  ...corruptionChecks,
  ...logsAndMetrics,
  ...cpuTuning,
  ...deprecated,
} as const;

export type FlagName = keyof typeof flags;
export type MemberFlags = GivenFlags<FlagName>;

export const flagTable: FlagTable<FlagName> = { flags, idle: idleFlags };
