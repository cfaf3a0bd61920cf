import type { LeaseTtl } from './lease-table.js';
import type { LeaseTime } from './lease-times.js';

/** The delay before an expired lease that has not been revoked is reported again. */
const retryMs = 3000;
/** The maximum number of leases that expire in one second after a leader change. The rest are postponed. */
const expiriesPerSecond = 750;
/** `expired` is polled twice a second, so a longer gap than this between calls means that the process was paused. */
const pauseThresholdMs = 1000;

/**
 * The expiry times of leases, in monotonic milliseconds. Only the leader has them.
 *
 * A new leader restarts every TTL, so a leader change can extend a lease but never shorten it. Time during which the
 * process was paused does not count either, because renewals that arrived meanwhile have not been read yet.
 */
export class LeaseClock {
  /** `undefined` while this member is not the leader. */
  #expiries: Map<bigint, number> | undefined;
  /** A lower bound of the next expiry or retry. */
  #earliest = Infinity;
  /** The retry time of each lease that has already been reported as expired. */
  readonly #retryAt = new Map<bigint, number>();
  /**
   * Leases that were extended for a pause since their last renewal. Each is extended only once, or a leader that always
   * lags would never expire the lease.
   */
  readonly #extended = new Set<bigint>();
  /** The time of the last call. */
  #seenAt = 0;

  get isPrimary(): boolean {
    return this.#expiries !== undefined;
  }

  /** Starts timing leases as the new leader. `extendMs` compensates for the time without a leader. */
  promote(leases: Iterable<LeaseTtl>, now: number, extendMs: number): void {
    this.#expiries = new Map();
    this.#earliest = Infinity;
    this.#seenAt = now;
    const ends = [...leases]
      .map((lease) => ({ id: lease.id, end: now + extendMs + remainingMs(lease) }))
      .toSorted((a, b) => a.end - b.end);
    let windowEnd = -Infinity;
    let inWindow = 0;
    for (const { id, end } of ends) {
      if (end >= windowEnd) {
        windowEnd = end + 1000;
        inWindow = 0;
      }
      inWindow += 1;
      this.#set(id, end + Math.floor(inWindow / expiriesPerSecond) * 1000);
    }
  }

  demote(): void {
    this.#expiries = undefined;
    this.#retryAt.clear();
    this.#extended.clear();
  }

  granted(lease: LeaseTtl, now: number): void {
    this.#compensateForPause(now);
    if (this.#expiries !== undefined) this.#set(lease.id, now + Number(lease.ttl) * 1000);
  }

  revoked(id: bigint): void {
    this.#expiries?.delete(id);
    this.#retryAt.delete(id);
    this.#extended.delete(id);
  }

  /** Restarts a lease's TTL. Returns false if it has already expired and awaits revocation. */
  renew(lease: LeaseTtl, now: number): boolean {
    this.#compensateForPause(now);
    const end = this.#expiries?.get(lease.id);
    if (end === undefined || end <= now) return false;
    this.#set(lease.id, now + Number(lease.ttl) * 1000);
    return true;
  }

  /**
   * Returns the milliseconds until expiry, which may be negative, or `undefined` if this member does not time the
   * lease.
   */
  remainingMs(id: bigint, now: number): number | undefined {
    this.#compensateForPause(now);
    const end = this.#expiries?.get(id);
    return end === undefined ? undefined : end - now;
  }

  /** Returns up to `limit` leases to revoke. A lease that still exists after `retryMs` is returned again. */
  expired(now: number, limit: number): bigint[] {
    this.#compensateForPause(now);
    if (this.#expiries === undefined || now < this.#earliest) return [];
    const found: bigint[] = [];
    let earliest = Infinity;
    for (const [id, end] of this.#expiries) {
      const due = this.#retryAt.get(id) ?? end;
      if (due <= now && found.length < limit) {
        found.push(id);
        this.#retryAt.set(id, now + retryMs);
      } else {
        earliest = Math.min(earliest, due);
      }
    }
    this.#earliest = found.length > 0 ? now : earliest;
    return found;
  }

  /**
   * Returns the remaining TTL in seconds of long leases that have not been renewed for `intervalMs`, so that a new
   * leader need not restart them.
   */
  checkpoints(leases: Iterable<LeaseTtl>, now: number, intervalMs: number): LeaseTime[] {
    this.#compensateForPause(now);
    const due: LeaseTime[] = [];
    for (const { id, ttl } of leases) {
      const left = (this.#expiries?.get(id) ?? -Infinity) - now;
      if (left > intervalMs && left + intervalMs <= Number(ttl) * 1000) {
        due.push({ ID: id, remainingTTL: BigInt(Math.ceil(left / 1000)) });
      }
    }
    return due;
  }

  #compensateForPause(now: number): void {
    const passed = now - this.#seenAt;
    this.#seenAt = now;
    if (passed <= pauseThresholdMs || this.#expiries === undefined) return;
    // Leases that are being revoked are not extended.
    for (const [id, end] of this.#expiries) {
      if (this.#retryAt.has(id) || this.#extended.has(id)) continue;
      this.#expiries.set(id, end + passed);
      this.#extended.add(id);
    }
  }

  #set(id: bigint, end: number): void {
    this.#expiries!.set(id, end);
    this.#extended.delete(id);
    if (end < this.#earliest) this.#earliest = end;
  }
}

/** Returns the TTL that a new leader starts from: the checkpointed remainder, or else the full TTL. */
function remainingMs({ ttl, remainingTtl }: LeaseTtl): number {
  return Number(remainingTtl > 0n ? remainingTtl : ttl) * 1000;
}
