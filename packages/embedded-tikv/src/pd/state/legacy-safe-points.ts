import { forever, gcWorker, nullKeyspaceId } from './gc-states.js';
import type { GcStates, ServiceSafePoint } from './gc-states.js';

/**
 * `UpdateServiceGCSafePoint` on a PD without GC states, where `gc_worker` is a service like any other. A value below
 * the minimum of all services is ignored without an error, and the response names the service that holds the minimum.
 * The minimum is kept as the unified transaction safe point.
 */
export class LegacySafePoints {
  readonly #gc: GcStates;
  /** What `gc_worker` asked for. Other services may hold the minimum below it. */
  #worker = 0n;

  constructor(gc: GcStates) {
    this.#gc = gc;
  }

  /** Returns the minimum. `ttlSeconds` of 0 or less removes the service. `now`: ms since the Unix epoch. */
  update(serviceId: string, safePoint: bigint, ttlSeconds: bigint, now: number): ServiceSafePoint {
    const minimum = this.#minimum(now).safePoint;
    if (serviceId !== gcWorker || ttlSeconds !== forever) {
      this.#gc.updateServiceSafePoint(nullKeyspaceId, serviceId, safePoint, ttlSeconds, now);
    } else if (safePoint >= minimum) {
      this.#worker = safePoint;
    }
    return this.#minimum(now);
  }

  #minimum(now: number): ServiceSafePoint {
    const { txnSafePoint } = this.#gc.state(nullKeyspaceId);
    const target = this.#worker > txnSafePoint ? this.#worker : txnSafePoint;
    const { after, blocker } = this.#gc.advanceTxnSafePoint(nullKeyspaceId, target, now);
    const holder = this.#gc.serviceSafePoints().find(({ serviceId }) => serviceId === blocker?.id);
    return { serviceId: gcWorker, expiredAt: forever, ...holder, safePoint: after };
  }
}
