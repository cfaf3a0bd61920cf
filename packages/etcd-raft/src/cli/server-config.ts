import { addressOfUrl } from '@tikv-client/raft-node/internal';
import { isIP } from 'node:net';
import type { CorruptionChecks } from '../member/corruption-check.js';
import type { EtcdMemberOptions } from '../member/etcd-member.js';
import type { Retention } from '../member/auto-compaction.js';
import { engineNames, isEngineName } from '../member/open-engine.js';
import type { EngineName } from '../member/open-engine.js';
import type { LogFields } from '@tikv-client/runtime';
import type { ServerOptions } from '@tikv-client/transport';
import { discoveryOf } from './discovery/discovery-flags.js';
import type { Discovery } from './discovery/discovery-flags.js';
import { featureGates, idleGates } from './feature-gates.js';
import type { FlagName } from './flags.js';
import { initialClusterOf } from './initial-cluster-flags.js';
import { durationMs, FlagError, isTrue } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';
import { settingsOf } from './settings-of.js';
import { walDirOf } from './wal-dir.js';
import { securePorts } from './tls/secure-ports.js';
import type { SecurePorts } from './tls/secure-ports.js';
import { hostOf, lacksHost, listOf, requireAddress } from './urls.js';

/** The validated configuration of a server. */
export interface ServerConfig {
  readonly dataDir: string;
  /** The WAL directory, if it is not inside `dataDir`. */
  readonly walDir: string | undefined;
  readonly engine: EngineName;
  /** The value of `--auth-token`. */
  readonly authToken: string;
  readonly member: EtcdMemberOptions;
  /** The local address of connections to peers, or `undefined` to let the system choose. */
  readonly localAddress: string | undefined;
  /** The discovery method of a new member, if `--initial-cluster` is not used. */
  readonly discovery: Discovery | undefined;
  /** Whether small WAL appends may run on the event loop. */
  readonly inlineWalWrites: boolean;
  /** Whether the client ports defer acks of BDP pings. */
  readonly deferBdpPingAcks: boolean;
  /** Whether other processes may listen on the same ports. */
  readonly reusePort: boolean;
  /** The keepalive settings of the client ports. */
  readonly keepalive: Pick<ServerOptions, 'keepaliveTimeMs' | 'keepaliveTimeoutMs'>;
  /** The TLS settings of the client ports, or `undefined` if none uses TLS. */
  readonly clientTls: SecurePorts | undefined;
  readonly peerTls: SecurePorts | undefined;
  readonly warnings: readonly string[];
  /** All settings, as fields of the startup log line. */
  readonly settings: LogFields;
}

/** Validates the flags and builds the configuration. @throws FlagError for an invalid value or combination */
export function serverConfig({ values, given, warnings }: GivenFlags): ServerConfig {
  const integer = (name: keyof typeof values): number => Number(values[name]);
  checkUrls(values);
  const discovery = discoveryOf(values);
  const heartbeatMs = integer('heartbeat-interval');
  const electionMs = integer('election-timeout');
  for (const [flag, ms] of Object.entries({ 'heartbeat-interval': heartbeatMs, 'election-timeout': electionMs })) {
    if (ms === 0) throw new FlagError(`--${flag} must be >0 (set to ${ms}ms)`);
  }
  if (electionMs < 5 * heartbeatMs) {
    throw new FlagError(
      `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`,
    );
  }
  if (electionMs > 50_000)
    throw new FlagError(`--election-timeout[${electionMs}ms] is too long, and should be set less than 50000ms`);
  if (given.has('listen-client-urls') && !given.has('advertise-client-urls')) {
    throw new FlagError('--advertise-client-urls is required when --listen-client-urls is set explicitly');
  }
  const allWarnings = Array.from(warnings);
  if (given.has('batch-appends')) allWarnings.push('--batch-appends is deprecated and has no effect');
  const features = featureGates(values['feature-gates']);
  if (features.has('LeaseCheckpointPersist') && !features.has('LeaseCheckpoint')) {
    throw new FlagError('enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint');
  }
  for (const name of idleGates(values['feature-gates'])) {
    allWarnings.push(`--feature-gates: ${name} is accepted for compatibility and has no effect`);
  }
  const retention = retentionOf(values['auto-compaction-mode'], values['auto-compaction-retention']);
  const { engine } = values;
  if (!isEngineName(engine)) throw new FlagError(`--engine must be ${engineNames.join(' or ')}, got ${engine}`);
  const dataDir = dataDirOf(values);
  // No gRPC message can be larger.
  const maxRequestBytes = Math.min(integer('max-request-bytes'), 2 ** 31 - 1);
  return {
    dataDir,
    walDir: walDirOf(values['wal-dir'], dataDir),
    engine,
    authToken: values['auth-token'],
    discovery,
    localAddress:
      isTrue(values['set-member-localaddr']) || features.has('SetMemberLocalAddr')
        ? localAddressOf(values['initial-advertise-peer-urls'], allWarnings)
        : undefined,
    clientTls: securePorts('', values, allWarnings),
    peerTls: securePorts('peer-', values, allWarnings),
    warnings: allWarnings,
    settings: settingsOf(values),
    inlineWalWrites: isTrue(values['inline-wal-writes']),
    deferBdpPingAcks: isTrue(values['defer-bdp-ping-acks']),
    reusePort: reusePortOf(values, allWarnings),
    keepalive: {
      keepaliveTimeMs: keepaliveMs(values, 'grpc-keepalive-interval', 86_400_000, allWarnings),
      keepaliveTimeoutMs: keepaliveMs(values, 'grpc-keepalive-timeout', 600_000, allWarnings),
    },
    member: {
      access: { origins: listOf(values.cors), hosts: listOf(values['host-whitelist']) },
      hasGateway: isTrue(values['enable-grpc-gateway']),
      corruptionChecks: corruptionChecksOf(values, features),
      callTimes: {
        warnAfterMs: durationMs(values['warning-unary-request-duration']) || 300,
        isMetric: values.metrics === 'extensive',
      },
      initialCluster: initialClusterOf(values, given),
      peerAddresses: addressesOf(values['listen-peer-urls']),
      clientAddresses: addressesOf(values['listen-client-urls']),
      httpAddresses: addressesOf(values['listen-client-http-urls']),
      statusAddresses: addressesOf(values['listen-metrics-urls']),
      keyAddresses: addressesOf(values['listen-kv-urls']),
      clientUrls: listOf(values['advertise-client-urls']),
      // Node counts streams in 31 bits. In etcd, 0 means no limit.
      maxConcurrentStreams: Math.min(integer('max-concurrent-streams') || Infinity, 2 ** 31 - 1),
      retention,
      node: {
        heartbeatMs,
        electionMs,
        // 0 is the default, as in etcd.
        snapshotCount: integer('snapshot-count') || undefined,
        snapshotCatchUpEntries: integer('snapshot-catchup-entries') || undefined,
        snapshotCatchUpBytes: integer('snapshot-catchup-bytes') || undefined,
        strictReconfigCheck: isTrue(values['strict-reconfig-check']),
        preVote: isTrue(values['pre-vote']),
        initialElectionTickAdvance: isTrue(values['initial-election-tick-advance']),
        warningApplyMs: durationMs(values['warning-apply-duration']) || 100,
        maxLearners: integer('max-learners'),
        // The request plus the overhead of a log entry.
        maxProposalBytes: maxRequestBytes + 64 * 1024,
        forceNewCluster: isTrue(values['force-new-cluster']),
        fsync: !isTrue(values['unsafe-no-fsync']),
      },
      services: {
        electionTimeoutMs: electionMs,
        maxTxnOps: integer('max-txn-ops'),
        maxRequestBytes,
        quotaBytes: integer('quota-backend-bytes'),
        watchProgressNotifyIntervalMs: durationMs(values['watch-progress-notify-interval']) || undefined,
        authTokenTtlMs: Math.min(1_000 * integer('auth-token-ttl'), Number.MAX_SAFE_INTEGER) || undefined,
        leaseCheckpointIntervalMs: features.has('LeaseCheckpoint') ? 300_000 : 0,
        certificateUsers: isTrue(values['client-cert-auth']),
        bcryptCost: bcryptCostOf(integer('bcrypt-cost'), allWarnings),
      },
    },
  };
}

export function dataDirOf(values: GivenFlags['values']): string {
  return values['data-dir'] || `${values.name}.etcd`;
}

/** The nearest value that a listener accepts. 0 turns keepalive off in etcd, so it becomes the longest. */
function keepaliveMs(values: GivenFlags['values'], flag: FlagName, longestMs: number, warnings: string[]): number {
  const asked = durationMs(values[flag]) || longestMs;
  const used = Math.min(Math.max(Math.round(asked), 10), longestMs);
  if (used !== asked) warnings.push(`--${flag}=${values[flag]} is out of range; using ${used}ms`);
  return used;
}

function reusePortOf(values: GivenFlags['values'], warnings: string[]): boolean {
  if (!isTrue(values['socket-reuse-port'])) return false;
  const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
  if (process.platform === 'linux' && (major > 23 || (major === 23 && minor >= 1))) return true;
  warnings.push(
    `--socket-reuse-port has no effect with Node ${process.versions.node} on this platform: it needs Linux and Node 23.1 or newer`,
  );
  return false;
}

/** Returns the first IP address in the URLs that is neither loopback nor a wildcard. */
function localAddressOf(urls: string, warnings: string[]): string | undefined {
  const address = listOf(urls)
    .map((url) => hostOf(url))
    .find((host) => isIP(host) !== 0 && !/^(?:127\.|0\.0\.0\.0$|::1?$)/.test(host));
  if (address === undefined) {
    warnings.push('unable to set a member local address due to lack of suitable local addresses');
  }
  return address;
}

function corruptionChecksOf(values: GivenFlags['values'], features: ReadonlySet<string>): CorruptionChecks {
  const compactionMs = durationMs(values['compact-hash-check-time'])!;
  if (compactionMs === 0) throw new FlagError('--compact-hash-check-time must be >0 (set to 0s)');
  const comparesCompactions = isTrue(values['compact-hash-check-enabled']) || features.has('CompactHashCheck');
  return {
    atStart: isTrue(values['initial-corrupt-check']) || features.has('InitialCorruptCheck'),
    everyMs: durationMs(values['corrupt-check-time'])!,
    compactionsEveryMs: comparesCompactions ? compactionMs : 0,
  };
}

/** Replaces an out-of-range cost with the default, as etcd does. */
function bcryptCostOf(cost: number, warnings: string[]): number {
  if (cost >= 4 && cost <= 31) return cost;
  warnings.push(`--bcrypt-cost must be from 4 to 31, got ${cost}; using 10`);
  return 10;
}

const listening = [
  'listen-peer-urls',
  'listen-client-urls',
  'listen-client-http-urls',
  'listen-metrics-urls',
  'listen-kv-urls',
] as const;

function checkUrls(values: GivenFlags['values']): void {
  for (const flag of listening) for (const url of listOf(values[flag])) requireAddress(url);
  const forms = {
    'initial-advertise-peer-urls': 'must be "host:port"',
    'advertise-client-urls': 'must be in the format "host:port", "unix:/path/to/socket" or "unixs:/path/to/socket"',
  } as const;
  for (const [flag, form] of Object.entries(forms) as [keyof typeof forms, string][]) {
    const wrong = listOf(values[flag]).find(lacksHost);
    if (wrong !== undefined) {
      throw new FlagError(`--${flag} ${JSON.stringify(values[flag])} ${form} (unexpected empty host (${wrong}))`);
    }
  }
}

function retentionOf(mode: string, written: string): Retention | undefined {
  if (mode !== 'periodic' && mode !== 'revision')
    throw new FlagError(`unknown auto-compaction-mode ${JSON.stringify(mode)}`);
  if (written === '0' || written === '') return undefined;
  const isNumber = /^\d+$/.test(written);
  if (mode === 'revision' && isNumber) return { mode, count: Number(written) };
  const ms = isNumber ? Number(written) * 3_600_000 : durationMs(written);
  if (ms === undefined) {
    throw new FlagError(`error parsing CompactionRetention: time: invalid duration ${JSON.stringify(written)}`);
  }
  if (ms === 0) return undefined;
  // In revision mode, etcd reads a duration's nanoseconds as a number of revisions, and so keeps everything.
  return mode === 'revision' ? { mode, count: ms * 1e6 } : { mode, ms };
}

function addressesOf(written: string): string[] {
  // A port that serves both TLS and plain text is listed twice.
  return Array.from(new Set(listOf(written).map((url) => addressOfUrl(url).address)));
}
