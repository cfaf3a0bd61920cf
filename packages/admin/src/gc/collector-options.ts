import { InvalidArgumentError, checkNames } from '@tikv-client/errors';
import type { ClusterGcResult } from '../admin/collect-cluster-garbage.js';

/** Options of `TikvClient.startGarbageCollector`. Times are in milliseconds. */
export interface GarbageCollectorOptions {
  /** How much history to keep, at least 1,000. Among running collectors, the longest retention wins. @default 600000 */
  readonly retentionMs?: number | undefined;
  /**
   * The time between the starts of two rounds of garbage collection, counted across all processes. At least 100.
   * @default 600000
   */
  readonly intervalMs?: number | undefined;
  /** The age at which an open transaction or snapshot stops holding back the safe point. @default 86400000 */
  readonly maxReadAgeMs?: number | undefined;
  /**
   * How long PD keeps this process's hold (its limit on the safe point) after the last renewal, at least 120,000. Reads
   * survive a loss of contact with PD for this long, and a crash delays collection by as much. @default 600000
   */
  readonly holdTtlMs?: number | undefined;
  /**
   * The pause between announcing a safe point and acting on it. Clients trust a cached safe point for 90 s, so with a shorter pause a read
   * that no collector protects can miss versions instead of failing. Lower it only in tests. @default 100000
   */
  readonly graceMs?: number | undefined;
  /** The time limit of one round, not counting `graceMs`. @default 3600000 */
  readonly roundTimeoutMs?: number | undefined;
  /**
   * Also advances the safe points of other keyspaces with keyspace-level GC, as in `admin.collectGarbage`.
   * @default false
   */
  readonly allKeyspaces?: boolean | undefined;
  /** Collects on a cluster that TiDB has used, as long as no TiDB server is running. @default false */
  readonly ignoreStoppedTidb?: boolean | undefined;
  /**
   * Leaves the hold on `retentionMs` of history in PD after `close()`, until `holdTtlMs` has passed, so that other collectors do not remove
   * that history while this process restarts.
   * @default true if `retentionMs` is above the 10 minutes that collectors keep by default
   */
  readonly keepHoldOnClose?: boolean | undefined;
  /** Called after each round that this collector completes. */
  readonly onCollected?: ((result: ClusterGcResult) => unknown) | undefined;
  /**
   * Called for each failure in the background, which the collector retries by itself. It gets a `TxnAbortedByGcError` when the safe point
   * has passed history that this collector held.
   */
  readonly onError?: ((error: Error) => unknown) | undefined;
}

const durations = {
  retentionMs: [600_000, 1000],
  intervalMs: [600_000, 100],
  maxReadAgeMs: [86_400_000, 0],
  holdTtlMs: [600_000, 120_000],
  graceMs: [100_000, 0],
  roundTimeoutMs: [3_600_000, 1],
} as const satisfies Record<string, readonly [byDefault: number, min: number]>;
const others = {
  allKeyspaces: 'boolean',
  ignoreStoppedTidb: 'boolean',
  keepHoldOnClose: 'boolean',
  onCollected: 'function',
  onError: 'function',
} as const;
/** About 30 years. */
const maxDurationMs = 1e12;
const maxTickMs = 30_000;

export type CollectorSettings = Pick<GarbageCollectorOptions, keyof typeof others> &
  Readonly<Record<keyof typeof durations | 'tickMs', number>>;

/**
 * Validates the options and fills in the defaults. `tickMs` is how often a collector renews its hold and checks in PD's
 * etcd whether a round is due.
 */
export function resolveCollectorOptions(options: GarbageCollectorOptions): CollectorSettings {
  checkNames(options, { ...durations, ...others }, 'options');
  if (options instanceof AbortSignal)
    throw InvalidArgumentError.of('options', 'an object; close() stops a collector', options);
  const settings: Record<string, unknown> = {};
  for (const [name, [byDefault, min]] of Object.entries(durations)) {
    const given: unknown = options[name as keyof typeof durations];
    const value = given === undefined ? byDefault : given;
    if (typeof value !== 'number' || !Number.isInteger(value) || value < min || value > maxDurationMs) {
      throw InvalidArgumentError.of(`options.${name}`, `an integer from ${min} to ${maxDurationMs}`, value);
    }
    settings[name] = value;
  }
  for (const [name, type] of Object.entries(others)) {
    const value: unknown = options[name as keyof typeof others];
    if (value !== undefined && typeof value !== type)
      throw InvalidArgumentError.of(`options.${name}`, `a ${type}`, value);
    settings[name] = value;
  }
  settings['keepHoldOnClose'] ??= (settings['retentionMs'] as number) > durations.retentionMs[0];
  return { ...settings, tickMs: Math.min(settings['intervalMs'] as number, maxTickMs) } as CollectorSettings;
}
