import { PdError } from '@tikv-client/errors';
import { pdMethods } from '@tikv-client/kvproto';
import { jsonReady } from '@tikv-client/runtime';
import type { PdCaller, RunningLimits } from '../call/pd-caller.js';
import { scopeOf } from '../keyspace.js';
import type { AdvanceTxnSafePointResult } from '../pd-client.js';
import { forever } from './gc-barriers.js';

/** The service id of garbage collection itself. Its safe point must not expire. */
export const collectorServiceId = 'gc_worker';

/**
 * Moves the transaction safe point. A PD without GC states (up to 8.5) has no transaction safe point. There, the
 * garbage collector (`gc_worker`) registers a service safe point like any other service, and may advance as far as the
 * lowest service safe point. `oldTxnSafePoint` is then the GC safe point, which reads are checked against.
 */
export async function advanceTxnSafePoint(
  caller: PdCaller,
  target: bigint,
  keyspaceId: number | undefined,
  limits: RunningLimits,
): Promise<AdvanceTxnSafePointResult> {
  try {
    const fields = { keyspaceScope: scopeOf(keyspaceId), target };
    const response = await caller.callWithin(pdMethods.AdvanceTxnSafePoint, fields, limits);
    const { oldTxnSafePoint, newTxnSafePoint, blockerDescription } = response;
    return jsonReady({ oldTxnSafePoint, newTxnSafePoint, blockerDescription });
  } catch (error) {
    if (!(error instanceof PdError && error.kind === 'unimplemented') || keyspaceId !== undefined) throw error;
  }
  const { safePoint: oldTxnSafePoint } = await caller.callWithin(pdMethods.GetGCSafePoint, {}, limits);
  if (target <= oldTxnSafePoint) {
    return jsonReady({ oldTxnSafePoint, newTxnSafePoint: oldTxnSafePoint, blockerDescription: '' });
  }
  const moveCollector = (safePoint: bigint) => {
    const fields = { serviceId: new TextEncoder().encode(collectorServiceId), TTL: forever, safePoint };
    return caller.callWithin(pdMethods.UpdateServiceGCSafePoint, fields, limits);
  };
  const { minSafePoint, serviceId } = await moveCollector(target);
  if (minSafePoint >= target) return jsonReady({ oldTxnSafePoint, newTxnSafePoint: target, blockerDescription: '' });
  const newTxnSafePoint = minSafePoint > oldTxnSafePoint ? minSafePoint : oldTxnSafePoint;
  // Move the collector's service safe point back from the target. Otherwise it would become the minimum once the
  // blocking service goes away. PD ignores a service safe point below the minimum, so history that still exists could
  // no longer be protected.
  await moveCollector(newTxnSafePoint);
  const blockerDescription = `service ${new TextDecoder().decode(serviceId)}`;
  return jsonReady({ oldTxnSafePoint, newTxnSafePoint, blockerDescription });
}
