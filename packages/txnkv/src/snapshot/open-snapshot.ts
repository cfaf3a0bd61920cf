import { InvalidArgumentError, checkOptions, checkTimestamp } from '@tikv-client/errors';
import type { CallLimits, CallOptions } from '@tikv-client/runtime';
import { resolveCall } from '@tikv-client/runtime';
import { callOptionNames } from '../arguments/call-options.js';
import { maxTs } from '../lock/status-query.js';
import { checkRequestSettings, requestSettingNames } from '../request/request-settings.js';
import type { ReadComponents } from './components.js';
import { ObservedSnapshot } from './observed-snapshot.js';
import { checkReplicaChoice } from './replica-route.js';
import type { ReplicaChoice, SnapshotOptions } from './snapshot-options.js';
import { Snapshot } from './snapshot.js';

/** Options of `snapshot`. */
export interface OpenSnapshotOptions extends SnapshotOptions, CallOptions {
  /**
   * The timestamp to read at. `2n ** 64n - 1n` reads the latest value of single keys without a request to PD, and such
   * reads are not repeatable. Only leaders serve them, so options that choose other replicas have no effect.
   * @default now
   */
  readonly timestamp?: bigint | undefined;
  /**
   * Reads at this many milliseconds ago by PD's clock. The call waits for PD only if the client has received no
   * timestamp within that time. Cannot be combined with `timestamp`.
   */
  readonly stalenessMs?: number | undefined;
  /**
   * Reads at the client's latest timestamp if it is at most this many milliseconds old, which saves a request to PD.
   * Later commits may be missing, including the client's own. Cannot be combined with `timestamp` or `stalenessMs`.
   */
  readonly maxAgeMs?: number | undefined;
  /**
   * Checks `timestamp` against the GC safe point that the client has cached, as every read does, instead of asking PD.
   * Use it to open many snapshots at timestamps that are recent or protected.
   * @default false
   */
  readonly cachedSafePoint?: boolean | undefined;
}

const maxInt64 = 2n ** 63n - 1n;

const shapes = {
  timestamp: 'bigint',
  isolation: ['SI', 'RC', 'RCCheckTS'],
  attemptTimeoutMs: 'number',
  replicaReadAdjuster: 'function',
  staleRead: 'boolean',
  stalenessMs: 'number',
  maxAgeMs: 'number',
  cachedSafePoint: 'boolean',
  keyOnly: 'boolean',
  notFillCache: 'boolean',
  taskId: 'bigint',
  cache: 'boolean',
} as const;
/** Options that can route a read to a replica other than the leader. */
const elsewhere = ['staleRead', 'busyThresholdMs', 'replicaReadAdjuster', 'attemptTimeoutMs'] as const;
const names: ReadonlySet<string> = new Set([
  ...callOptionNames,
  ...Object.keys(shapes),
  ...(['replicaRead', 'matchLabels', 'busyThresholdMs'] satisfies (keyof ReplicaChoice)[]),
  ...requestSettingNames,
]);

/**
 * Opens a snapshot at a timestamp, by default the current one. Rejects with `FutureTimestampError`,
 * `TxnAbortedByGcError` or `InvalidArgumentError` for an unusable timestamp.
 */
export async function openSnapshot(components: ReadComponents, options: OpenSnapshotOptions = {}): Promise<Snapshot> {
  checkSnapshotOptions(options);
  const limits = resolveCall(components.clock, options, components.settings.timeoutMs, InvalidArgumentError.of);
  const timestamp = await timestampOf(components, options, limits);
  if (timestamp !== undefined) await checkChosen(components, timestamp, options, limits);
  const readTs = timestamp ?? (await components.timestamps.fresh(limits));
  const { observe } = components;
  const reading = readTs === maxTs ? atLeaders(options) : guarded(components, options);
  if (observe !== undefined) return new ObservedSnapshot(components, readTs, reading, observe);
  return new Snapshot(components, readTs, reading);
}

/** Adds `staleReadGuard`, which keeps stale reads repeatable, to the options as the innermost interceptor. */
function guarded({ staleReadGuard }: ReadComponents, options: SnapshotOptions): SnapshotOptions {
  if (options.staleRead !== true || staleReadGuard === undefined) return options;
  return { ...options, interceptors: [...(options.interceptors ?? []), staleReadGuard] };
}

/**
 * Removes the options that can route a read to a replica other than the leader. A follower can apply a one-phase commit
 * before its leader does, so reads of the latest value that alternate between the two could go back in time.
 */
function atLeaders(options: SnapshotOptions): SnapshotOptions {
  return {
    ...options,
    replicaRead: undefined,
    busyThresholdMs: undefined,
    replicaReadAdjuster: undefined,
    attemptTimeoutMs: undefined,
  };
}

/** The timestamp that the options select, or `undefined` for the current one. */
async function timestampOf(
  { timestamps }: ReadComponents,
  { timestamp, stalenessMs, maxAgeMs, staleRead }: OpenSnapshotOptions,
  limits: CallLimits,
): Promise<bigint | undefined> {
  if (staleRead === true && timestamp === maxTs) {
    throw new InvalidArgumentError('timestamp', 'in the past for a stale read', String(timestamp));
  }
  if (maxAgeMs !== undefined) {
    if (timestamp !== undefined || stalenessMs !== undefined) {
      throw new InvalidArgumentError('maxAgeMs', 'omitted if timestamp or stalenessMs is set', String(maxAgeMs));
    }
    if (!(maxAgeMs > 0)) throw new InvalidArgumentError('maxAgeMs', 'a number above 0', String(maxAgeMs));
    return timestamps.within(maxAgeMs, limits);
  }
  if (stalenessMs === undefined) return timestamp;
  if (timestamp !== undefined) {
    throw new InvalidArgumentError('stalenessMs', 'omitted if timestamp is set', String(stalenessMs));
  }
  return timestamps.stale(stalenessMs, limits);
}

/**
 * Rejects an unusable timestamp. An explicit `timestamp` is checked against PD's current safe point, unless `staleRead`
 * or `cachedSafePoint` is set. All other cases are meant to save requests to PD, and use the cached safe point.
 */
async function checkChosen(
  components: ReadComponents,
  chosen: bigint,
  { timestamp, staleRead, cachedSafePoint }: OpenSnapshotOptions,
  limits: CallLimits,
): Promise<void> {
  if (timestamp !== undefined) {
    if (staleRead !== true && cachedSafePoint !== true) return checkReadTimestamp(components, timestamp, limits);
    await checkIssued(components, timestamp, limits);
  }
  return components.safePoint.check(chosen, limits);
}

/** Rejects a timestamp that is invalid, in the future, or below the current safe point. */
export async function checkReadTimestamp(
  components: ReadComponents,
  timestamp: bigint,
  limits: CallLimits,
): Promise<void> {
  if (timestamp === maxTs) return;
  await checkIssued(components, timestamp, limits);
  await components.safePoint.checkFresh(timestamp, limits);
}

async function checkIssued(components: ReadComponents, timestamp: bigint, limits: CallLimits): Promise<void> {
  if (checkTimestamp('timestamp', timestamp) > maxInt64) {
    throw new InvalidArgumentError('timestamp', `from 1 to ${maxInt64}, or ${maxTs}`, String(timestamp));
  }
  await components.timestamps.assertIssued(timestamp, limits);
}

function checkSnapshotOptions(options: OpenSnapshotOptions): void {
  checkOptions(options, names);
  checkRequestSettings(options);
  checkReplicaChoice(options);
  const { attemptTimeoutMs = 1 } = options;
  if (!(attemptTimeoutMs >= 1))
    throw InvalidArgumentError.of('attemptTimeoutMs', 'a number of at least 1', attemptTimeoutMs);
  for (const [name, shape] of Object.entries(shapes)) {
    const value: unknown = options[name as keyof typeof shapes];
    if (value === undefined) continue;
    if (typeof shape === 'string') {
      if (typeof value !== shape || value === null) throw new InvalidArgumentError(name, `a ${shape}`, typeof value);
    } else if (!(shape as readonly unknown[]).includes(value)) {
      throw new InvalidArgumentError(
        name,
        `one of ${shape.join(', ')}`,
        typeof value === 'string' ? value : typeof value,
      );
    }
  }
  if (options.isolation === 'RCCheckTS') checkReadOfLeader(options);
}

/**
 * `RCCheckTS` needs the leader. Such a read on a follower does not raise the leader's `max_ts`, so a write in flight
 * could commit below the read's timestamp and be partly visible.
 */
function checkReadOfLeader(options: OpenSnapshotOptions): void {
  const { replicaRead = 'leader' } = options;
  const limit = "'leader' with isolation RCCheckTS, which only leaders support";
  if (replicaRead !== 'leader') throw InvalidArgumentError.of('replicaRead', limit, replicaRead);
  for (const name of elsewhere) {
    if (options[name] === undefined || options[name] === false) continue;
    throw InvalidArgumentError.of(name, 'omitted with isolation RCCheckTS, which only leaders support', options[name]);
  }
}
