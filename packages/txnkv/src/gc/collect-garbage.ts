import { ConfigError, FutureTimestampError, PdError } from '@tikv-client/errors';
import { deadlineAfter, jsonReady } from '@tikv-client/runtime';
import type { CallLimits } from '@tikv-client/runtime';
import type { ReadComponents } from '../snapshot/components.js';
import type { ResolvedLocks } from './resolve-locks.js';
import { resolveLocks } from './resolve-locks.js';

/** The deadline and cancellation signal of a call to a `GcControl`. */
export interface GcCallOptions {
  /** Absolute, on the clock's monotonic scale, in milliseconds. */
  readonly deadline?: number | undefined;
  /** Cancels the call, which rejects with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
}

/** The PD operations that garbage collection needs. `PdClient` implements them. */
export interface GcControl {
  /** Reports whether the keyspace has keyspace-level garbage collection. */
  getGcState(
    keyspaceId?: number,
    options?: GcCallOptions,
  ): Promise<{ readonly isKeyspaceLevelGc: boolean } | undefined>;
  /**
   * Advances the transaction safe point, below which reads are rejected. Barriers and service safe points hold it back.
   */
  advanceTxnSafePoint(
    target: bigint,
    keyspaceId?: number,
    options?: GcCallOptions,
  ): Promise<{ readonly newTxnSafePoint: bigint }>;
  /** The cluster's GC safe point. */
  getGcSafePoint?(options?: GcCallOptions): Promise<bigint>;
  /** Advances the cluster's GC safe point, and resolves to the resulting one. */
  updateGcSafePoint(safePoint: bigint, options?: GcCallOptions): Promise<bigint>;
  /** Advances the GC safe point of a keyspace with keyspace-level garbage collection. */
  advanceGcSafePoint(target: bigint, keyspaceId?: number, options?: GcCallOptions): Promise<bigint>;
}

/** The keyspace of a client under API v2. */
export interface TxnKeyspace {
  readonly id: number;
  readonly name: string;
}

/** Result of `TxnClient.collectGarbage`. */
export interface CollectedGarbage extends ResolvedLocks {
  /** The GC safe point in force: in a keyspace, that of the keyspace. */
  readonly safePoint: bigint;
  /**
   * The cluster's GC safe point, reported only in a keyspace. Stores ignore the safe points of keyspaces, so versions
   * above this one stay on disk until `admin.collectGarbage` advances it.
   */
  readonly clusterSafePoint?: bigint | undefined;
}

const nothing = new Uint8Array(0);
/** Timeout of each PD call. The whole collection may take minutes, but an unresponsive PD should be reported sooner. */
const queryTimeoutMs = 30_000;

/**
 * Makes versions older than `target` collectable. It forbids reads below `target`, resolves the locks below it, and
 * then advances the GC safe point. The resulting safe point is lower than `target` if a reader still holds it back.
 *
 * In a keyspace, all steps apply to that keyspace only. A keyspace that shares the cluster's safe point is rejected
 * with `ConfigError`, because the locks of other keyspaces would stay unresolved and their transactions would lose
 * data. A keyspace's safe point frees no space by itself: see `CollectedGarbage.clusterSafePoint`.
 */
export async function collectGarbage(
  components: ReadComponents,
  control: GcControl,
  target: bigint,
  limits: CallLimits,
  keyspace?: TxnKeyspace,
): Promise<CollectedGarbage> {
  const pdLimits = (): CallLimits => {
    const deadline = Math.min(limits.deadline, deadlineAfter(components.clock, queryTimeoutMs));
    return { deadline, signal: limits.signal };
  };
  // PD accepts any timestamp, and a safe point never decreases. A future one would block all reads until then.
  const now = await components.timestamps.notAhead(target, pdLimits());
  if (now < target) throw new FutureTimestampError(target, now);
  if (keyspace !== undefined) await assertOwnGc(control, keyspace, pdLimits());
  const { newTxnSafePoint } = await control.advanceTxnSafePoint(target, keyspace?.id, pdLimits());
  // A transaction may still begin and read at the safe point itself, so only earlier transactions are resolved.
  const lastEnded = newTxnSafePoint > 0n ? newTxnSafePoint - 1n : 0n;
  const resolved = await resolveLocks(components, { start: nothing, end: nothing }, lastEnded, limits);
  if (keyspace === undefined) {
    return jsonReady({ ...resolved, safePoint: await control.updateGcSafePoint(newTxnSafePoint, pdLimits()) });
  }
  const safePoint = await control.advanceGcSafePoint(newTxnSafePoint, keyspace.id, pdLimits());
  return jsonReady({ ...resolved, safePoint, clusterSafePoint: await control.getGcSafePoint?.(pdLimits()) });
}

async function assertOwnGc(control: GcControl, { id, name }: TxnKeyspace, limits: CallLimits): Promise<void> {
  if (await hasOwnGc(control, id, limits)) return;
  throw new ConfigError(
    'keyspace',
    `'${name}' has no garbage collection of its own (that takes gc_management_type: keyspace_level and a PD newer than 8.5). ` +
      'Call client.admin.collectGarbage(target), which collects the garbage of the whole cluster',
  );
}

async function hasOwnGc(control: GcControl, keyspaceId: number, limits: CallLimits): Promise<boolean> {
  try {
    return (await control.getGcState(keyspaceId, limits))?.isKeyspaceLevelGc === true;
  } catch (error) {
    // A PD that predates GC states has only the cluster's safe point.
    if (error instanceof PdError && error.kind === 'unimplemented') return false;
    throw error;
  }
}
