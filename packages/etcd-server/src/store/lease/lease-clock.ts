import type { LeaseTtl } from './lease-table.js';
import type { LeaseTime } from './lease-times.js';

/** An expired lease whose revocation has not come true is tried again after this. */
const retryMs = 3000;
/** Leases that may end in one second after a change of leader; the others are put off. */
const expiriesPerSecond = 750;
/** Whoever times leases looks at them twice a second. If more than this has passed, the process stood still. */
const standstillMs = 1000;

/**
 * When leases end, known to the leader alone: times are its own, on the monotonic scale in milliseconds. A new leader gives every lease
 * its whole time again, so a change of leader makes leases live longer and never shorter. Nor does time count in which the process stood
 * still: renewals that came meanwhile have not been read yet.
 */
export class LeaseClock {
  /** Undefined: this member does not lead. */
  #expiries: Map<bigint, number> | undefined;
  /** Nothing is due before it. */
  #earliest = Infinity;
  /** When to name a lease again that was named before. */
  readonly #tried = new Map<bigint, number>();
  /** Leases that a pause has made longer since they were renewed: a leader that lags all the time must not keep them for ever. */
  readonly #spared = new Set<bigint>();
  /** When it was last looked at. */
  #seenAt = 0;

  get isPrimary(): boolean {
    return this.#expiries !== undefined;
  }

  /** This member leads now. `extendMs` makes up for the time without a leader. */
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
    this.#tried.clear();
    this.#spared.clear();
  }

  granted(lease: LeaseTtl, now: number): void {
    this.#look(now);
    if (this.#expiries !== undefined) this.#set(lease.id, now + Number(lease.ttl) * 1000);
  }

  revoked(id: bigint): void {
    this.#expiries?.delete(id);
    this.#tried.delete(id);
    this.#spared.delete(id);
  }

  /** False when the lease is over: it waits for its revocation and cannot be saved any more. */
  renew(lease: LeaseTtl, now: number): boolean {
    this.#look(now);
    const end = this.#expiries?.get(lease.id);
    if (end === undefined || end <= now) return false;
    this.#set(lease.id, now + Number(lease.ttl) * 1000);
    return true;
  }

  /** Milliseconds until the lease ends, negative when it should have; undefined when this member does not know. */
  remainingMs(id: bigint, now: number): number | undefined {
    this.#look(now);
    const end = this.#expiries?.get(id);
    return end === undefined ? undefined : end - now;
  }

  /** Leases to revoke now. Those that are still there some seconds later are named again. */
  expired(now: number, limit: number): bigint[] {
    this.#look(now);
    if (this.#expiries === undefined || now < this.#earliest) return [];
    const found: bigint[] = [];
    let earliest = Infinity;
    for (const [id, end] of this.#expiries) {
      const due = this.#tried.get(id) ?? end;
      if (due <= now && found.length < limit) {
        found.push(id);
        this.#tried.set(id, now + retryMs);
      } else {
        earliest = Math.min(earliest, due);
      }
    }
    this.#earliest = found.length > 0 ? now : earliest;
    return found;
  }

  /** What is left of long leases that nobody has renewed for `intervalMs`, in whole seconds, so that a new leader need not begin anew. */
  checkpoints(leases: Iterable<LeaseTtl>, now: number, intervalMs: number): LeaseTime[] {
    this.#look(now);
    const due: LeaseTime[] = [];
    for (const { id, ttl } of leases) {
      const left = (this.#expiries?.get(id) ?? -Infinity) - now;
      if (left > intervalMs && left + intervalMs <= Number(ttl) * 1000) {
        due.push({ ID: id, remainingTTL: BigInt(Math.ceil(left / 1000)) });
      }
    }
    return due;
  }

  #look(now: number): void {
    const passed = now - this.#seenAt;
    this.#seenAt = now;
    if (passed <= standstillMs || this.#expiries === undefined) return;
    // Those that are being revoked cannot be saved any more.
    for (const [id, end] of this.#expiries) {
      if (this.#tried.has(id) || this.#spared.has(id)) continue;
      this.#expiries.set(id, end + passed);
      this.#spared.add(id);
    }
  }

  #set(id: bigint, end: number): void {
    this.#expiries!.set(id, end);
    this.#spared.delete(id);
    if (end < this.#earliest) this.#earliest = end;
  }
}

/** What a new leader gives a lease: what was left at its checkpoint, or all of it. */
function remainingMs({ ttl, remainingTtl }: LeaseTtl): number {
  return Number(remainingTtl > 0n ? remainingTtl : ttl) * 1000;
}
