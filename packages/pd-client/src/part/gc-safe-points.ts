import { FutureTimestampError, PdError, checkTimestamp } from '@tikv-client/errors';
import { pdMethods } from '@tikv-client/kvproto';
import { jsonReady } from '@tikv-client/runtime';
import { checkServicePoint } from '../call/check-arguments.js';
import type { PdCaller, RunningLimits } from '../call/pd-caller.js';
import { scopeOf } from '../keyspace.js';
import type { AdvanceTxnSafePointResult, PdCallOptions, UpdateServiceGcSafePointArgs } from '../pd-client.js';
import { advanceTxnSafePoint, collectorServiceId } from './txn-safe-point.js';

/**
 * The calls that move safe points. PD accepts any value and never moves a safe point back. A safe point in the future
 * would therefore make all data unreadable until that time, and let stores drop versions that running transactions
 * need. These calls reject such a value with `FutureTimestampError`.
 */
export class GcSafePointCalls {
  readonly #caller: PdCaller;
  readonly #getTimestamp: (limits: RunningLimits) => Promise<bigint>;

  constructor(caller: PdCaller, getTimestamp: (limits: RunningLimits) => Promise<bigint>) {
    this.#caller = caller;
    this.#getTimestamp = getTimestamp;
  }

  async updateGc(safePoint: bigint, options: PdCallOptions | undefined): Promise<bigint> {
    checkTimestamp('safePoint', safePoint, 0n);
    const { newSafePoint } = await this.#ifPast(safePoint, options, (limits) =>
      this.#caller.callWithin(pdMethods.UpdateGCSafePoint, { safePoint }, limits),
    );
    return newSafePoint;
  }

  async updateService(args: UpdateServiceGcSafePointArgs, options: PdCallOptions | undefined): Promise<bigint> {
    checkServicePoint(args);
    const { serviceId, ttlSeconds, safePoint } = args;
    const fields = { serviceId: new TextEncoder().encode(serviceId), TTL: ttlSeconds, safePoint };
    // Only the service safe point of the garbage collector (`gc_worker`) must not lie in the future, because it acts as
    // the transaction safe point. The safe points of other services can only hold garbage collection back.
    const { minSafePoint } = await this.#ifPast(serviceId === collectorServiceId ? safePoint : 0n, options, (limits) =>
      this.#caller.callWithin(pdMethods.UpdateServiceGCSafePoint, fields, limits),
    );
    return minSafePoint;
  }

  async advanceTxn(
    target: bigint,
    keyspaceId: number | undefined,
    options: PdCallOptions | undefined,
  ): Promise<AdvanceTxnSafePointResult> {
    checkTimestamp('target', target, 0n);
    return this.#ifPast(target, options, (limits) => advanceTxnSafePoint(this.#caller, target, keyspaceId, limits));
  }

  /** PD itself rejects a target above the transaction safe point. */
  async advanceGc(target: bigint, keyspaceId: number | undefined, options: PdCallOptions | undefined): Promise<bigint> {
    checkTimestamp('target', target, 0n);
    const fields = { keyspaceScope: scopeOf(keyspaceId), target };
    return (await this.#caller.call(pdMethods.AdvanceGCSafePoint, fields, options)).newGcSafePoint;
  }

  async ofKeyspaces(options: PdCallOptions | undefined): Promise<{ keyspaceId: number; safePoint: bigint }[]> {
    try {
      const { gcSafePoints } = await this.#caller.call(pdMethods.GetAllGCSafePointV2, {}, options);
      return jsonReady(
        gcSafePoints.map(({ keyspace, gcSafePoint }) => ({
          // PD omits the id 0.
          keyspaceId: keyspace?.$case === 'keyspaceId' ? keyspace.keyspaceId : 0,
          safePoint: gcSafePoint,
        })),
      );
    } catch (error) {
      if (error instanceof PdError && error.kind === 'unimplemented') return [];
      throw error;
    }
  }

  #ifPast<T>(
    timestamp: bigint,
    options: PdCallOptions | undefined,
    work: (limits: RunningLimits) => Promise<T>,
  ): Promise<T> {
    return this.#caller.within(options, async (limits) => {
      const now = timestamp === 0n ? 0n : await this.#getTimestamp(limits);
      if (timestamp > now) throw new FutureTimestampError(timestamp, now);
      return work(limits);
    });
  }
}
