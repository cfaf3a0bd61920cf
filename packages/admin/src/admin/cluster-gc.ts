import { isKeyspaceLevel, liveKeyspaces } from '@tikv-client/connection/internal';
import { PdError } from '@tikv-client/errors';
import type { pdpb } from '@tikv-client/kvproto';
import type { Keyspace, PdClient } from '@tikv-client/pd-client';
import type { GcCallOptions, GcControl } from '@tikv-client/txnkv';

export type ClusterGcPd = Pick<
  PdClient,
  | 'advanceGcSafePoint'
  | 'advanceTxnSafePoint'
  | 'getGcState'
  | 'getKeyspaceGcSafePoints'
  | 'keyspaces'
  | 'updateGcSafePoint'
>;

/**
 * Advances the safe points of one cluster-wide garbage collection. Stores apply the cluster's GC safe point to all
 * keys, so it must not pass the transaction safe point of any keyspace that has its own
 * (`gc_management_type: keyspace_level`).
 */
export class ClusterGc implements GcControl {
  readonly #pd: ClusterGcPd;
  readonly #afterTxnSafePoint: ((safePoint: bigint) => Promise<void>) | undefined;
  readonly #mayAdvance: (keyspaceId: number) => boolean;
  /** The GC safe point of each keyspace whose transaction safe point this collection advances. */
  readonly #advanced = new Map<number, bigint>();
  #safePoint = 0n;
  #blockedBy: string | undefined;

  /**
   * `mayAdvance` selects which of the keyspaces with their own safe point this collection advances. The safe points of
   * the other such keyspaces only limit the collection.
   */
  constructor(
    pd: ClusterGcPd,
    mayAdvance: (keyspaceId: number) => boolean,
    afterTxnSafePoint?: (safePoint: bigint) => Promise<void>,
  ) {
    this.#afterTxnSafePoint = afterTxnSafePoint;
    this.#pd = pd;
    this.#mayAdvance = mayAdvance;
  }

  /** What held the safe point below the target; undefined if nothing did. */
  get blockedBy(): string | undefined {
    return this.#blockedBy;
  }

  getGcState(keyspaceId?: number, options?: GcCallOptions): Promise<pdpb.GCState | undefined> {
    return this.#pd.getGcState(keyspaceId, options);
  }

  /** Resolves to the highest timestamp up to `target` below which no client of any keyspace may read. */
  async advanceTxnSafePoint(target: bigint, _?: number, options?: GcCallOptions): Promise<{ newTxnSafePoint: bigint }> {
    this.#safePoint = target;
    const cluster = await this.#clusterState(options);
    if (cluster === undefined) {
      await this.#respectOlderKeyspaces(options);
    } else {
      for await (const keyspace of liveKeyspaces(this.#pd, options)) {
        if (isKeyspaceLevel(keyspace)) await this.#visit(keyspace, target, options);
      }
    }
    // PD rejects a target below its transaction safe point.
    if (this.#safePoint > (cluster?.txnSafePoint ?? 0n)) {
      const result = await this.#pd.advanceTxnSafePoint(this.#safePoint, undefined, options);
      this.#limitTo(result.newTxnSafePoint, result.blockerDescription);
    }
    await this.#afterTxnSafePoint?.(this.#safePoint);
    return { newTxnSafePoint: this.#safePoint };
  }

  /** Called once the locks of all keyspaces below `safePoint` are resolved. */
  async updateGcSafePoint(safePoint: bigint, options?: GcCallOptions): Promise<bigint> {
    for (const [keyspaceId, current] of this.#advanced) {
      if (safePoint > current) await this.advanceGcSafePoint(safePoint, keyspaceId, options);
    }
    return this.#pd.updateGcSafePoint(safePoint, options);
  }

  advanceGcSafePoint(target: bigint, keyspaceId?: number, options?: GcCallOptions): Promise<bigint> {
    return this.#pd.advanceGcSafePoint(target, keyspaceId, options);
  }

  async #visit({ id, name }: Keyspace, target: bigint, options: GcCallOptions | undefined): Promise<void> {
    const { txnSafePoint = 0n, gcSafePoint = 0n } = (await this.getGcState(id, options)) ?? {};
    if (!this.#mayAdvance(id)) {
      this.#limitTo(
        txnSafePoint,
        `keyspace '${name}', which has its own safe point: collect garbage there, or set allKeyspaces`,
      );
      return;
    }
    this.#advanced.set(id, gcSafePoint);
    if (target <= txnSafePoint) return;
    const { newTxnSafePoint, blockerDescription } = await this.#pd.advanceTxnSafePoint(target, id, options);
    this.#limitTo(newTxnSafePoint, `keyspace '${name}': ${blockerDescription}`);
  }

  /**
   * On a PD without GC states, a keyspace that manages its own garbage collection limits the safe point, even before
   * its first collection.
   */
  async #respectOlderKeyspaces(options: GcCallOptions | undefined): Promise<void> {
    const collected = new Set<number>();
    for (const { keyspaceId, safePoint } of (await this.#pd.getKeyspaceGcSafePoints?.(options)) ?? []) {
      // Such a PD reports 0 for a keyspace without a safe point of its own.
      if (safePoint === 0n) continue;
      collected.add(keyspaceId);
      this.#limitTo(safePoint, `the GC safe point of keyspace ${keyspaceId}`);
    }
    try {
      for await (const { id, name, config } of liveKeyspaces(this.#pd, options)) {
        const isSelfManaged =
          config.get('gc_management_type') === 'keyspace_level_gc' || config.get('safe_point_version') === 'v2';
        if (!isSelfManaged || collected.has(id) || this.#mayAdvance(id)) continue;
        this.#limitTo(
          0n,
          `keyspace '${name}', which manages its own garbage collection: collect garbage there, or set allKeyspaces`,
        );
      }
    } catch (error) {
      // The oldest releases cannot list keyspaces, and have no such settings.
      if (!(error instanceof PdError && error.kind === 'unimplemented')) throw error;
    }
  }

  /** Undefined on a PD without GC states (up to 8.5). */
  async #clusterState(options: GcCallOptions | undefined): Promise<pdpb.GCState | undefined> {
    try {
      return await this.getGcState(undefined, options);
    } catch (error) {
      if (error instanceof PdError && error.kind === 'unimplemented') return undefined;
      throw error;
    }
  }

  #limitTo(safePoint: bigint, blocker: string): void {
    if (safePoint >= this.#safePoint) return;
    this.#safePoint = safePoint;
    this.#blockedBy = blocker;
  }
}
