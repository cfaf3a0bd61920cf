import type { RegionBackoff } from '../verdict/verdict.js';

/**
 * A deferred backoff for a store. The request sleeps for it on returning to that store, or when no other replica is
 * left to try.
 */
export interface PendingBackoff {
  readonly kind: RegionBackoff;
  readonly reason: Error;
}

/** Returns the first sleep of a backoff kind, which ranks deferred backoffs. */
export type BackoffBase = (kind: RegionBackoff) => number;

/** The backoffs that one request has deferred by moving on to another replica, by store. */
export class PendingBackoffs {
  readonly #byStore = new Map<bigint, PendingBackoff>();

  owe(storeId: bigint, pending: PendingBackoff): void {
    this.#byStore.set(storeId, pending);
  }

  /** Removes and returns a store's backoff, which is due when the request returns to that store. */
  take(storeId: bigint): PendingBackoff | undefined {
    const pending = this.#byStore.get(storeId);
    this.#byStore.delete(storeId);
    return pending;
  }

  /** Removes all backoffs and returns the largest, which is due when no candidate is left. */
  takeLargest(base: BackoffBase): PendingBackoff | undefined {
    let largest: PendingBackoff | undefined;
    for (const pending of this.#byStore.values()) {
      if (largest === undefined || base(pending.kind) > base(largest.kind)) largest = pending;
    }
    this.#byStore.clear();
    return largest;
  }
}
