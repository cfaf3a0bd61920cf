import { addTo, nothingUsed } from './request-cost.js';
import type { Consumption } from './request-cost.js';

/**
 * Tracks what a group has consumed at other stores since the last request to each store. Stores schedule by a group's
 * total consumption, so each request reports that amount as its penalty.
 */
export class Penalties {
  readonly #everywhere = nothingUsed();
  /** The consumption that each store already knows of. */
  readonly #known = new Map<bigint, Consumption>();

  /** Returns the penalty to send to a store, and marks it as reported. Returns `undefined` if there is none. */
  takePenalty(storeId: bigint): Consumption | undefined {
    const before = this.#known.get(storeId);
    const now = nothingUsed();
    addTo(now, this.#everywhere);
    this.#known.set(storeId, now);
    // The first request to a store carries no penalty.
    if (before === undefined) return undefined;
    const penalty = nothingUsed();
    addTo(penalty, now);
    addTo(penalty, before, -1);
    return Object.values(penalty).some((value) => Number(value) !== 0) ? penalty : undefined;
  }

  /** Records consumption at a store, which need not be reported to that store. */
  count(storeId: bigint, used: Consumption): void {
    addTo(this.#everywhere, used);
    const known = this.#known.get(storeId);
    if (known !== undefined) addTo(known, used);
  }
}
