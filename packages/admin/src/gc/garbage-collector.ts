import type { ClusterGcResult } from '../admin/collect-cluster-garbage.js';

/**
 * What a collector is doing:
 *
 * - `idle`: no round is due.
 * - `collecting`: it is running a round.
 * - `standby`: another collector is running a round.
 * - `tidb`: it leaves collection to TiDB.
 * - `closed`: it has stopped.
 */
export type GarbageCollectorState = 'idle' | 'collecting' | 'standby' | 'tidb' | 'closed';

/** The state of a collector as of its last contact with PD. */
export interface GarbageCollectorStatus {
  /**
   * The name of this process's hold in PD: a GC barrier, or a service safe point on PD up to 8.5. It appears in
   * `blockedBy` when this process holds the safe point back.
   */
  readonly id: string;
  readonly state: GarbageCollectorState;
  /** The oldest timestamp whose history this process protects. Undefined once the collector is closed. */
  readonly heldTimestamp: bigint | undefined;
  /**
   * How much of `retentionMs` had already been collected at the last renewal, in milliseconds. It is 0 when the whole retention is held, and
   * on a cluster with TiDB.
   */
  readonly missingHistoryMs: number;
  /** The number of rounds that this collector has completed. */
  readonly rounds: number;
  /** The result of the last round that this collector completed. */
  readonly lastResult: ClusterGcResult | undefined;
  /** The current failure. It is cleared when the failed step succeeds, or another collector completes a round in its place. */
  readonly lastError: Error | undefined;
}

/** A garbage collector that runs in the background. See `TikvClient.startGarbageCollector`. */
export interface GarbageCollector extends AsyncDisposable {
  /** Returns the current status. It sends no request. */
  status(): GarbageCollectorStatus;
  /**
   * Cancels a round in progress and removes this process's hold, waiting at most 2 s for PD. With `keepHoldOnClose` the
   * hold stays for the `retentionMs` of history, and no longer covers older open reads. It never rejects, and is
   * idempotent.
   */
  close(): Promise<void>;
}
