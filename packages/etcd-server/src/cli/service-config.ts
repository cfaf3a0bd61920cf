import type { Retention } from '../member/auto-compaction.js';
import type { EtcdServiceOptions } from '../server/server-options.js';
import { featureGates, idleGates } from './feature-gates.js';
import { memoryLimitsOf } from './memory-limits.js';
import { durationMs, FlagError, isTrue } from './parse-flags.js';
import type { GivenFlags } from './parse-flags.js';

/** Returns the limits of the gRPC services, from the flags and from this process's memory limits. */
export function servicesOf(
  values: GivenFlags['values'],
  features: ReadonlySet<string>,
  warnings: string[],
): EtcdServiceOptions {
  return {
    electionTimeoutMs: Number(values['election-timeout']),
    maxTxnOps: Number(values['max-txn-ops']),
    maxRequestBytes: maxRequestBytesOf(values),
    quotaBytes: Number(values['quota-backend-bytes']),
    ...memoryLimitsOf(),
    watchProgressNotifyIntervalMs: durationMs(values['watch-progress-notify-interval']) || undefined,
    authTokenTtlMs: Math.min(1_000 * Number(values['auth-token-ttl']), Number.MAX_SAFE_INTEGER) || undefined,
    leaseCheckpointIntervalMs: features.has('LeaseCheckpoint') ? 300_000 : 0,
    certificateUsers: isTrue(values['client-cert-auth']),
    bcryptCost: bcryptCostOf(Number(values['bcrypt-cost']), warnings),
  };
}

export function maxRequestBytesOf(values: GivenFlags['values']): number {
  // No gRPC message can be larger.
  return Math.min(Number(values['max-request-bytes']), 2 ** 31 - 1);
}

/** @throws FlagError if the election timeout is longer than etcd allows */
export function checkElectionTimeout(electionMs: number): void {
  if (electionMs > 50_000)
    throw new FlagError(`--election-timeout[${electionMs}ms] is too long, and should be set less than 50000ms`);
}

/** Returns the feature gates that are on. @throws FlagError for an invalid combination */
export function featuresOf(values: GivenFlags['values'], warnings: string[]): ReadonlySet<string> {
  const features = featureGates(values['feature-gates']);
  if (features.has('LeaseCheckpointPersist') && !features.has('LeaseCheckpoint')) {
    throw new FlagError('enabling feature gate LeaseCheckpointPersist requires enabling feature gate LeaseCheckpoint');
  }
  for (const name of idleGates(values['feature-gates'])) {
    warnings.push(`--feature-gates: ${name} is accepted for compatibility and has no effect`);
  }
  return features;
}

/** Returns what automatic compaction keeps, or `undefined` if it is off. @throws FlagError */
export function retentionOf(mode: string, written: string): Retention | undefined {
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

/** Replaces an out-of-range cost with the default, as etcd does. */
function bcryptCostOf(cost: number, warnings: string[]): number {
  if (cost >= 4 && cost <= 31) return cost;
  warnings.push(`--bcrypt-cost must be from 4 to 31, got ${cost}; using 10`);
  return 10;
}
