import { loadableHeap } from '@tikv-client/etcd-server/internal';
import {
  checkElectionTimeout,
  checkUrls,
  durationMs,
  featuresOf,
  FlagError,
  isTrue,
  maxRequestBytesOf,
  memoryLimitsOf,
  networkOf,
  portsOf,
  requireClientUrls,
  retentionOf,
  servicesOf,
  settingsOf,
} from '@tikv-client/etcd-server/internal/cli';
import type { NetworkConfig } from '@tikv-client/etcd-server/internal/cli';
import type { LogFields } from '@tikv-client/runtime';
import type { CorruptionChecks } from '../member/corruption-check.js';
import type { EtcdMemberOptions } from '../member/etcd-member.js';
import { engineNames, isEngineName } from '../engine/open-engine.js';
import type { EngineName } from '../engine/open-engine.js';
import { discoveryOf } from './discovery/discovery-flags.js';
import type { Discovery } from './discovery/discovery-flags.js';
import { flags } from './flags.js';
import type { MemberFlags } from './flags.js';
import { initialClusterOf } from './initial-cluster-flags.js';
import { walDirOf } from './wal-dir.js';

/** The validated configuration of a server. */
export interface ServerConfig extends NetworkConfig {
  readonly dataDir: string;
  /** The WAL directory, or `undefined` for the default location inside `dataDir`. */
  readonly walDir: string | undefined;
  readonly engine: EngineName;
  /** The value of `--auth-token`. */
  readonly authToken: string;
  readonly member: EtcdMemberOptions;
  /** The discovery method of a new member, if `--initial-cluster` is not used. */
  readonly discovery: Discovery | undefined;
  /** Whether small WAL appends may run on the event loop. */
  readonly inlineWalWrites: boolean;
  readonly warnings: readonly string[];
  /** All settings, as fields of the startup log line. */
  readonly settings: LogFields;
}

/** Validates the flags and builds the configuration. @throws FlagError for an invalid value or combination */
export function serverConfig({ values, given, warnings }: MemberFlags): ServerConfig {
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
  checkElectionTimeout(electionMs);
  requireClientUrls(given);
  const allWarnings = Array.from(warnings);
  if (given.has('batch-appends')) allWarnings.push('--batch-appends is deprecated and has no effect');
  const features = featuresOf(values, allWarnings);
  const retention = retentionOf(values['auto-compaction-mode'], values['auto-compaction-retention']);
  const { engine } = values;
  if (!isEngineName(engine)) throw new FlagError(`--engine must be ${engineNames.join(' or ')}, got ${engine}`);
  const maxReadBytes = integer('max-read-bytes');
  if (maxReadBytes < 1024 || maxReadBytes > 2 ** 31) {
    throw new FlagError(`--max-read-bytes must be from 1024 to ${2 ** 31}, got ${values['max-read-bytes']}`);
  }
  const dataDir = dataDirOf(values);
  return {
    dataDir,
    walDir: walDirOf(values['wal-dir'], dataDir),
    engine,
    authToken: values['auth-token'],
    discovery,
    ...networkOf(values, features, allWarnings, values['discovery-srv'] || undefined),
    warnings: allWarnings,
    // Credentials must never be logged.
    settings: settingsOf(flags, { ...values, 'discovery-user': '', 'discovery-password': '' }),
    inlineWalWrites: isTrue(values['inline-wal-writes']),
    member: {
      ...portsOf(values),
      corruptionChecks: corruptionChecksOf(values, features),
      initialCluster: initialClusterOf(values, given),
      maxHeapBytes: loadableHeap(memoryLimitsOf().heapLimitBytes),
      retention,
      node: {
        heartbeatMs,
        electionMs,
        // 0 selects the default, as in etcd.
        snapshotCount: integer('snapshot-count') || undefined,
        snapshotCatchUpEntries: integer('snapshot-catchup-entries') || undefined,
        snapshotCatchUpBytes: integer('snapshot-catchup-bytes') || undefined,
        extraSnapshots: true,
        strictReconfigCheck: isTrue(values['strict-reconfig-check']),
        preVote: isTrue(values['pre-vote']),
        initialElectionTickAdvance: isTrue(values['initial-election-tick-advance']),
        warningApplyMs: durationMs(values['warning-apply-duration']) || 100,
        maxLearners: integer('max-learners'),
        // The request plus the overhead of a log entry.
        maxProposalBytes: maxRequestBytesOf(values) + 64 * 1024,
        forceNewCluster: isTrue(values['force-new-cluster']),
        fsync: !isTrue(values['unsafe-no-fsync']),
      },
      services: { ...servicesOf(values, features, allWarnings), maxReadBytes },
    },
  };
}

export function dataDirOf(values: MemberFlags['values']): string {
  return values['data-dir'] || `${values.name}.etcd`;
}

function corruptionChecksOf(values: MemberFlags['values'], features: ReadonlySet<string>): CorruptionChecks {
  const compactionMs = durationMs(values['compact-hash-check-time'])!;
  if (compactionMs === 0) throw new FlagError('--compact-hash-check-time must be >0 (set to 0s)');
  const comparesCompactions = isTrue(values['compact-hash-check-enabled']) || features.has('CompactHashCheck');
  return {
    atStart: isTrue(values['initial-corrupt-check']) || features.has('InitialCorruptCheck'),
    everyMs: durationMs(values['corrupt-check-time'])!,
    compactionsEveryMs: comparesCompactions ? compactionMs : 0,
  };
}
