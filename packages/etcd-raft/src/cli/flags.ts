/** How the value of a flag is written. `duration` is Go's: `1h30m`, `100ms`. */
export type FlagKind =
  | 'text'
  | 'boolean'
  | 'integer'
  | 'signed integer'
  | 'duration'
  | 'features'
  | 'urls'
  | 'cluster state'
  | 'discovery fallback';

export interface Flag {
  readonly kind: FlagKind;
  /** As it would be written. */
  readonly default: string;
  readonly help: string;
}

const text = (help: string, byDefault = ''): Flag => ({ kind: 'text', default: byDefault, help });
const integer = (help: string, byDefault: number): Flag => ({ kind: 'integer', default: String(byDefault), help });
const boolean = (help: string, byDefault = false): Flag => ({ kind: 'boolean', default: String(byDefault), help });
const urls = (help: string, byDefault = ''): Flag => ({ kind: 'urls', default: byDefault, help });
const duration = (help: string, byDefault: string): Flag => ({ kind: 'duration', default: byDefault, help });

/** The flags that do something, with etcd's names and defaults. */
export const flags = {
  'config-file': text('YAML with the names of these flags as keys; no other flag and no variable counts then.'),
  name: text('Name of this member.', 'default'),
  'data-dir': text('Where the member keeps its data. Default: NAME.etcd'),
  'wal-dir': text('Folder for the log, on a disk of its own. Default: in data-dir'),
  engine: text('Where the keys are: "memory", or "rocksdb" for more than memory holds.', 'memory'),
  'listen-client-urls': urls('Where clients are served, separated by commas.', 'http://localhost:2379'),
  'advertise-client-urls': urls('Where clients are told to find this member.', 'http://localhost:2379'),
  'listen-client-http-urls': urls('Where clients are served too, but over HTTP alone.'),
  'listen-metrics-urls': urls('Where /health and /metrics are served too, and nothing else.'),
  'listen-kv-urls': urls('Where keys are pages: PUT, GET and DELETE /KEY.'),
  'listen-peer-urls': urls('Where other members are served.', 'http://localhost:2380'),
  'initial-advertise-peer-urls': urls('Where other members are told to find this one.', 'http://localhost:2380'),
  'set-member-localaddr': boolean('Connect to other members from the address in initial-advertise-peer-urls.'),
  'initial-cluster': text('All members: NAME=URL, separated by commas. Default: this member alone'),
  'initial-cluster-state': {
    kind: 'cluster state',
    default: 'new',
    help: '"new", or "existing" for a member that was added to a running cluster.',
  },
  'initial-cluster-token': text('Tells clusters apart that have the same URLs.', 'etcd-cluster'),
  'discovery-endpoints': text('Members of another etcd, through which those of a new cluster find each other.'),
  'discovery-token': text('What the new cluster is called there: its size is at /_etcd/registry/TOKEN/_config/size.'),
  'discovery-user': text('User of that etcd: NAME or NAME:PASSWORD.'),
  'discovery-password': text('Its password.'),
  'discovery-cacert': text('Authorities of that etcd, as PEM: for https URLs.'),
  'discovery-cert': text('Certificate to show to it.'),
  'discovery-key': text('Its key.'),
  'discovery-insecure-transport': boolean('Endpoints without http:// or https:// are for plain text.', true),
  'discovery-insecure-skip-tls-verify': boolean('Trust whoever answers there.'),
  'discovery-dial-timeout': duration('For one attempt to connect to it.', '2s'),
  'discovery-request-timeout': duration('For one request to it.', '5s'),
  'discovery-keepalive-time': duration('How often it is asked whether it is there while a request runs.', '2s'),
  'discovery-keepalive-timeout': duration('After how long without an answer to that the connection is given up.', '6s'),
  'discovery-fallback': {
    kind: 'discovery fallback',
    default: 'exit',
    help: 'Only "exit": a member that does not find the others ends.',
  },
  'discovery-srv': text('Domain whose DNS records (SRV) name the members of a new cluster.'),
  'discovery-srv-name': text('What these records have behind _etcd-server- and _etcd-server-ssl-.'),
  'snapshot-count': integer('Entries after which the state is written to disk and the log cut.', 10_000),
  'snapshot-catchup-entries': integer('Entries before a snapshot that are kept for slow members.', 5_000),
  'snapshot-catchup-bytes': integer(
    'Bytes of the log that stay in memory for a member while it gets a snapshot. If more is written meanwhile it needs another one.',
    256 * 1024 * 1024,
  ),
  'quota-backend-bytes': {
    kind: 'signed integer',
    default: '0',
    help: 'Size of the data after which writes are refused. 0: 2 GiB, negative: no limit',
  },
  'max-txn-ops': integer('Operations in one transaction.', 128),
  'max-request-bytes': integer('Size of one request.', 1_572_864),
  'socket-reuse-port': boolean('Another process with this flag may listen at the same ports. From Node 23.1 on.'),
  'max-concurrent-streams': integer('Calls that one connection may have open.', 4_294_967_295),
  'max-learners': integer('Learners that the cluster may have.', 1),
  'auto-compaction-mode': text('"periodic" or "revision".', 'periodic'),
  'auto-compaction-retention': text('History to keep: a time (a plain number is hours), or revisions. 0: all', '0'),
  'heartbeat-interval': integer('How often a leader says that it is there, in milliseconds.', 100),
  'election-timeout': integer('After how long without a leader there is an election, in milliseconds.', 1_000),
  'initial-election-tick-advance': boolean(
    'A member that has just started and reaches others need not wait for a whole election-timeout.',
    true,
  ),
  'auth-token': text('"simple", or signed tokens: "jwt,sign-method=RS256,priv-key=FILE,ttl=5m".', 'simple'),
  'auth-token-ttl': integer('Seconds after which an unused token ends.', 300),
  'bcrypt-cost': integer('Cost of hashing passwords, as a power of two.', 10),
  metrics: text('"basic", or "extensive" to tell how long the calls of each method take.', 'basic'),
  'warning-unary-request-duration': duration('Calls that take longer have a line in the log.', '300ms'),
  'warning-apply-duration': duration('Writes that take longer to apply have a line in the log.', '100ms'),
  'log-level': text('debug, info, warn, error, panic or fatal.', 'info'),
  'log-format': text('"json" or "console".', 'json'),
  'log-outputs': text('"default", "stderr", "stdout", "systemd/journal" or files, separated by commas.', 'default'),
  'enable-log-rotation': boolean('The file among log-outputs makes room for a new one when it is full.'),
  'log-rotation-config-json': text(
    'When that is: maxsize in MiB. What stays of old files: maxage in days, maxbackups; 0: all.',
    '{"maxsize": 100, "maxage": 0, "maxbackups": 0, "localtime": false, "compress": false}',
  ),
  'strict-reconfig-check': boolean('Refuse changes of members that could stop the cluster.', true),
  'force-new-cluster': boolean('Go on as the only member, with the data that is there.'),
  'initial-corrupt-check': boolean('Compare the data with that of the other members before clients are served.'),
  'corrupt-check-time': duration('How often the leader compares the data of all members. 0: never', '0s'),
  'compact-hash-check-enabled': boolean('The leader compares what compactions have left.'),
  'compact-hash-check-time': duration('How often it does.', '1m'),
  'watch-progress-notify-interval': duration('How often idle watches are told the revision.', '10m'),
  'cert-file': text('Certificate of the ports for clients, as PEM: for https URLs.'),
  'key-file': text('Its key.'),
  'trusted-ca-file': text('Authorities of clients, who then have to show a certificate.'),
  'auto-tls': boolean('Without a certificate the ports for clients make their own.'),
  'client-cert-auth': boolean('Clients have to show a certificate, and are the user whom it names.'),
  'peer-cert-file': text('Certificate for talking to other members, as PEM: for https URLs.'),
  'peer-key-file': text('Its key.'),
  'peer-trusted-ca-file': text('Authorities of other members.'),
  'peer-client-cert-auth': boolean('Other members have to show a certificate.'),
  'peer-client-cert-file': text('Certificate for connections to other members, if that is another one.'),
  'peer-client-key-file': text('Its key.'),
  'peer-auto-tls': boolean('Without a certificate the ports for members make their own, which nobody can verify.'),
  'self-signed-cert-validity': integer('Years that certificates last which members make themselves.', 1),
  'client-crl-file': text('Revoked certificates of clients, as DER or PEM.'),
  'peer-crl-file': text('Revoked certificates of members.'),
  'client-cert-allowed-hostname': text('Hosts one of which the certificate of a client has to be for.'),
  'peer-cert-allowed-cn': text('Names (CN) one of which the certificate of a member has to have.'),
  'peer-cert-allowed-hostname': text('Hosts one of which the certificate of a member has to be for.'),
  'peer-skip-client-san-verification': boolean('Members may come from elsewhere than their certificates say.'),
  'cipher-suites': text("Cipher suites of TLS 1.2, by Go's names."),
  'tls-min-version': text('TLS1.2 or TLS1.3.', 'TLS1.2'),
  'tls-max-version': text('TLS1.2 or TLS1.3.'),
  'pre-vote': boolean('Members ask whether they could win before they stand for election.', true),
  'batch-appends': boolean(
    'In a burst of writes this member may get them some milliseconds late while nobody reads or watches here.',
    true,
  ),
  'enable-grpc-gateway': boolean('Serve the JSON gateway under /v3/.', true),
  cors: urls('Origins of pages that may ask over HTTP, separated by commas. *: all', '*'),
  'host-whitelist': text('Names under which the member may be asked over HTTP without TLS. *: all', '*'),
  'grpc-keepalive-interval': duration('How often clients are asked whether they are there. 0: once a day', '10s'),
  'grpc-keepalive-timeout': duration('Clients that do not answer for so long are disconnected. 0: 10 minutes', '10s'),
  'feature-gates': {
    kind: 'features',
    default: '',
    help: 'LeaseCheckpoint=true notes every 5 minutes what is left of leases, InitialCorruptCheck, CompactHashCheck and SetMemberLocalAddr are flags too. Other features of etcd are taken without effect.',
  },
  logger: text('Only "zap".', 'zap'),
  'unsafe-no-fsync': boolean('Do not wait for the disk. A power failure loses confirmed writes.'),
} as const satisfies Record<string, Flag>;

export type FlagName = keyof typeof flags;

/** Flags of etcd that are taken and change nothing here: each gives a line of warning. Whether they stand alone matters for reading them. */
export const idleFlags: Readonly<Record<string, Pick<Flag, 'kind'>>> = Object.fromEntries([
  ...[
    'enable-pprof enable-v2',
    'socket-reuse-address memory-mlock',
    'enable-distributed-tracing enable-lease-checkpoint enable-lease-checkpoint-persist stop-grpc-service-on-defrag',
    'txn-mode-write-with-shared-buffer',
  ].flatMap((names) => names.split(' ').map((name) => [name, { kind: 'boolean' as const }])),
  ...[
    'max-snapshots max-wals backend-bbolt-freelist-type backend-batch-interval backend-batch-limit',
    'compaction-batch-limit compaction-sleep-interval downgrade-check-time',
    'grpc-keepalive-min-time raft-read-timeout raft-write-timeout',
    'v2-deprecation',
    'client-cert-file client-key-file',
    'bootstrap-defrag-threshold-megabytes distributed-tracing-address distributed-tracing-service-name',
    'distributed-tracing-instance-id distributed-tracing-sampling-rate',
  ].flatMap((names) => names.split(' ').map((name) => [name, { kind: 'text' as const }])),
]);

/** Flags of etcd 0.x that etcd still accepts and ignores. A value must follow an equals sign. */
export const retiredFlags: ReadonlySet<string> = new Set(
  [
    'cluster-active-size cluster-remove-delay cluster-sync-interval config force max-result-buffer max-retry-attempts',
    'peer-heartbeat-interval peer-election-timeout retry-interval snapshot v vv',
  ].flatMap((names) => names.split(' ')),
);
