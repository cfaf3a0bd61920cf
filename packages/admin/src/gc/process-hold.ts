import { gcSafePoint, isUnimplemented } from '@tikv-client/connection/internal';
import { PdError } from '@tikv-client/errors';
import type { PdCallOptions, PdClient } from '@tikv-client/pd-client';
import type { SafePointSource } from '@tikv-client/txnkv';
import { removeHoldIn } from '../admin/gc-holds.js';

/** Chooses the timestamp to hold, given the lowest one that can still be protected. */
type ChooseHold = (floor: bigint) => bigint;

/**
 * The maximum number of attempts to set the hold. Another attempt is needed only if a collector moved the safe point
 * between two requests.
 */
const maxAttempts = 3;

/**
 * One process's limit on the safe point. It is a GC barrier, or a service safe point on PD up to 8.5.
 */
export class ProcessHold {
  readonly #pd: PdClient;
  readonly #id: string;
  readonly #ttlSeconds: bigint;
  readonly #clusterSafePoint: SafePointSource;
  /** A keyspace with its own safe point needs two barriers, because stores apply the cluster's safe point to it too. */
  readonly #scopes: readonly (number | undefined)[];

  constructor(pd: PdClient, id: string, ttlMs: number, ownKeyspaceId: number | undefined) {
    this.#pd = pd;
    this.#id = id;
    this.#clusterSafePoint = gcSafePoint(pd, undefined);
    this.#ttlSeconds = BigInt(Math.ceil(ttlMs / 1000));
    this.#scopes = ownKeyspaceId === undefined ? [undefined] : [undefined, ownKeyspaceId];
  }

  /** Sets or moves the hold and restarts its TTL. Resolves to the oldest timestamp that it protects. */
  async renew(choose: ChooseHold, options: PdCallOptions): Promise<bigint> {
    try {
      let held = 0n;
      for (const keyspaceId of this.#scopes) {
        const timestamp = await this.#setBarrier(keyspaceId, choose, options);
        if (timestamp > held) held = timestamp;
      }
      return held;
    } catch (error) {
      if (!isUnimplemented(error)) throw error;
      return this.#setServiceSafePoint(choose, options);
    }
  }

  async remove(options: PdCallOptions): Promise<void> {
    for (const keyspaceId of this.#scopes) await removeHoldIn(this.#pd, this.#id, { keyspaceId }, options);
  }

  async #setBarrier(keyspaceId: number | undefined, choose: ChooseHold, options: PdCallOptions): Promise<bigint> {
    for (let attempt = 1; ; attempt += 1) {
      const { txnSafePoint = 0n, gcSafePoint: applied = 0n } = (await this.#pd.getGcState(keyspaceId, options)) ?? {};
      const timestamp = choose(applied > txnSafePoint ? applied : txnSafePoint);
      try {
        await this.#pd.gcBarriers.set(
          { id: this.#id, timestamp, ttlSeconds: this.#ttlSeconds },
          { keyspaceId },
          options,
        );
        return timestamp;
      } catch (error) {
        if (attempt === maxAttempts || !(error instanceof PdError && /BehindTxnSafePoint/.test(error.message)))
          throw error;
      }
    }
  }

  /**
   * PD ignores a service safe point below the minimum of all services, and responds with that minimum. It accepts one below the GC safe
   * point, which a collector may have moved without regard to the services.
   */
  async #setServiceSafePoint(choose: ChooseHold, options: PdCallOptions): Promise<bigint> {
    let floor = (await this.#clusterSafePoint.txnSafePoint(options)) ?? 0n;
    for (let attempt = 1; attempt <= maxAttempts; attempt += 1) {
      const safePoint = choose(floor);
      const args = { serviceId: this.#id, safePoint, ttlSeconds: this.#ttlSeconds };
      floor = await this.#pd.updateServiceGcSafePoint(args, options);
      if (floor <= safePoint) return safePoint;
    }
    throw new PdError({
      kind: 'invalidValue',
      message: 'the GC safe point kept passing the service safe point being set',
    });
  }
}
