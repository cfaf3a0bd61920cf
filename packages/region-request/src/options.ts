import { ConfigError } from '@tikv-client/errors';
import type { RedactMode } from '@tikv-client/errors';
import type { kvrpcpb } from '@tikv-client/kvproto';

/** Options of `createRegionRequester`. */
export interface RegionRequesterOptions {
  /** The cluster id, sent with every request. A store of another cluster rejects the request. */
  readonly clusterId: bigint;
  /** `kvrpcpb.APIVersion` of every request. @default 0 (V1) */
  readonly apiVersion?: kvrpcpb.APIVersion | undefined;
  /**
   * Timeout of one attempt, in milliseconds. Near the deadline an attempt gets at most half of the remaining time, but
   * at least a second, so that a silent connection leaves time for a retry. An attempt that must not be repeated gets
   * all the remaining time, up to 30 s.
   * @default 5000
   */
  readonly attemptTimeoutMs?: number | undefined;
  /** Backoff budget of a call in milliseconds, before `backoffWeight` is applied. @default 20000 */
  readonly maxBackoffMs?: number | undefined;
  /** Multiplier of the backoff budget. @default 2 */
  readonly backoffWeight?: number | undefined;
  /** Requests in flight per multi-key call. @default 16 */
  readonly batchConcurrency?: number | undefined;
  /** Sends requests through another store while the leader's store is unreachable. @default false */
  readonly forwarding?: boolean | undefined;
  /** Labels the client in the stores' metrics, such as `external_shop`. A call can override it. @default none */
  readonly requestSource?: string | undefined;
  /** The client's zone, which traffic metrics compare with the stores' `zone` label. @default none */
  readonly zone?: string | undefined;
  /** The resource group of all requests. Stores schedule by its priority. @default the stores' `default` group */
  readonly resourceGroup?: string | undefined;
  /** Whether and how to redact keys in the stores' error messages. @default 'off' */
  readonly redactKeys?: RedactMode | undefined;
}

/** `RegionRequesterOptions` with the defaults filled in. */
export type ResolvedRegionRequesterOptions = {
  readonly [K in keyof RegionRequesterOptions]-?: Exclude<RegionRequesterOptions[K], undefined>;
};

/** Validates the options and fills in the defaults. @throws ConfigError for an unknown option or an invalid value */
export function resolveRegionRequesterOptions(options: RegionRequesterOptions): ResolvedRegionRequesterOptions {
  const resolved: ResolvedRegionRequesterOptions = {
    clusterId: options.clusterId,
    apiVersion: options.apiVersion ?? 0,
    attemptTimeoutMs: options.attemptTimeoutMs ?? 5000,
    maxBackoffMs: options.maxBackoffMs ?? 20_000,
    backoffWeight: options.backoffWeight ?? 2,
    batchConcurrency: options.batchConcurrency ?? 16,
    forwarding: options.forwarding ?? false,
    requestSource: options.requestSource ?? '',
    resourceGroup: options.resourceGroup ?? '',
    zone: options.zone ?? '',
    redactKeys: options.redactKeys ?? 'off',
  };
  for (const name of ['attemptTimeoutMs', 'maxBackoffMs', 'backoffWeight', 'batchConcurrency'] as const) {
    const value: unknown = resolved[name];
    if (typeof value !== 'number' || !Number.isFinite(value) || value < 1) {
      throw new ConfigError(name, 'must be a number of at least 1');
    }
  }
  for (const name of ['requestSource', 'resourceGroup', 'zone'] as const) {
    if (typeof resolved[name] !== 'string') throw new ConfigError(name, 'must be a string');
  }
  if (typeof resolved.forwarding !== 'boolean') throw new ConfigError('forwarding', 'must be a boolean');
  if (!['off', 'on', 'marker'].includes(resolved.redactKeys)) {
    throw new ConfigError('redactKeys', "must be 'off', 'on' or 'marker'");
  }
  return resolved;
}
