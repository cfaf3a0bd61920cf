import {
  boolean,
  duration,
  idleFlags,
  integer,
  sharedFlags,
  sharedGroups,
  text,
  urls,
} from '@tikv-client/etcd-server/internal/cli';
import type { Flag, FlagTable, GivenFlags } from '@tikv-client/etcd-server/internal/cli';

const mib = 1024 * 1024;

const frontEnd = {
  'config-file': sharedFlags['config-file'],
  name: text('NAME', 'Name of this front end in the member list.', 'default'),
  'feature-gates': {
    ...sharedFlags['feature-gates'],
    help: 'Feature gates. LeaseCheckpoint=true saves the remaining TTL of leases every 5 minutes. SetMemberLocalAddr acts like --set-member-localaddr. The other gates of etcd are accepted and have no effect.',
  },
  'tune-gc': sharedFlags['tune-gc'],
} satisfies Record<string, Flag>;

const tikv = {
  pd: text(
    'HOST:PORT,...|URL',
    'The TiKV cluster that holds the data: the addresses of its PD servers, or a connection URL such as tikv://pd1,pd2?keyspace=NAME&ca=FILE&cert=FILE&key=FILE. Default: an embedded cluster in memory, whose data is lost when the process exits',
  ),
  store: text(
    'NAME',
    'Name of the etcd store in the TiKV cluster, of letters, digits, ".", "_" and "-". Front ends with the same cluster and store serve the same data.',
    'default',
  ),
  'initial-cluster-state': {
    ...sharedFlags['initial-cluster-state'],
    help: '"new" to create the store if it does not exist, or "existing" to exit with an error instead.',
  },
  gc: boolean(
    'Run the garbage collector of TiKV, which removes old versions in the whole cluster. Turn it off if TiDB or another program collects garbage.',
    true,
  ),
  'gc-retention': duration(
    'Minimum age of the versions that the garbage collector removes, at least 1s. It protects other users of the TiKV cluster. The history of this store is kept until it is compacted.',
    '10m',
  ),
} satisfies Record<string, Flag>;

const historyAndLimits = {
  'auto-compaction-mode': sharedFlags['auto-compaction-mode'],
  'auto-compaction-retention': text(
    'AMOUNT',
    'Key history that automatic compaction keeps: a duration, where a plain number means hours, or a number of revisions. With 0, TiKV cannot collect garbage unless clients compact.',
    '1h',
  ),
  'quota-backend-bytes': {
    ...sharedFlags['quota-backend-bytes'],
    help: 'Data size above which writes are rejected. 0 or a negative value means no limit.',
  },
  'max-txn-ops': sharedFlags['max-txn-ops'],
  'max-request-bytes': { ...sharedFlags['max-request-bytes'], help: 'Maximum size of a request, up to 5 MiB.' },
  'max-command-bytes': integer(
    'BYTES',
    'Memory that one write may fill with the keys that it reads or deletes, up to 128 MiB. Each key counts as its size plus 512 bytes. It also limits the keys of one lease.',
    64 * mib,
  ),
  'max-read-bytes': integer(
    'BYTES',
    'Memory that the result of one read may take, up to 2 GiB. Each key counts as its size plus 512 bytes.',
    256 * mib,
  ),
} satisfies Record<string, Flag>;

const peerTraffic = {
  'listen-peer-urls': urls('URLs on which to serve the other front ends.', 'http://localhost:2380'),
  'initial-advertise-peer-urls': {
    ...urls(
      'URL at which the other front ends reach this one. Default: the first URL of --listen-peer-urls, with localhost in place of a wildcard address',
    ),
    placeholder: 'URL',
  },
  'set-member-localaddr': boolean('Connect to other front ends from the IP address in --initial-advertise-peer-urls.'),
  'election-timeout': integer(
    'MS',
    'Interval between the heartbeats of the sequencer, the front end that orders all writes, in milliseconds. After three intervals without progress, another front end takes over.',
    1_000,
  ),
} satisfies Record<string, Flag>;

/** The sections of `--help`, by title. */
export const flagGroups: Readonly<Record<string, Readonly<Record<string, Flag>>>> = {
  'Front end': frontEnd,
  TiKV: tikv,
  'History and limits': historyAndLimits,
  'Client traffic': {
    ...without(sharedGroups.clientTraffic, Object.keys(historyAndLimits)),
    'defer-bdp-ping-acks': sharedFlags['defer-bdp-ping-acks'],
  },
  'Peer traffic': peerTraffic,
  'Client TLS': sharedGroups.clientTls,
  'Peer TLS': sharedGroups.peerTls,
  'TLS on all ports': sharedGroups.allTls,
  Authentication: sharedGroups.authentication,
  'Logs and metrics': sharedGroups.logsAndMetrics,
};

/** The flags that have an effect. */
export const activeFlags: Readonly<Record<string, Flag>> = Object.fromEntries(
  Object.values(flagGroups).flatMap((group) => Object.entries(group)),
);

/** The flags of `etcd-raft` that mean nothing to a front end, by the syntax of their values. */
const raftFlags = {
  text: [
    'data-dir engine wal-dir initial-cluster initial-cluster-token discovery-endpoints discovery-token discovery-user',
    'discovery-password discovery-cacert discovery-cert discovery-key discovery-srv discovery-srv-name',
  ],
  boolean: [
    'unsafe-no-fsync strict-reconfig-check initial-election-tick-advance pre-vote discovery-insecure-transport',
    'discovery-insecure-skip-tls-verify initial-corrupt-check compact-hash-check-enabled inline-wal-writes batch-appends',
  ],
  integer: ['snapshot-count snapshot-catchup-entries snapshot-catchup-bytes max-learners heartbeat-interval'],
  duration: [
    'discovery-dial-timeout discovery-request-timeout discovery-keepalive-time discovery-keepalive-timeout',
    'corrupt-check-time compact-hash-check-time warning-apply-duration',
  ],
  'discovery fallback': ['discovery-fallback'],
};

const ignored = [
  ...Object.entries(idleFlags).map(([name, { kind }]) => ({ name, kind })),
  ...Object.entries(raftFlags).flatMap(([kind, lines]) =>
    lines.flatMap((line) => line.split(' ')).map((name) => ({ name, kind: kind as keyof typeof raftFlags })),
  ),
];

const flags = {
  // These are parsed like any other flag, so that one warning can name all that have no effect.
  ...Object.fromEntries(ignored.map(({ name, kind }) => [name, { ...text('', ''), kind }])),
  'force-new-cluster': boolean('Always rejected.'),
  ...sharedFlags,
  ...frontEnd,
  ...tikv,
  ...historyAndLimits,
  ...peerTraffic,
};

type FlagName = keyof typeof flags;
export type FrontEndFlags = GivenFlags<FlagName>;

export const flagTable: FlagTable<FlagName> = { flags, idle: {} };

/** The flags for Raft, disks and discovery. They are accepted so that a unit file for etcd works. */
export const ignoredFlags: readonly string[] = ignored.map(({ name }) => name);

function without(group: Readonly<Record<string, Flag>>, names: readonly string[]): Record<string, Flag> {
  return Object.fromEntries(Object.entries(group).filter(([name]) => !names.includes(name)));
}
