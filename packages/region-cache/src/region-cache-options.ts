import { ConfigError, checkConfigNames } from '@tikv-client/errors';

/** Options of a region cache. Times are in milliseconds. */
export interface RegionCacheOptions {
  /** How long an unused region stays cached. @default 600000 */
  readonly regionTtlMs?: number | undefined;
  /** Random addition to that TTL, so that regions do not expire together. May be 0. @default 60000 */
  readonly regionTtlJitterMs?: number | undefined;
  /** Maximum number of cached regions. @default 1000000 */
  readonly maxRegions?: number | undefined;
  /** Interval between eviction rounds. 0 disables eviction. @default 1000 */
  readonly collectIntervalMs?: number | undefined;
  /** Regions examined per eviction round. @default 50 */
  readonly collectRegions?: number | undefined;
  /**
   * Loads all regions at startup and at this interval, instead of evicting. 0 loads each region on demand.
   * @default 0
   */
  readonly refreshIntervalMs?: number | undefined;
  /** Regions loaded at once when many keys are waiting. @default 128 */
  readonly scanRegions?: number | undefined;
  /** Timeout of one lookup in PD. @default 3000 */
  readonly loadTimeoutMs?: number | undefined;
  /** A cache miss joins a lookup in flight only if that lookup is younger than this. @default 500 */
  readonly joinLookupMs?: number | undefined;
  /** Timeout of one store probe. @default 1000 */
  readonly probeTimeoutMs?: number | undefined;
  /** Interval between probes of a store that is down. @default 1000 */
  readonly recoveryIntervalMs?: number | undefined;
  /**
   * Longest interval between lookups of a down store's address. The first intervals are 0, 1, 2 and 4 s.
   * @default 5000
   */
  readonly resolveIntervalMs?: number | undefined;
  /** Interval between lookups of stores whose state is in doubt. @default 15000 */
  readonly checkIntervalMs?: number | undefined;
}

/** `RegionCacheOptions` with the defaults filled in. */
export type ResolvedRegionCacheOptions = { readonly [K in keyof RegionCacheOptions]-?: number };

const defaults: ResolvedRegionCacheOptions = {
  regionTtlMs: 600_000,
  regionTtlJitterMs: 60_000,
  maxRegions: 1_000_000,
  collectIntervalMs: 1000,
  collectRegions: 50,
  refreshIntervalMs: 0,
  scanRegions: 128,
  loadTimeoutMs: 3000,
  joinLookupMs: 500,
  probeTimeoutMs: 1000,
  recoveryIntervalMs: 1000,
  resolveIntervalMs: 5000,
  checkIntervalMs: 15_000,
};

const mayBeZero: ReadonlySet<string> = new Set(['collectIntervalMs', 'regionTtlJitterMs', 'refreshIntervalMs']);

/** Validates the options and fills in the defaults. @throws ConfigError for an invalid value */
export function resolveRegionCacheOptions(options: RegionCacheOptions = {}): ResolvedRegionCacheOptions {
  checkConfigNames(options, defaults, { prefix: 'regionCache.', allowUndefined: true });
  const resolved: Record<string, number> = { ...defaults };
  for (const [name, value] of Object.entries(options) as [string, unknown][]) {
    if (value === undefined) continue;
    const lowest = mayBeZero.has(name) ? 0 : 1;
    if (typeof value !== 'number' || !Number.isFinite(value) || value < lowest) {
      throw new ConfigError(`regionCache.${name}`, `must be a number of at least ${lowest}`);
    }
    resolved[name] = value;
  }
  return resolved as unknown as ResolvedRegionCacheOptions;
}
