import { boolean, duration, integer, text, urls } from './flag.js';
import type { Flag } from './flag.js';

/** The flags that each command lists in a section of its own choice. */
const general = {
  'config-file': text(
    'FILE',
    'Read the configuration from a YAML file whose keys are flag names. All other flags and environment variables are then ignored.',
  ),
  name: text('NAME', 'Name of this member.', 'default'),
  'feature-gates': {
    kind: 'features',
    placeholder: 'GATE=BOOL,...',
    default: '',
    help: 'Feature gates. LeaseCheckpoint=true saves the remaining TTL of leases every 5 minutes. InitialCorruptCheck, CompactHashCheck and SetMemberLocalAddr act like the corresponding flags. The other gates of etcd are accepted and have no effect.',
  },
  'quota-backend-bytes': {
    kind: 'signed integer',
    placeholder: 'BYTES',
    default: '0',
    help: 'Data size above which writes are rejected. 0 means 2 GiB, and a negative value means no limit.',
  },
  'auto-compaction-mode': text(
    'MODE',
    'How --auto-compaction-retention is interpreted: "periodic" for a duration, or "revision" for a number of revisions.',
    'periodic',
  ),
  'auto-compaction-retention': text(
    'AMOUNT',
    'Key history that automatic compaction keeps: a duration, where a plain number means hours, or a number of revisions. 0 keeps everything.',
    '0',
  ),
  'listen-peer-urls': urls('URLs on which to serve other members.', 'http://localhost:2380'),
  'initial-advertise-peer-urls': urls('URLs at which other members reach this one.', 'http://localhost:2380'),
  'set-member-localaddr': boolean('Connect to other members from the IP address in --initial-advertise-peer-urls.'),
  'initial-cluster-state': {
    kind: 'cluster state',
    placeholder: 'STATE',
    default: 'new',
    help: '"new" to bootstrap a cluster, or "existing" for a member that was added to a running cluster.',
  },
  'election-timeout': integer(
    'MS',
    'Time without a heartbeat after which a follower starts an election, in milliseconds. It must be at least 5 heartbeat intervals.',
    1_000,
  ),
  'defer-bdp-ping-acks': boolean(
    'Delay acks of the bandwidth-delay product (BDP) pings of Go and Java clients until 16 KiB have been sent or one second has passed. This saves one wake-up for each sequential call.',
  ),
  'tune-gc': boolean(
    'Set a V8 flag that makes full garbage collections rarer under a light load, which shortens tail latency. It has no effect on an unknown version of Node, or if Node is given options for the collector.',
    true,
  ),
} satisfies Record<string, Flag>;

const clientTraffic = {
  'listen-client-urls': urls('URLs on which to serve clients.', 'http://localhost:2379'),
  'advertise-client-urls': urls(
    'Client URLs of this member, as published in the member list. Required if --listen-client-urls is set.',
    'http://localhost:2379',
  ),
  'listen-client-http-urls': urls('Additional client URLs that serve HTTP but not gRPC.'),
  'listen-metrics-urls': urls('Additional URLs that serve only health checks and /metrics.'),
  'listen-kv-urls': urls('URLs on which to serve the HTTP key-value API (PUT, GET and DELETE /KEY).'),
  'enable-grpc-gateway': boolean('Serve the JSON gateway under /v3/.', true),
  cors: {
    kind: 'urls',
    placeholder: 'ORIGIN,...',
    default: '*',
    help: 'Origins that may make cross-origin HTTP requests. * allows all.',
  },
  'host-whitelist': text('HOST,...', 'Host header values that are accepted on HTTP without TLS. * allows all.', '*'),
  'socket-reuse-port': boolean(
    'Share the listening ports with other processes that set this flag (SO_REUSEPORT). Needs Linux and Node 23.1 or newer.',
  ),
  'grpc-keepalive-interval': duration('Interval between keepalive pings to clients. 0 means once a day.', '10s'),
  'grpc-keepalive-timeout': duration(
    'Time to wait after a keepalive ping before disconnecting the client. 0 means 10 minutes.',
    '10s',
  ),
  'watch-progress-notify-interval': duration(
    'Interval between progress notifications on idle watches that request them.',
    '10m',
  ),
  'max-txn-ops': integer('N', 'Maximum number of operations in a transaction.', 128),
  'max-request-bytes': integer('BYTES', 'Maximum size of a request.', 1_572_864),
  'max-concurrent-streams': integer('N', 'Maximum number of concurrent calls on one client connection.', 4_294_967_295),
} satisfies Record<string, Flag>;

const clientTls = {
  'cert-file': text('FILE', 'Server certificate for https client URLs (PEM).'),
  'key-file': text('FILE', 'Private key of --cert-file (PEM).'),
  'auto-tls': boolean(
    'Generate a self-signed certificate for the client URLs if --cert-file is not set. It encrypts traffic but proves no identity.',
  ),
  'trusted-ca-file': text(
    'FILE',
    'CA certificates that verify clients (PEM). If set, clients must present a certificate.',
  ),
  'client-cert-auth': boolean(
    'Require client certificates, and authenticate a client without a token as the user in its common name (CN).',
  ),
  'client-crl-file': text('FILE', 'Revocation list for client certificates (DER or PEM).'),
  'client-cert-allowed-hostname': text(
    'HOST,...',
    'Accept only client certificates that are valid for one of these hosts.',
  ),
} satisfies Record<string, Flag>;

const peerTls = {
  'peer-cert-file': text('FILE', 'Certificate for https connections between members (PEM).'),
  'peer-key-file': text('FILE', 'Private key of --peer-cert-file (PEM).'),
  'peer-client-cert-file': text(
    'FILE',
    'Separate certificate for outgoing connections to other members (PEM). Default: that of --peer-cert-file',
  ),
  'peer-client-key-file': text('FILE', 'Private key of --peer-client-cert-file (PEM).'),
  'peer-auto-tls': boolean(
    'Generate a self-signed certificate for the peer URLs if --peer-cert-file is not set. It encrypts traffic but proves no identity.',
  ),
  'peer-trusted-ca-file': text(
    'FILE',
    'CA certificates that verify other members (PEM). If set, members must present a certificate.',
  ),
  'peer-client-cert-auth': boolean('Require a certificate from members that connect to this one.'),
  'peer-crl-file': text('FILE', 'Revocation list for the certificates of members (DER or PEM).'),
  'peer-cert-allowed-cn': text('NAME,...', 'Accept only member certificates with one of these common names (CN).'),
  'peer-cert-allowed-hostname': text(
    'HOST,...',
    'Accept only member certificates that are valid for one of these hosts.',
  ),
  'peer-skip-client-san-verification': boolean(
    'Accept a member that connects from an address that its certificate does not list.',
  ),
} satisfies Record<string, Flag>;

const allTls = {
  'tls-min-version': text('VERSION', 'Oldest TLS version to accept: TLS1.2 or TLS1.3.', 'TLS1.2'),
  'tls-max-version': text('VERSION', 'Newest TLS version to use: TLS1.2 or TLS1.3. Default: no limit'),
  'cipher-suites': text('NAME,...', 'Allowed TLS 1.2 cipher suites, by their names in Go.'),
  'tls-openssl-only': boolean(
    'Reject every certificate chain that OpenSSL rejects. By default, a chain that Go would accept is accepted too.',
  ),
  'self-signed-cert-validity': integer(
    'YEARS',
    'Validity of the certificates that --auto-tls and --peer-auto-tls generate.',
    1,
  ),
} satisfies Record<string, Flag>;

const authentication = {
  'auth-token': text(
    'TYPE',
    'Type of auth tokens: "simple", or JWTs such as "jwt,sign-method=RS256,priv-key=FILE,ttl=5m".',
    'simple',
  ),
  'auth-token-ttl': integer('SECONDS', 'Time after which an unused simple token expires.', 300),
  'bcrypt-cost': integer('N', 'Cost of password hashing, from 4 to 31. Each step doubles the time.', 10),
} satisfies Record<string, Flag>;

const logsAndMetrics = {
  metrics: text(
    'LEVEL',
    'Detail of /metrics: "basic", or "extensive" to add a latency histogram for each gRPC method.',
    'basic',
  ),
  'log-level': text('LEVEL', 'Minimum level to log: debug, info, warn, error, panic or fatal.', 'info'),
  'log-format': text('FORMAT', 'Log format: "json" or "console".', 'json'),
  'log-outputs': text(
    'TARGET,...',
    'Log destinations: "default", "stderr", "stdout", "systemd/journal" or file paths.',
    'default',
  ),
  logger: text('NAME', 'Logger implementation. Only "zap" is supported.', 'zap'),
  'enable-log-rotation': boolean('Rotate the log file named in --log-outputs, as set by --log-rotation-config-json.'),
  'log-rotation-config-json': text(
    'JSON',
    'Log rotation settings. maxsize is the size of one file in MiB. maxage (days) and maxbackups limit the old files, and 0 keeps them all.',
    '{"maxsize": 100, "maxage": 0, "maxbackups": 0, "localtime": false, "compress": false}',
  ),
  'warning-unary-request-duration': duration('Log a warning for each unary call that takes longer than this.', '300ms'),
} satisfies Record<string, Flag>;

/** The sections of `--help` that both commands have. */
export const sharedGroups = { clientTraffic, clientTls, peerTls, allTls, authentication, logsAndMetrics } as const;

/** The flags that have an effect in both commands. A flag that etcd also has uses etcd's name. */
export const sharedFlags = {
  ...general,
  ...clientTraffic,
  ...clientTls,
  ...peerTls,
  ...allTls,
  ...authentication,
  ...logsAndMetrics,
} as const;

export type FlagName = keyof typeof sharedFlags;

/** Flags of etcd that are accepted with a warning and have no effect. The parser must know which are booleans. */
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
